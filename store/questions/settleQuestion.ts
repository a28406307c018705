import type { PlacedTable } from '#ledger/questions/answers.ts';
import { mapColumns, type Question, tablesOf, withTables } from '#ledger/questions/question.ts';
import { namedColumn } from '#ledger/questions/savedTable.ts';
import type { FactTable } from './factTable.ts';
import type { OpenTable } from './joinedRows.ts';

/** A field that has a name keeps it, whatever users call another one. */
const ownName = (table: FactTable | undefined, name: string): string =>
  table === undefined || table.columns.has(name) ? name : namedColumn(table.definition, name);

/**
 * The question in the form in which it is kept: each table has its selector, and each column the name that the ledger gives it. Neither new
 * records nor new names change what it asks.
 * @throws QuestionRefusal for an unknown table
 */
export function settleQuestion(open: OpenTable, question: Question): Question {
  const { joins = [], computed = [] } = question;
  const tables = tablesOf(question).map((table) => open(table as PlacedTable));
  const named = mapColumns(question, (column) => {
    if (typeof column === 'string') {
      return computed.some(({ as }) => as === column) ? column : ownName(tables[0], column);
    }
    return [column[0], ownName(tables.slice(1)[joins.findIndex(({ as }) => as === column[0])], column[1])];
  });
  return withTables(named, (table, n) => ({
    ...table,
    ...(table.list !== undefined && { list: tables[n]!.name.list }),
    select: tables[n]!.name.select,
  }));
}
