import { compareKeys } from '#fabric/state/keyOrder.ts';

/** A longer run of keys is split in two. Moving this many references is faster than an access to distant memory. */
const MAX_RUN = 512;

/** A sorted set of keys, stored in sorted runs of a few hundred, so that an insertion moves few keys. */
export class SortedKeySet {
  /** No run is empty. */
  readonly #runs: string[][];

  /** @param keys in any order, without duplicates. */
  constructor(keys: Iterable<string>) {
    const sorted = [...keys].toSorted(compareKeys);
    this.#runs = [];
    for (let at = 0; at < sorted.length; at += MAX_RUN / 2) {
      this.#runs.push(sorted.slice(at, at + MAX_RUN / 2));
    }
  }

  add(key: string): void {
    if (this.#runs.length === 0) {
      this.#runs.push([key]);
      return;
    }
    const index = Math.min(this.#runIndex(key), this.#runs.length - 1);
    const run = this.#runs[index] as string[];
    const at = position(run, key);
    if (run[at] === key) {
      return;
    }
    run.splice(at, 0, key);
    if (run.length > MAX_RUN) {
      this.#runs.splice(index + 1, 0, run.splice(run.length >> 1));
    }
  }

  delete(key: string): void {
    const index = this.#runIndex(key);
    const run = this.#runs[index];
    if (run === undefined) {
      return;
    }
    const at = position(run, key);
    if (run[at] !== key) {
      return;
    }
    run.splice(at, 1);
    if (run.length === 0) {
      this.#runs.splice(index, 1);
    }
  }

  /** Up to `limit` keys from `start` (inclusive) to `end` (exclusive; empty for no end). */
  slice(start: string, end: string, limit: number): string[] {
    const found: string[] = [];
    let index = start === '' ? 0 : this.#runIndex(start);
    let at = start === '' ? 0 : position(this.#runs[index] ?? [], start);
    for (let run = this.#runs[index]; run !== undefined; run = this.#runs[++index]) {
      for (; at < run.length; at++) {
        const key = run[at] as string;
        if (found.length === limit || (end !== '' && compareKeys(key, end) >= 0)) {
          return found;
        }
        found.push(key);
      }
      at = 0;
    }
    return found;
  }

  /** Index of the first run that reaches `key`, or the number of runs if none does. */
  #runIndex(key: string): number {
    let low = 0;
    let high = this.#runs.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      const run = this.#runs[middle] as string[];
      if (compareKeys(run[run.length - 1] as string, key) < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}

/** Index of the first key in `run` that is not below `key`. */
function position(run: readonly string[], key: string): number {
  let low = 0;
  let high = run.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (compareKeys(run[middle] as string, key) < 0) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}
