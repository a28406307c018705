import { isDeepStrictEqual } from 'node:util';
import type { RE2JS } from 're2js';
import { compareKeys } from '#fabric/state/keyOrder.ts';
import { asBytes, type FieldTest, type Selector } from './selector.ts';
import {
  collate,
  exactInteger,
  isObject,
  isValue,
  MIN_EXPONENT_FORM,
  MISSING,
  typeOf,
  unsupported,
  valueAt,
} from './values.ts';

/** Limits the work for one document, which blocks the peer. A step is one instruction of a regular expression for one byte. */
const MAX_STEPS = 2_000_000;
const STEPS_PER_VALUE = 10;

type Compare = (value: unknown, argument: unknown) => number;

/** Keys compare by their bytes, and follow all values that are not strings. */
const compareId: Compare = (id, argument) => (typeof argument === 'string' ? compareKeys(id as string, argument) : 1);

/** Whether a document satisfies a selector. @throws QueryError `unsupported` if that takes too many steps */
export function matches(selector: Selector | null, document: unknown): boolean {
  return selector === null || new Matcher().matches(selector, document);
}

class Matcher {
  #steps = 0;

  matches(selector: Selector, value: unknown): boolean {
    this.#spend(STEPS_PER_VALUE);
    if (selector.kind === 'test') {
      const found = valueAt(value, selector.path);
      return isValue(found)
        ? this.#passes(selector, found) !== selector.isNegated
        : found === MISSING && selector.operator === '$exists' && selector.argument === false;
    }
    if (selector.kind === 'not') {
      return !this.matches(selector.part, value);
    }
    const holds = (part: Selector): boolean => this.matches(part, value);
    // In CouchDB, an empty `$or` is true.
    return selector.kind === 'all' || selector.parts.length === 0
      ? selector.parts.every(holds)
      : selector.parts.some(holds);
  }

  #passes({ field, operator, argument }: FieldTest, value: unknown): boolean {
    const compare: Compare = (one, other) => {
      this.#spendOn(one, other);
      return field === '_id' && typeof one === 'string' ? compareId(one, other) : collate(one, other);
    };
    const list = argument as readonly unknown[];
    const isIn = (): boolean =>
      (Array.isArray(value) ? value : [value]).some((one) => list.some((other) => compare(one, other) === 0));
    const inner = (one: unknown): boolean => this.matches(argument as Selector, one);
    switch (operator) {
      case '$eq':
        return compare(value, argument) === 0;
      case '$ne':
        return compare(value, argument) !== 0;
      case '$lt':
        return compare(value, argument) < 0;
      case '$lte':
        return compare(value, argument) <= 0;
      case '$gt':
        return compare(value, argument) > 0;
      case '$gte':
        return compare(value, argument) >= 0;
      case '$in':
        return isIn();
      case '$nin':
        return !isIn();
      case '$all':
        return Array.isArray(value) && list.length > 0 && this.#hasAll(value, list);
      case '$exists':
        return argument === true;
      case '$type':
        return typeOf(value) === argument;
      case '$size':
        return Array.isArray(value) && value.length === argument;
      case '$mod':
        return (
          Number.isInteger(value) &&
          Math.abs(value as number) < MIN_EXPONENT_FORM &&
          hasRemainder(value as number, list)
        );
      case '$regex':
        return typeof value === 'string' && this.#finds(argument as RE2JS, asBytes(value));
      case '$elemMatch':
        return Array.isArray(value) && value.some(inner);
      case '$allMatch':
        return Array.isArray(value) && value.length > 0 && value.every(inner);
      default:
        return isObject(value) && Object.keys(value).some(inner);
    }
  }

  /** Unlike `$eq`, this does not treat strings as equal if they only collate equally. */
  #hasAll(values: readonly unknown[], wanted: readonly unknown[]): boolean {
    const isSame = (one: unknown, other: unknown): boolean => {
      this.#spendOn(one, other);
      return one === other || (typeof one === 'object' && isDeepStrictEqual(one, other));
    };
    return (
      wanted.every((one) => values.some((value) => isSame(value, one))) ||
      (wanted.length === 1 && isSame(values, wanted[0]))
    );
  }

  #finds(regex: RE2JS, bytes: string): boolean {
    this.#spend(regex.programSize() * bytes.length);
    return regex.test(bytes);
  }

  /** A comparison takes longer for larger values only if both have the same type. */
  #spendOn(one: unknown, other: unknown): void {
    this.#spend(STEPS_PER_VALUE + (typeOf(one) === typeOf(other) ? sizeOf(one) + sizeOf(other) : 0));
  }

  #spend(steps: number): void {
    this.#steps += steps;
    if (this.#steps > MAX_STEPS) {
      throw unsupported('so much work for one document: a $regex on a very long text, or very long lists');
    }
  }
}

function hasRemainder(value: number, [divisor, remainder]: readonly unknown[]): boolean {
  return exactInteger(value) % exactInteger(divisor as number) === exactInteger(remainder as number);
}

/** The size of a value, in steps. */
function sizeOf(root: unknown): number {
  let size = 0;
  for (const open = [root]; open.length > 0; ) {
    const value = open.pop();
    if (typeof value === 'string') {
      size += value.length / 16;
    } else if (typeof value === 'object' && value !== null) {
      for (const member of Object.values(value)) {
        size += STEPS_PER_VALUE;
        open.push(member);
      }
    }
  }
  return size;
}
