import type { FirstUse } from '#ledger/habits/tally.ts';
import type { Database } from '../../sqlite/database/database.ts';
import { RowBuffer } from '../../sqlite/database/rowBuffer.ts';
import { StepCache } from '../stepCache.ts';

const FILTER_BITS = 2 ** 26;
const NONE: readonly FirstUse[] = [];

/** 53 bits of a text within the set that the seed names. Three million marks have a collision once in 2,000 ledgers. */
export function markHash(seed: number, text: string): number {
  let high = Math.floor(seed / 2 ** 32) ^ 0x9e3779b9;
  let low = seed ^ 0x811c9dc5;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    high = Math.imul(high ^ code, 0x85ebca6b);
    high ^= high >>> 15;
    low = Math.imul(low ^ code, 0xc2b2ae35);
    low ^= low >>> 13;
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

/** The table `habit_mark`: the keys of each case, and the first use of each identifier. */
export class Marks {
  readonly #db: Database;
  readonly #rows: RowBuffer;
  readonly #cache = new StepCache<number, readonly FirstUse[]>();
  /** A bit for each mark, if all were added here. Most values are new, and then need no lookup. */
  readonly #filter: Uint8Array | null;

  constructor(db: Database, isEmpty: boolean) {
    this.#db = db;
    this.#rows = new RowBuffer(db, 'INSERT OR IGNORE INTO habit_mark (hash, place, n, name)');
    this.#filter = isEmpty ? new Uint8Array(FILTER_BITS / 8) : null;
  }

  /** The marks in their order. The places that are asked for must never decrease. */
  before(hash: number, place: number): readonly FirstUse[] {
    const bit = hash & (FILTER_BITS - 1);
    if (this.#filter !== null && (this.#filter[bit >>> 3]! & (1 << (bit & 7))) === 0) {
      return NONE;
    }
    const known = this.#cache.get(hash);
    if (known !== undefined) {
      return known;
    }
    const rows = this.#db.all(
      'SELECT place, name FROM habit_mark WHERE hash = ? AND place < ? ORDER BY n',
      hash,
      place,
    );
    const marks = (rows as [number, number][]).map(([own, record]) => ({ place: own, record }));
    return this.#cache.set(hash, marks, 0);
  }

  add(hash: number, mark: FirstUse): void {
    const earlier = this.before(hash, mark.place);
    this.#cache.set(hash, [...earlier, mark], 0);
    this.#rows.add(hash, mark.place, earlier.length, mark.record);
    if (this.#filter !== null) {
      const bit = hash & (FILTER_BITS - 1);
      this.#filter[bit >>> 3]! |= 1 << (bit & 7);
    }
  }

  /** Requires a write transaction. */
  endStep(): void {
    this.#rows.flush();
    this.#cache.endStep();
  }
}
