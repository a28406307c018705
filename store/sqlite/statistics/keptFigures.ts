import { LRUCache } from 'lru-cache';
import type { TimeRange } from '../../core/statistics/slices.ts';
import type { Parts } from '../parts.ts';
import { changesVersion, mayHaveChanged } from '../sums/changedTimes.ts';
import type { UnsettledTimes } from './unsettledTimes.ts';

/** Estimated. The largest sample takes about a third. */
const MAX_BYTES = 48_000_000;
const BYTES_PER_ENTRY = 300;

export interface Slot<Value> {
  readonly known: Value | undefined;
  /** For a value that was read after the slot was taken. */
  keep(value: Value, bytes: number): Value;
}

/** Keeps figures of time ranges in memory until a summary there changes, so that a range that has moved reads only its ends. */
export class KeptFigures {
  readonly #parts: Parts;
  readonly #unsettled: UnsettledTimes;
  readonly #kept = new LRUCache<string, { version: number; readonly value: unknown }>({ maxSize: MAX_BYTES });

  constructor(parts: Parts, unsettled: UnsettledTimes) {
    this.#parts = parts;
    this.#unsettled = unsettled;
  }

  /** Requires a snapshot. @param question all besides the range on which the value depends */
  slot<Value>(question: unknown, range: TimeRange): Slot<Value> {
    const { db, counts } = this.#parts;
    // Changes of unsettled summaries, and of summaries that the backfill has not counted yet, are not noted.
    const version = counts.isComplete() && !this.#unsettled.isAnyIn(range) ? changesVersion(db) : null;
    if (version === null) {
      return { known: undefined, keep: (value) => value };
    }
    const key = JSON.stringify([question, range.from, range.to]);
    const entry = this.#kept.get(key);
    const isValid = entry !== undefined && !mayHaveChanged(db, entry.version, range);
    if (isValid) {
      entry.version = version;
    }
    return {
      known: isValid ? (entry.value as Value) : undefined,
      keep: (value, bytes) => {
        if (!this.#unsettled.isAnyIn(range)) {
          this.#kept.set(key, { version, value }, { size: BYTES_PER_ENTRY + key.length + bytes });
        }
        return value;
      },
    };
  }
}
