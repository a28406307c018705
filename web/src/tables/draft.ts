import { tryParseJson } from '#base/json.ts';
import {
  type Column,
  type Comparison,
  type Computed,
  type Conditions,
  isSameColumn,
  type Join,
  Question,
  type Total,
} from '#ledger/questions/question.ts';
import { isSameTable } from './tableIdentity.ts';

/** A question as the builder holds it. An empty text stands for a column or a value that is not chosen yet. */
export type Draft = Question;

export const readQuestion = (written: string): Question | undefined => Question.safeParse(tryParseJson(written)).data;

export const isTest = (is: Comparison['is']): boolean => is === 'empty' || is === 'filled';

export const isWholeComparison = ({ column, is, value = '', other = '' }: Comparison): boolean =>
  column !== '' && (isTest(is) || value !== '' || other !== '');

export const isWholePair = ({ column, equals }: Join['on'][number]): boolean => column !== '' && equals !== '';

export const isWholeJoin = ({ on }: Join): boolean => on.some(isWholePair);

type Link = Pick<Join, 'table' | 'on'>;

const linkText = ({ table, on }: Link): string =>
  JSON.stringify([table.list, on.map(({ column, equals }) => [column, equals])]);

export const isSameJoin = (a: Link, b: Link): boolean => isSameTable(a.table, b.table) && linkText(a) === linkText(b);

/** One date minus another is no number, but whoever writes it means the days between them. */
export function withDateFormula(one: Computed, isDate: (column: Column) => boolean): Computed {
  const areDates = one.of.length === 2 && one.of.every((operand) => 'column' in operand && isDate(operand.column));
  return one.formula === 'subtract' && areDates ? { ...one, formula: 'daysBetween', of: one.of.toReversed() } : one;
}

export const isWholeFormula = ({ of }: Computed): boolean =>
  of.every((one) => ('column' in one ? one.column : one.value) !== '');

export const isWholeTotal = ({ column }: Total): boolean => column !== '';

export const alternativesOf = (condition: Conditions[number]): Comparison[] =>
  'any' in condition ? condition.any : [condition];

/** No condition, a plain one, or one with alternatives. */
export const conditionOf = (any: Comparison[]): Conditions => (any.length > 1 ? [{ any }] : any);

const orNothing = <Item>(items: Item[]): Item[] | undefined => (items.length === 0 ? undefined : items);

const wholeConditions = (conditions: Conditions = []) =>
  orNothing(conditions.flatMap((one) => conditionOf(alternativesOf(one).filter(isWholeComparison))));

const withWholeConditions = <Step extends Join | Total>(step: Step): Step => ({
  ...step,
  where: wholeConditions(step.where),
});

export const isUnfinished = ({ where = [], having = [] }: Draft): boolean =>
  ![...where, ...having].flatMap(alternativesOf).every(isWholeComparison);

/** The question without its unfinished steps. */
export function finished(draft: Draft): Question {
  const groupBy = (draft.groupBy ?? []).filter(({ column }) => column !== '');
  const totals = (draft.totals ?? []).filter(isWholeTotal).map(withWholeConditions);
  const results = [...groupBy.map(({ column }) => column), ...totals.map(({ as }) => as)];
  const { sort } = draft;
  const isSorted =
    sort !== undefined &&
    sort.column !== '' &&
    (results.length === 0 || results.some((one) => isSameColumn(one, sort.column)));
  return {
    ...draft,
    joins: orNothing(
      (draft.joins ?? [])
        .filter(isWholeJoin)
        .map((join) => withWholeConditions({ ...join, on: join.on.filter(isWholePair) })),
    ),
    computed: orNothing((draft.computed ?? []).filter(isWholeFormula)),
    where: wholeConditions(draft.where),
    groupBy: orNothing(groupBy),
    totals: orNothing(totals),
    having: results.length === 0 ? undefined : wholeConditions(draft.having),
    show: results.length === 0 ? orNothing(draft.show ?? []) : undefined,
    sort: isSorted ? sort : undefined,
  };
}

/** Makes the steps follow a column whose name has changed. If it is gone, the steps that use it become unfinished, and so stay in view. */
function withColumns(draft: Draft, change: (column: Column) => Column): Draft {
  const changed = JSON.parse(JSON.stringify(draft), (key, value: unknown) =>
    key === 'column' || key === 'other' ? change(value as Column) : value,
  ) as Draft;
  return { ...changed, show: draft.show?.map(change).filter((column) => column !== '') };
}

export const withRenamed = (draft: Draft, earlier: string, name: string): Draft =>
  withColumns(draft, (column) => (column === earlier ? name : column));

export const withoutColumnsOf = (draft: Draft, join: string): Draft =>
  withColumns(draft, (column) => (Array.isArray(column) && column[0] === join ? '' : column));

export const MAX_NAME_LENGTH = 100;

/** The wanted name, with a number if it is taken. */
export function freeName(wanted: string, taken: readonly Column[]): string {
  const start = wanted.slice(0, MAX_NAME_LENGTH);
  let name = start;
  for (let n = 2; taken.includes(name); n++) {
    name = `${start} ${n}`;
  }
  return name;
}
