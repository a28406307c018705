import type { PlacedTable } from '#ledger/questions/answers.ts';
import { mapColumns, type Question, type TableName, tablesOf, withTables } from '#ledger/questions/question.ts';
import { namedColumn } from '#ledger/questions/savedTable.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { FactTable } from './factTable.ts';
import type { OpenTable } from './joinedRows.ts';
import { QuestionRefusal } from './limits.ts';

const TEXTS = defineTexts('settledQuestion', {
  ambiguous: [
    '“{name}” is both a field and the name that users gave to {column}. Give {column} another name, or ask about it as “{column}”.',
    '“{name}”既是一个字段，又是用户为 {column} 起的名称。请为 {column} 另起名称，或以“{column}”查询该列。',
  ],
});

/**
 * A field can appear after users gave its name to another one. A table with a selector is named as FTL keeps it, so it means the field.
 * @throws QuestionRefusal
 */
function ownName(asked: TableName | undefined, table: FactTable | undefined, name: string): string {
  const column = namedColumn(table?.definition, name);
  if (column === name || !table!.columns.has(name)) {
    return column;
  }
  if (asked!.select === undefined) {
    throw new QuestionRefusal(TEXTS.ambiguous({ name, column }));
  }
  return name;
}

/**
 * The question in the form in which it is kept: each table has its selector, and each column the name that the ledger gives it. Neither new
 * records nor new names change what it asks.
 * @throws QuestionRefusal for an unknown table
 */
export function settleQuestion(open: OpenTable, question: Question): Question {
  const { joins = [], computed = [] } = question;
  const asked = tablesOf(question);
  const tables = asked.map((table) => open(table as PlacedTable));
  const named = mapColumns(question, (column) => {
    if (typeof column === 'string') {
      return computed.some(({ as }) => as === column) ? column : ownName(asked[0], tables[0], column);
    }
    const n = asked.findIndex((_, at) => joins[at - 1]?.as === column[0]);
    return [column[0], ownName(asked[n], tables[n], column[1])];
  });
  return withTables(named, (table, n) => ({
    ...table,
    ...(table.list !== undefined && { list: tables[n]!.name.list }),
    select: tables[n]!.name.select,
  }));
}
