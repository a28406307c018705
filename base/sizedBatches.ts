/** The first batch is short, because nothing is known yet about the size of its items. */
const FIRST_LENGTH = 64;
const TARGET_BYTES = 16 * 1024 * 1024;

/**
 * Splits items into batches for loading data of unknown size. The caller reports what each batch weighed, and the next batch is as long as
 * fits a target size. Small items thus need few requests, and large items little memory.
 */
export class SizedBatches<T> {
  readonly #items: readonly T[];
  readonly #maxLength: number;
  #bytes = 0;

  constructor(items: readonly T[], maxLength: number) {
    this.#items = items;
    this.#maxLength = maxLength;
  }

  /** Adds to the size of the current batch. */
  weigh(bytes: number): void {
    this.#bytes += bytes;
  }

  *[Symbol.iterator](): Generator<readonly T[], void> {
    let length = Math.min(FIRST_LENGTH, this.#maxLength);
    for (let first = 0; first < this.#items.length; ) {
      this.#bytes = 0;
      yield this.#items.slice(first, (first += length));
      length = Math.max(1, Math.min(this.#maxLength, Math.floor((length * TARGET_BYTES) / this.#bytes)));
    }
  }
}
