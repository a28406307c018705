import { RE2JS } from 're2js';
import { sortedKeys } from '#fabric/state/keyOrder.ts';
import { badRequest, isObject, pathOf, unsupported } from './values.ts';

/** A selector as a tree. Outside `$elemMatch` and similar operators, negations are part of the tests. */
export type Selector =
  | { readonly kind: 'all' | 'any'; readonly parts: readonly Selector[] }
  | { readonly kind: 'not'; readonly part: Selector }
  | FieldTest;

export interface FieldTest {
  readonly kind: 'test';
  /** The field name in dot notation. Empty if the test applies to an array element itself. */
  readonly field: string;
  readonly path: readonly string[];
  readonly operator: string;
  /** A Selector for `$elemMatch`, `$allMatch` and `$keyMapMatch`; an RE2JS for `$regex`. */
  readonly argument: unknown;
  /** The field must exist and fail the test. */
  readonly isNegated: boolean;
}

const any = (): boolean => true;
const isInteger = (value: unknown): boolean => Number.isInteger(value) || typeof value === 'bigint';

/** The operators that test a value, with the arguments that they accept. */
const ARGUMENTS: Readonly<Record<string, (argument: unknown) => boolean>> = {
  $eq: any,
  $ne: any,
  $lt: any,
  $lte: any,
  $gt: any,
  $gte: any,
  $in: Array.isArray,
  $nin: Array.isArray,
  $all: Array.isArray,
  $exists: (argument) => typeof argument === 'boolean',
  $type: (argument) => typeof argument === 'string',
  $regex: (argument) => typeof argument === 'string',
  $size: (argument) => Number.isInteger(argument) && (argument as number) >= 0,
  $mod: (argument) =>
    Array.isArray(argument) && argument.length === 2 && argument.every(isInteger) && argument[0] !== 0,
  $elemMatch: isObject,
  $allMatch: isObject,
  $keyMapMatch: isObject,
};

const OPPOSITES: Readonly<Record<string, string>> = {
  $eq: '$ne',
  $ne: '$eq',
  $lt: '$gte',
  $gte: '$lt',
  $gt: '$lte',
  $lte: '$gt',
  $in: '$nin',
  $nin: '$in',
};

/** `$text` needs a search index, and `$beginsWith` is newer than the CouchDB that this is tested against. */
const ONLY_IN_COUCHDB = new Set(['$text', '$default', '$beginsWith']);

/** Limits for regular expressions, because compiling blocks the peer, and even the short `a{1000}` has 1,000 instructions. */
const MAX_PATTERN_LENGTH = 1000;
const MAX_INSTRUCTIONS = 20_000;

/** The context of a part of a selector. */
interface Place {
  readonly field: string;
  readonly isNegated: boolean;
  /** True inside `$elemMatch` or a similar operator, where `$not` also matches an element without the field. */
  readonly isInner: boolean;
  /** Shared by the whole selector. */
  readonly regexes: { instructions: number };
}

/** Null for the empty selector, which matches everything. @throws CouchError, QueryError */
export function parseSelector(json: unknown): Selector | null {
  if (!isObject(json)) {
    throw badRequest('invalid_selector_json', 'Selector must be a JSON object');
  }
  if (Object.keys(json).length === 0) {
    return null;
  }
  const selector = parse(json, { field: '', isNegated: false, isInner: false, regexes: { instructions: 0 } });
  if (selector.kind === 'test' && selector.field === '') {
    throw badRequest('invalid_selector', 'One or more conditions is missing a field name.');
  }
  return selector;
}

function parse(json: unknown, place: Place): Selector {
  if (!isObject(json) || Object.keys(json).length === 0) {
    return test('$eq', json, place);
  }
  const parts = sortedKeys(Object.keys(json)).map((name) => member(name, json[name], place));
  return parts.length === 1 ? (parts[0] as Selector) : { kind: place.isNegated ? 'any' : 'all', parts };
}

function member(name: string, argument: unknown, place: Place): Selector {
  if (!name.startsWith('$')) {
    return parse(argument, { ...place, field: place.field === '' ? name : `${place.field}.${name}` });
  }
  if (name === '$not') {
    check(name, isObject(argument));
    return place.isInner
      ? { kind: 'not', part: parse(argument, place) }
      : parse(argument, { ...place, isNegated: !place.isNegated });
  }
  if (name !== '$and' && name !== '$or' && name !== '$nor') {
    return test(name, argument, place);
  }
  check(name, Array.isArray(argument));
  if (name === '$nor' && place.isInner) {
    throw unsupported('$nor within $elemMatch, $allMatch or $keyMapMatch');
  }
  const isNegated = place.isNegated !== (name === '$nor');
  return {
    kind: (name === '$and') === isNegated ? 'any' : 'all',
    parts: (argument as unknown[]).map((one) => parse(one, { ...place, isNegated })),
  };
}

function test(operator: string, given: unknown, place: Place): FieldTest {
  if (ONLY_IN_COUCHDB.has(operator)) {
    throw unsupported(`the operator ${operator}`);
  }
  if (!Object.hasOwn(ARGUMENTS, operator)) {
    throw badRequest('invalid_operator', `Invalid operator: ${operator}`);
  }
  check(operator, ARGUMENTS[operator]?.(given) === true);
  const { field, isNegated } = place;
  const base = { kind: 'test', field, path: field === '' ? [] : pathOf(field), isNegated: false } as const;
  if (operator === '$exists') {
    return { ...base, operator, argument: given !== isNegated };
  }
  if (isNegated && operator in OPPOSITES) {
    return { ...base, operator: OPPOSITES[operator] as string, argument: given };
  }
  if (operator.endsWith('Match')) {
    const argument = parse(given, { ...place, field: '', isNegated: false, isInner: true });
    return { ...base, operator, argument, isNegated };
  }
  return { ...base, operator, argument: operator === '$regex' ? compile(given as string, place) : given, isNegated };
}

function check(operator: string, isValid: boolean): void {
  if (!isValid) {
    throw badRequest('bad_arg', `Bad argument for operator ${operator}`);
  }
}

/** CouchDB matches regular expressions against bytes, so `.` matches one of the three bytes of a Chinese character. */
export const asBytes = (text: string): string => Buffer.from(text).toString('latin1');

/** RE2 does not backtrack, so its time is linear in the text. */
function compile(pattern: string, { regexes }: Place): RE2JS {
  if (pattern.length > MAX_PATTERN_LENGTH) {
    throw unsupported(`a $regex of more than ${MAX_PATTERN_LENGTH} characters`);
  }
  let regex: RE2JS;
  try {
    regex = RE2JS.compile(asBytes(pattern));
  } catch {
    throw unsupported(
      'a $regex that RE2 cannot read: an invalid one, or one with back-references, lookarounds or other syntax of PCRE alone',
    );
  }
  regexes.instructions += regex.programSize();
  if (regexes.instructions > MAX_INSTRUCTIONS) {
    throw unsupported('a $regex of this size, or so many of them');
  }
  return regex;
}
