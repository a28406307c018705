import type { ListedTable } from '#ledger/questions/answers.ts';
import { Question, type TableName, tablesOf, withTables } from '#ledger/questions/question.ts';
import { savedTypeOf } from '#ledger/questions/savedTable.ts';
import { selectorId } from '#ledger/tables/selector.ts';

// A table is told apart by its selector, because users can change its name. Only an address without a selector goes by the name.

export const tableId = ({ channel, chaincode, of, name, select }: TableName): string =>
  JSON.stringify([channel, chaincode, of, select === undefined ? name : selectorId(select)]);

/** Also true for records and their versions. An address may leave out the channel. */
export const hasSameDefinition = (a: TableName, b: TableName): boolean =>
  (a.channel ?? b.channel) === (b.channel ?? a.channel) &&
  a.chaincode === b.chaincode &&
  savedTypeOf(a.of) === savedTypeOf(b.of) &&
  (a.select && b.select ? selectorId(a.select) === selectorId(b.select) : a.name === b.name);

export const isSameTable = (a: TableName, b: TableName): boolean => a.of === b.of && hasSameDefinition(a, b);

export const listedAs = (tables: readonly ListedTable[], sought: TableName): ListedTable | undefined =>
  tables.find(({ table, select }) => isSameTable({ ...table, select }, sought));

/** Equal for questions that differ only in the names of their tables. The schema puts the fields into one order. */
export const questionId = (question: Question): string =>
  JSON.stringify(
    Question.safeParse(withTables(question, (table) => ({ ...table, name: table.select ? '' : table.name }))).data,
  );

/**
 * Gives the tables that have only a name the channels and the selectors with which `asked` was answered.
 * @param settled the answer's form of `asked`, or `asked` itself until there is an answer
 */
export function withSelectors(question: Question, asked: Question, settled: Question): Question {
  return withTables(question, (table) => {
    const known = tablesOf(settled)[tablesOf(asked).findIndex((one) => hasSameDefinition(one, table))];
    return table.select === undefined && known?.select
      ? { ...table, channel: known.channel, select: known.select }
      : table;
  });
}

/** The table as the parameters of a request, which are all texts. */
export const tableParameters = ({ select, ...table }: TableName) => ({
  ...table,
  select: select && JSON.stringify(select),
});
