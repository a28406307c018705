import { z } from 'zod';
import { Omission } from '../tables/omission.ts';
import { Selector } from '../tables/selector.ts';
import { Column, Group, Join, TableName } from './question.ts';

/** A table whose channel is settled. */
export const PlacedTable = TableName.required({ channel: true });
export type PlacedTable = z.infer<typeof PlacedTable>;

/** An answer gives the selector beside the table, whose parts are all texts, so that they can be the parameters of a request. */
export const SelectedTable = z.object({ table: PlacedTable.omit({ select: true }), select: Selector });
export type SelectedTable = z.infer<typeof SelectedTable>;

/** The table as a question should name it, so that its meaning stays the same. */
export const selected = ({ table, select }: SelectedTable): PlacedTable => ({ ...table, select });

export const selectorBeside = ({ select, ...table }: PlacedTable): SelectedTable => ({ table, select: select! });

const Label = z.string().describe('The name that users gave it').optional();

export const ColumnType = z
  .enum(['text', 'number', 'date', 'list'])
  .describe('Judged from the first values. Each value is still compared as what it is');
export type ColumnType = z.infer<typeof ColumnType>;

const Examples = z
  .array(z.string())
  .describe('Some of its first values, also from earlier versions. A long value is cut');

export const ListedTable = SelectedTable.extend({
  isSaved: z.boolean().describe('Whether users defined or named it. The other tables are FTL’s suggestions'),
  count: z.int().describe('The rows that FTL knows'),
  lists: z.array(z.string()).describe('The fields that can be its `list`'),
  omissions: z.array(Omission).describe('Why rows may be missing or outdated'),
  fields: z
    .array(z.object({ name: z.string(), label: Label, examples: Examples }))
    .describe('Its key and its first fields, if they were asked for')
    .optional(),
});
export type ListedTable = z.infer<typeof ListedTable>;

export const TableColumn = z.object({
  name: z.string(),
  label: Label,
  type: ColumnType,
  origin: z.enum(['key', 'field', 'element', 'version', 'before', 'difference', 'transaction']),
});
export type TableColumn = z.infer<typeof TableColumn>;

export const DescribedColumn = TableColumn.extend({ examples: Examples });
export type DescribedColumn = z.infer<typeof DescribedColumn>;

export const SuggestedJoin = SelectedTable.extend({
  on: Join.shape.on,
  matched: z.int().describe('How many rows of the first table have a match'),
  count: z.int().describe('The rows of the first table'),
});
export type SuggestedJoin = z.infer<typeof SuggestedJoin>;

export const AnswerRow = z.object({
  cells: z
    .array(z.string().nullable())
    .describe('An empty text is absent, empty or null in the ledger. Null is unknown'),
  partial: z.array(z.int()).describe('The positions of totals that cover only the rows that FTL can judge').optional(),
  txId: z.string().describe('The transaction of the row in `from`. Absent for a group').optional(),
});
export type AnswerRow = z.infer<typeof AnswerRow>;

const Rows = z.object({
  rows: z.array(AnswerRow),
  count: z.int().describe('The rows or groups on all pages'),
  cannotTell: z.int().describe('The rows that are left out, because they depend on something unknown'),
  undecidedGroups: z.int().describe('The groups that are left out, because `having` depends on something unknown'),
  omissions: z
    .array(Omission)
    .describe('Of the tables and columns that the question uses. Without any, the answer is exact'),
});

export const TableAnswer = z.object({
  columns: z.array(
    z.object({
      column: Column,
      label: Column.describe('The column under the name that users gave it').optional(),
      by: Group.shape.by,
      type: ColumnType,
      isTotal: z.boolean(),
    }),
  ),
  ...Rows.shape,
  other: Rows.extend({ of: z.enum(['records', 'versions']) })
    .describe('The same totals over all versions in place of the records, or the reverse, if they differ')
    .optional(),
});
export type TableAnswer = z.infer<typeof TableAnswer>;
