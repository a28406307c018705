import type { DescribedColumn, ListedTable } from '#ledger/questions/answers.ts';
import { columnsBefore } from './columnSamples.ts';
import type { FactTable } from './factTable.ts';

const EXAMPLES = 5;
const LISTED_FIELDS = 40;

/** The columns of a table with some values, by which a reader recognises a field whose name means nothing to them. */
export const describedColumns = ({ columns, samples }: FactTable): DescribedColumn[] =>
  Array.from(columns.values(), (column) => {
    const { values = [], lists = [] } = samples.get(column.name) ?? {};
    const ofElements = [...columnsBefore(lists, Infinity).values()].flatMap((one) => one.values);
    return { ...column, examples: [...new Set([...values, ...ofElements])].slice(0, EXAMPLES) };
  });

export const listedFields = (table: FactTable): ListedTable['fields'] =>
  describedColumns(table)
    .filter(({ name, origin }) => name === 'key' || origin === 'field')
    .slice(0, LISTED_FIELDS)
    .map(({ name, label, examples }) => ({ name, label, examples }));
