import { CouchError } from '../couch/couchError.ts';
import type { JsonObject } from '#fabric/state/couch/goJson.ts';
import { sortedKeys } from '#fabric/state/keyOrder.ts';
import { QueryError } from '../richQueries.ts';

/** English has no rules of its own, so this is the root order of ICU, which CouchDB uses. */
const COLLATOR = new Intl.Collator('en');
/** Limits nesting, because selectors and the values that they compare are processed recursively. */
export const MAX_DEPTH = 100;

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export function typeOf(value: unknown): string {
  if (typeof value === 'bigint') {
    return 'number';
  }
  return value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value;
}

/** Creates the error that CouchDB would return, so that a developer sees it before production. */
export const badRequest = (error: string, reason: string): CouchError => CouchError.answered(400, error, reason);

export function unsupported(what: string): QueryError {
  return new QueryError('unsupported', `rich queries in the peer do not support ${what}. Use CouchDB for this query`);
}

const TYPES = ['null', 'boolean', 'number', 'string', 'array', 'object'];

/** CouchDB's order of JSON values. Names in objects are sorted, because Fabric sorts them in documents and queries. */
export function collate(first: unknown, second: unknown, depth = 0): number {
  if (first === second) {
    return 0;
  }
  if (typeof first === 'string' && typeof second === 'string') {
    return COLLATOR.compare(first, second);
  }
  const byType = TYPES.indexOf(typeOf(first)) - TYPES.indexOf(typeOf(second));
  if (byType !== 0 || typeof first !== 'object') {
    return byType === 0 ? compareNumbers(first, second) : byType;
  }
  if (depth > MAX_DEPTH) {
    throw unsupported(`comparing values with more than ${MAX_DEPTH} levels`);
  }
  const [these, those] = [membersOf(first), membersOf(second)];
  for (let at = 0; at < Math.min(these.length, those.length); at++) {
    const order = collate(these[at], those[at], depth + 1);
    if (order !== 0) {
      return order;
    }
  }
  return these.length - those.length;
}

/** Also compares booleans. A bigint is an integer of the query that no document has, because it would have been rounded. */
function compareNumbers(first: unknown, second: unknown): number {
  const order = Number(first) - Number(second);
  const isRounded = order === 0 && (typeof first === 'bigint' || typeof second === 'bigint');
  return isRounded ? Number(exactInteger(first as number) - exactInteger(second as number)) : order;
}

/** Go writes numbers from this value on with an exponent, so CouchDB reads them as floating-point numbers. */
export const MIN_EXPONENT_FORM = 1e21;

/** The integer that CouchDB reads: Go writes the shortest digits of a float64, and fills them up with zeros. */
export function exactInteger(value: number | bigint): bigint {
  return BigInt(typeof value === 'number' && Math.abs(value) < MIN_EXPONENT_FORM ? String(value) : value);
}

function membersOf(value: unknown): readonly unknown[] {
  return isObject(value) ? sortedKeys(Object.keys(value)).flatMap((name) => [name, value[name]]) : (value as unknown[]);
}

/** The last object on the path lacks the name. */
export const MISSING = Symbol('missing');
/** The path leads through something other than an object, or beyond an array. `$exists: false` does not match this. */
export const UNREACHABLE = Symbol('unreachable');

/** Splits `a.b` at the dots that no backslash escapes. */
export function pathOf(field: string): readonly string[] {
  const path = field.split(/(?<!\\)\./);
  if (path.includes('')) {
    throw badRequest('invalid_field_name', `Invalid field name: ${field}`);
  }
  if (['_rev', '_attachments', '~version'].includes(path[0] as string)) {
    throw unsupported(`the field ${path[0]}`);
  }
  return path.map((name) => name.replaceAll('\\', ''));
}

/** @returns a value, {@link MISSING} or {@link UNREACHABLE} */
export function valueAt(root: unknown, path: readonly string[]): unknown {
  let value = root;
  for (const name of path) {
    if (isObject(value)) {
      if (!Object.hasOwn(value, name)) {
        return MISSING;
      }
      value = value[name];
    } else if (Array.isArray(value) && /^\+?\d+$/.test(name) && Number(name) < value.length) {
      value = value[Number(name)];
    } else {
      return UNREACHABLE;
    }
  }
  return value;
}

export const isValue = (found: unknown): boolean => typeof found !== 'symbol';
