import type { Comparison, Conditions, Operator } from '#ledger/questions/question.ts';
import { conditionOf } from '../draft.ts';

/**
 * A filter as alternatives that must all hold, which is the form of a question's conditions. No alternatives never hold, and no conditions
 * always do. Null stands for a filter that a question cannot express.
 */
export type Logic = readonly (readonly Comparison[])[] | null;

/** A question has at most this many conditions, each with at most as many alternatives. */
export const MAX_SIZE = 20;

export const constant = (holds: boolean): Logic => (holds ? [] : [[]]);

export const neverHolds = (logic: Logic): boolean => logic?.some((any) => any.length === 0) === true;

export const only = (comparison: Comparison): Logic => [[comparison]];

const limited = (logic: NonNullable<Logic>): Logic =>
  [logic, ...logic].some(({ length }) => length > MAX_SIZE) ? null : logic;

export function allOf(parts: readonly Logic[]): Logic {
  if (parts.some(neverHolds)) {
    return constant(false);
  }
  return parts.includes(null) ? null : limited(parts.flatMap((part) => part!));
}

export const anyOf = (parts: readonly Logic[]): Logic =>
  parts.reduce<Logic>((a, b) => a && b && limited(a.flatMap((x) => b.map((y) => x.concat(y)))), constant(false));

export const equalsAny = (column: string, values: readonly string[]): Logic =>
  anyOf(values.map((value) => only({ column, is: 'equals', value })));

const OPPOSITES: Partial<Record<Operator, Operator>> = {
  equals: 'differs',
  differs: 'equals',
  contains: 'lacks',
  lacks: 'contains',
  empty: 'filled',
  filled: 'empty',
};
/** An empty value meets neither of two opposite orders. */
const OPPOSITE_ORDERS: Partial<Record<Operator, Operator>> = {
  below: 'atLeast',
  atLeast: 'below',
  above: 'atMost',
  atMost: 'above',
};

function opposite(comparison: Comparison): Logic {
  const [is, order] = [OPPOSITES[comparison.is], OPPOSITE_ORDERS[comparison.is]];
  if (order !== undefined) {
    return anyOf([only({ ...comparison, is: order }), only({ column: comparison.column, is: 'empty' })]);
  }
  return is === undefined ? null : only({ ...comparison, is });
}

export const not = (logic: Logic): Logic => logic && anyOf(logic.map((any) => allOf(any.map(opposite))));

export const conditionsOf = (logic: NonNullable<Logic>): Conditions => logic.flatMap((any) => conditionOf([...any]));
