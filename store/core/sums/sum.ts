import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import { addTally, type Tally } from '../statistics/activityTotals.ts';

/** What is summed. A term of `kinds` is a `TraceKind` as JSON, and terms.ts defines the others. */
export const MEASURES = ['kinds', 'calls', 'activity'] as const;
export type Measure = (typeof MEASURES)[number];

/** What a trace counts for in a measure. Combinations of names can be nearly unique, so a sum has single names as its terms. */
export interface Terms {
  readonly own: readonly string[];
  /** More terms, which many traces have in common. */
  readonly shared: Terms | null;
}

/** JSON, in Zstandard if it is long. */
export type StoredSum = string | Uint8Array;
type Entry = readonly [term: string, count: number, first?: number, length?: number];

const MAX_PLAIN = 1000;
const MAX_PENDING = 20_000;
/** The time of a trace in a sum that needs none. */
export const NO_TIME = -1;

/** How many traces have each term, and when the first and the last of them started. */
export class Sum {
  readonly #tallies = new Map<string, Tally>();
  /** Traces with the same terms are counted together first. */
  #pending = new Map<Terms, Tally>();

  addTrace(terms: Terms, started: number): void {
    addTally(this.#pending, terms, { count: 1, first: started, last: started });
    if (this.#pending.size > MAX_PENDING) {
      this.tallies();
    }
  }

  /** Returns the number of terms that were added. */
  addStored(stored: StoredSum): number {
    const entries = JSON.parse(typeof stored === 'string' ? stored : zstdDecompressSync(stored).toString()) as Entry[];
    for (const [term, count, first = NO_TIME, length = 0] of entries) {
      addTally(this.#tallies, term, { count, first, last: first + length });
    }
    return entries.length;
  }

  /** Returns the number of terms that were added. */
  addSum(other: Sum): number {
    const tallies = other.tallies();
    tallies.forEach((tally, term) => addTally(this.#tallies, term, tally));
    return tallies.size;
  }

  tallies(): ReadonlyMap<string, Tally> {
    while (this.#pending.size > 0) {
      const pending = this.#pending;
      this.#pending = new Map();
      pending.forEach((tally, { own, shared }) => {
        own.forEach((term) => addTally(this.#tallies, term, tally));
        if (shared !== null) {
          addTally(this.#pending, shared, tally);
        }
      });
    }
    return this.#tallies;
  }

  json(): string {
    return JSON.stringify(
      Array.from(
        this.tallies(),
        ([term, { count, first, last }]): Entry => (first < 0 ? [term, count] : [term, count, first, last - first]),
      ),
    );
  }

  encode(): StoredSum {
    const json = this.json();
    return json.length > MAX_PLAIN ? zstdCompressSync(json) : json;
  }
}
