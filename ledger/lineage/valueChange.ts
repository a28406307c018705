import { firstMeeting } from '#base/bisect.ts';
import { isObject } from '#base/json.ts';
import { isDecimal } from '#trace/contents/flatten.ts';
import { keptName } from '#trace/contents/places.ts';
import { membersOf } from './parsedValue.ts';
import { hasDigit } from './recordNames.ts';

/** How a write changed a record, as paths of fields outside arrays. */
export interface ValueChange {
  readonly reduced: string[];
  /** By how much the first of them were reduced. */
  readonly amounts: number[];
  readonly grown: string[];
  /** The numbers that went up by one, as a version does. They have not grown as an amount does. */
  readonly counted: string[];
  /** Texts and flags. */
  readonly changed: string[];
  /** Whether a word or a flag changed. A new time or a new ID is bookkeeping, which counters and participants have too. */
  isMarked: boolean;
}

const MAX_DEPTH = 3;
/** Each amount is sought in each value that names the record. */
const MAX_AMOUNTS = 100;
/** A larger number that grows is a time. */
const MAX_GROWING = 1e9;

const numberOf = (node: unknown): number | undefined =>
  typeof node === 'number' ? node : typeof node === 'string' && isDecimal(node) ? Number(node) : undefined;

export function valueChange(before: unknown, after: unknown): ValueChange {
  const change: ValueChange = { reduced: [], amounts: [], grown: [], counted: [], changed: [], isMarked: false };
  compare(change, membersOf(before), membersOf(after), '', 1);
  return change;
}

/** The numbers in the fields of a value, sorted. */
export function sortedNumbers(parsed: unknown): Float64Array {
  const numbersIn = (node: unknown, depth: number): number[] | number =>
    typeof node !== 'object' || node === null
      ? (numberOf(node) ?? [])
      : Object.values(depth <= MAX_DEPTH ? node : {}).flatMap((inner) => numbersIn(inner, depth + 1));
  return Float64Array.from([numbersIn(parsed, 0)].flat()).toSorted();
}

export function hasAmount(sorted: Float64Array, amount: number): boolean {
  const tolerance = amount * 1e-9;
  const nearest = sorted[firstMeeting(sorted, (number) => amount - number <= tolerance)];
  return nearest !== undefined && nearest - amount <= tolerance;
}

type Members = Record<string, unknown>;

function compare(change: ValueChange, before: Members, after: Members, prefix: string, depth: number): void {
  for (const name in after) {
    const [old, now] = [before[name], after[name]];
    if (old === now) {
      continue;
    }
    const [from, to, path] = [numberOf(old), numberOf(now), prefix + keptName(name)];
    if (isObject(old) && isObject(now) && depth < MAX_DEPTH) {
      compare(change, old, now, `${path}.`, depth + 1);
    } else if (from !== undefined && to !== undefined) {
      if (to < from) {
        change.reduced.push(path);
        if (change.amounts.length < MAX_AMOUNTS) {
          change.amounts.push(from - to);
        }
      } else if (to === from + 1) {
        change.counted.push(path);
      } else if (to > from && to < MAX_GROWING) {
        change.grown.push(path);
      }
    } else if (typeof now === 'string' || typeof now === 'boolean') {
      change.changed.push(path);
      change.isMarked ||= typeof now === 'boolean' || !hasDigit(now);
    }
  }
}
