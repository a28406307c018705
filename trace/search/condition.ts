import type { NumberAttribute, TextAttribute } from './attributes.ts';
import type { ClientMatch, ContentsMatch } from './contentsMatch.ts';

export interface TraceKey {
  readonly channel: string;
  readonly txId: string;
}

/**
 * A search's conditions as a tree that is independent of any store. Only leaves are negated, so leaving out a leaf either only widens or
 * only narrows the result. Build it with the functions below, which remove parts that are always or never true.
 */
export type Condition = Junction | Test;

export interface Junction {
  readonly kind: 'all' | 'any';
  readonly of: readonly Condition[];
}

/** An attribute without a value fails every test, and so passes every negated test. */
export type Test = (TextTest | RangeTest | AmongTest | ContentsTest) & { readonly isNegated?: boolean };

/** `contains` ignores case, and `includes` does not. `memberOf` compares the MSP ID of an identity ID. */
export type Match = 'is' | 'startsWith' | 'endsWith' | 'contains' | 'includes' | 'memberOf';

/** Holds if any value of the attribute matches any of `values`. */
export interface TextTest {
  readonly kind: Match;
  readonly attribute: TextAttribute;
  readonly values: readonly string[];
}

/** Includes both ends. */
export interface RangeTest {
  readonly kind: 'between';
  readonly attribute: NumberAttribute;
  readonly min: number;
  readonly max: number;
}

export interface AmongTest {
  readonly kind: 'among';
  readonly attribute: 'traceKey';
  readonly keys: readonly TraceKey[];
}

export interface ContentsTest {
  readonly kind: 'contents';
  readonly attribute: 'contents';
  readonly match: ContentsMatch | ClientMatch;
  /** Limits the test to contents that these organisations created, because another organisation may have used the same transaction ID. */
  readonly organizations?: readonly string[];
}

export const ALWAYS: Condition = { kind: 'all', of: [] };
export const NEVER: Condition = { kind: 'any', of: [] };

/** Thrown for a value that a field does not accept. The message has no full stop. */
export class InvalidCondition extends Error {}

export function has(attribute: TextAttribute, kind: Match, wanted: readonly string[]): Condition {
  const values = wanted
    .filter((value) => kind === 'is' || (value !== '' && !(kind === 'memberOf' && value.includes('/'))))
    // Replace lone surrogates, because stores keep texts in UTF-8.
    .map((value) => (kind === 'contains' ? value.toLowerCase() : value).toWellFormed());
  return values.length === 0 ? NEVER : { kind, attribute, values };
}

export const between = (attribute: NumberAttribute, min: number, max = Infinity): Condition => ({
  kind: 'between',
  attribute,
  min: Math.max(0, min),
  max,
});

export const among = (keys: readonly TraceKey[]): Condition => ({ kind: 'among', attribute: 'traceKey', keys });

export const inContents = (match: ContentsTest['match']): Condition => ({
  kind: 'contents',
  attribute: 'contents',
  match,
});

export const all = (...conditions: readonly Condition[]): Condition => join('all', conditions);
export const any = (...conditions: readonly Condition[]): Condition => join('any', conditions);

export function not(condition: Condition): Condition {
  return 'of' in condition
    ? join(condition.kind === 'all' ? 'any' : 'all', condition.of.map(not))
    : { ...condition, isNegated: condition.isNegated !== true };
}

export function join(kind: Junction['kind'], conditions: readonly Condition[]): Condition {
  const flat = conditions.flatMap((one) => partsOf(kind, one));
  const decisive = flat.find((one) => 'of' in one && one.of.length === 0);
  const of = kind === 'all' ? withRangesMerged(flat) : flat;
  return decisive ?? (of.length === 1 ? (of[0] as Condition) : { kind, of });
}

/** Returns the conditions that this condition combines with the given kind of junction. */
export const partsOf = (kind: Junction['kind'], condition: Condition): readonly Condition[] =>
  condition.kind === kind ? condition.of : [condition];

/** Merges the ranges of each attribute, because an index scan uses only one lower and one upper bound. */
function withRangesMerged(conditions: readonly Condition[]): Condition[] {
  const ranges = new Map<NumberAttribute, RangeTest>();
  const others: Condition[] = [];
  for (const one of conditions) {
    if (one.kind === 'between' && one.isNegated !== true) {
      const { min, max } = ranges.get(one.attribute) ?? one;
      ranges.set(one.attribute, { ...one, min: Math.max(min, one.min), max: Math.min(max, one.max) });
    } else {
      others.push(one);
    }
  }
  return [...ranges.values(), ...others];
}

export const testsOf = (condition: Condition): readonly Test[] =>
  'of' in condition ? condition.of.flatMap(testsOf) : [condition];

/** @param replace is given each test without its negation, which then applies to the replacement */
export function replaceTests(condition: Condition, replace: (test: Test) => Condition): Condition {
  if ('of' in condition) {
    return join(
      condition.kind,
      condition.of.map((one) => replaceTests(one, replace)),
    );
  }
  const { isNegated = false, ...test } = condition;
  return isNegated ? not(replace(test)) : replace(test);
}

/** Returns a condition that is true whenever the given condition may be true, using only the tests that can be decided. */
export function relaxed(condition: Condition, isDecidable: (test: Test) => boolean): Condition {
  if ('of' in condition) {
    return join(
      condition.kind,
      condition.of.map((one) => relaxed(one, isDecidable)),
    );
  }
  return isDecidable(condition) ? condition : ALWAYS;
}
