import { z } from 'zod';
import { Selector } from '../tables/selector.ts';

// The JSON form of a question, which the page, the API, `ftl query` and assistants share.

const Name = z.string().min(1).max(512);

export const TABLE_TYPES = ['records', 'versions', 'events', 'calls', 'invalidCalls'] as const;
/** The name of a chaincode's only table of `invalidCalls`. It has all functions, so that one question finds all failed attempts. */
export const ALL_FUNCTIONS = 'all';
/** The name of the table with all events, or with all calls. */
export const EVERY_NAME = '*';

export const TableName = z.strictObject({
  channel: Name.describe('Needed only if several channels have the chaincode').optional(),
  chaincode: Name,
  of: z
    .enum(TABLE_TYPES)
    .describe(
      '`records` exist at the end. `versions` has a row for each write or deletion. Only `invalidCalls` has invalid transactions',
    ),
  name: z
    .string()
    .max(512)
    .describe('The kind of record, or the name of the event or function. For `invalidCalls`, it is `all`'),
  list: Name.describe('A field that holds a list. Each of its elements is then a row').optional(),
  select: Selector.describe(
    'Which rows the table has. `name` is then only a label. By default, FTL looks it up by `name`',
  ).optional(),
});
export type TableName = z.infer<typeof TableName>;

export const Column = z
  .union([Name, z.tuple([Name, Name])])
  .describe('A column of `from`, a computed column or a total. For a joined table: its `as`, and its column');
export type Column = z.infer<typeof Column>;

/** JSON rounds long numbers, so they must be given as texts. */
const Value = z.union([
  z.string().max(2048),
  z.number().min(Number.MIN_SAFE_INTEGER).max(Number.MAX_SAFE_INTEGER),
  z.boolean(),
]);

export const TESTS = ['empty', 'filled'] as const;
export const ORDERS = ['below', 'atMost', 'above', 'atLeast'] as const;
/** Unlike `equals`, these never take a day for a time within it, so they select exactly the rows of a group. */
const GROUP_OPERATORS = ['exactly', 'within'] as const;
export const OPERATORS = [
  'equals',
  'differs',
  ...ORDERS,
  'contains',
  'lacks',
  'startsWith',
  ...TESTS,
  ...GROUP_OPERATORS,
] as const;
export type Operator = (typeof OPERATORS)[number];

export const Comparison = z.strictObject({
  column: Column,
  is: z.enum(OPERATORS),
  value: Value.optional(),
  other: Column.describe('Another column in place of `value`').optional(),
});
export type Comparison = z.infer<typeof Comparison>;

export const Conditions = z
  .array(z.union([Comparison, z.strictObject({ any: z.array(Comparison).min(1).max(20) })]))
  .max(20)
  .describe('All must hold');
export type Conditions = z.infer<typeof Conditions>;

export const Join = z.strictObject({
  as: Name,
  table: TableName,
  on: z
    .array(z.strictObject({ column: Column, equals: Name.describe('A column of the joined table') }))
    .min(1)
    .max(4),
  keep: z.enum(['matched', 'unmatched', 'all']).describe('Which rows stay. By default `matched`').optional(),
  where: Conditions.describe('What a match must also meet').optional(),
  asItWas: z
    .boolean()
    .describe('Joins the records as they were just before the transaction of the row in `from`')
    .optional(),
});
export type Join = z.infer<typeof Join>;

export const FORMULAS = ['add', 'subtract', 'multiply', 'divide', 'daysBetween', 'firstFilled'] as const;

export const Computed = z.strictObject({
  as: Name,
  formula: z.enum(FORMULAS),
  of: z
    .array(z.union([z.strictObject({ column: Column }), z.strictObject({ value: Value })]))
    .min(2)
    .max(8),
});
export type Computed = z.infer<typeof Computed>;

export const Group = z.strictObject({ column: Column, by: z.enum(['day', 'month']).describe('In UTC').optional() });
export type Group = z.infer<typeof Group>;

export const TOTALS = ['count', 'distinct', 'sum', 'average', 'min', 'max'] as const;

export const Total = z.strictObject({
  as: Name,
  total: z.enum(TOTALS),
  column: Column.describe('`count` needs none. With one, it counts the rows in which that column is filled').optional(),
  where: Conditions.describe('Only these rows count').optional(),
});
export type Total = z.infer<typeof Total>;

export const Question = z.strictObject({
  from: TableName,
  block: z
    .int()
    .min(0)
    .describe('Asks about the ledger after this block. All tables must be of one channel')
    .optional(),
  time: z.iso.datetime({ offset: true }).describe('Asks about the ledger as it was at this time').optional(),
  joins: z.array(Join).max(4).optional(),
  computed: z.array(Computed).max(10).optional(),
  where: Conditions.optional(),
  groupBy: z.array(Group).max(4).optional(),
  totals: z.array(Total).max(10).optional(),
  having: Conditions.describe('Conditions on the totals and the grouped columns').optional(),
  show: z.array(Column).min(1).max(100).describe('The columns of an answer without groups or totals').optional(),
  sort: z.strictObject({ column: Column, order: z.enum(['asc', 'desc']).optional() }).optional(),
  undecided: z.boolean().describe('Lists the rows that `cannotTell` counts, in place of the answer').optional(),
});
export type Question = z.infer<typeof Question>;

export const isGrouped = ({ groupBy = [], totals = [] }: Question): boolean => groupBy.length + totals.length > 0;

/** A moment only selects a block, so the end of a period can move without changing the answer. */
export const withoutMoment = ({ block: _block, time: _time, ...question }: Question): Question => question;

export const tablesOf = ({ from, joins = [] }: Question): TableName[] => [from, ...joins.map(({ table }) => table)];

/** The question with other tables. @param change gets the position that the table has in `tablesOf` */
export function withTables(question: Question, change: (table: TableName, n: number) => TableName): Question {
  const joins = question.joins?.map((join, n) => ({ ...join, table: change(join.table, n + 1) }));
  return { ...question, from: change(question.from, 0), ...(joins && { joins }) };
}

/** The question with other names for the columns of its rows. The names of its totals stay. */
export function mapColumns(question: Question, change: (column: Column) => Column): Question {
  const { joins, computed, where, groupBy, totals, having, show, sort } = question;
  const ofResult = (column: Column) => (totals?.some(({ as }) => as === column) ? column : change(column));
  const inPart = <Part>(part: Part, rename = change): Part =>
    JSON.parse(JSON.stringify(part), (key, value: Column) =>
      key === 'column' || key === 'other' ? rename(value) : value,
    );
  const inJoin = ({ table, ...join }: Join): Join => ({
    ...inPart(join),
    table,
    on: join.on.map(({ column, equals }) => ({ column: change(column), equals: change([join.as, equals])[1] })),
  });
  return {
    ...question,
    ...inPart({ computed, where, groupBy, totals }),
    ...inPart({ having, sort }, ofResult),
    ...(joins && { joins: joins.map(inJoin) }),
    ...(show && { show: show.map(change) }),
  };
}

export const comparisonsIn = (conditions: Conditions = []): Comparison[] =>
  conditions.flatMap((one) => ('any' in one ? one.any : one));

export const isSameColumn = (a: Column, b: Column): boolean => JSON.stringify(a) === JSON.stringify(b);
