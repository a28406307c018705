import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Totals } from '#ledger/habits/habitCounts.ts';
import { indexError } from '../../errors.ts';
import type { Database } from '../../sqlite/database/database.ts';

// A chunk has the totals of all counters at its beginning, and the counter of each case of its transactions. So the totals at any place
// come from one row, however long the ledger is.

export const CHUNK_TRANSACTIONS = 1000;

const pack = (...arrays: readonly (Float64Array | Uint16Array)[]): Uint8Array =>
  deflateRawSync(Buffer.concat(arrays.map((one) => new Uint8Array(one.buffer, one.byteOffset, one.byteLength))), {
    level: 1,
  });

function unpack(packed: unknown): ArrayBuffer {
  try {
    return new Uint8Array(inflateRawSync(packed as Uint8Array)).buffer;
  } catch {
    throw indexError('index_changed');
  }
}

export class Chunk {
  /** The end under which the chunk was saved last. */
  #until: number | null = null;
  readonly #opening: Totals;
  #places: number[] = [];
  /** Where the cases of each transaction end. */
  #ends: number[] = [];
  #cases = new Uint16Array(1024);
  #length = 0;

  constructor(opening: Totals = { counts: new Float64Array(), latest: new Float64Array() }) {
    this.#opening = opening;
  }

  /** The chunk that ends at or after a place, or the last one. */
  static at(db: Database, place: number): Chunk {
    const select = 'SELECT place, size, opening, cases FROM habit_chunk';
    const row =
      db.get(`${select} WHERE place >= ? ORDER BY place LIMIT 1`, place) ??
      db.get(`${select} ORDER BY place DESC LIMIT 1`);
    if (row === undefined) {
      return new Chunk();
    }
    const [until, size] = row as [number, number];
    const [opening, cases] = [new Float64Array(unpack(row[2])), unpack(row[3])];
    const half = opening.length / 2;
    const chunk = new Chunk({ counts: opening.subarray(0, half), latest: opening.subarray(half) });
    chunk.#until = until;
    chunk.#places = [...new Float64Array(cases, 0, size)];
    chunk.#ends = [...new Float64Array(cases, 8 * size, size)];
    chunk.#cases = new Uint16Array(cases, 16 * size);
    chunk.#length = chunk.#cases.length;
    return chunk;
  }

  /** The number of its transactions. */
  get size(): number {
    return this.#places.length;
  }

  addCase(counter: number): void {
    if (this.#length === this.#cases.length) {
      const larger = new Uint16Array(2 * this.#length + 1024);
      larger.set(this.#cases);
      this.#cases = larger;
    }
    this.#cases[this.#length++] = counter;
  }

  endTransaction(place: number): void {
    this.#places.push(place);
    this.#ends.push(this.#length);
  }

  /** @param counters how many counters the result has */
  totalsBefore(end: number, counters: number): Totals {
    const [counts, latest] = [new Float64Array(counters), new Float64Array(counters)];
    counts.set(this.#opening.counts);
    latest.set(this.#opening.latest);
    const cases = this.#cases;
    for (let n = 0, at = 0; n < this.size && this.#places[n]! < end; n++) {
      const [place, last] = [this.#places[n]!, this.#ends[n]!];
      for (; at < last; at++) {
        counts[cases[at]!]!++;
        latest[cases[at]!] = place;
      }
    }
    return { counts, latest };
  }

  /** Requires a write transaction. */
  save(db: Database, until: number): void {
    const cases = pack(
      Float64Array.from(this.#places),
      Float64Array.from(this.#ends),
      this.#cases.subarray(0, this.#length),
    );
    if (this.#until === null) {
      const { counts, latest } = this.#opening;
      db.run('INSERT INTO habit_chunk VALUES (?, ?, ?, ?)', until, this.size, pack(counts, latest), cases);
    } else {
      db.run(
        'UPDATE habit_chunk SET place = ?, size = ?, cases = ? WHERE place = ?',
        until,
        this.size,
        cases,
        this.#until,
      );
    }
    this.#until = until;
  }
}
