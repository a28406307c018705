/** Whole numbers by position, which are 0 until they are set. They take four bytes each, outside of the heap. */
class Numbers {
  #all = new Int32Array(1024);

  get(at: number): number {
    return this.#all[at] ?? 0;
  }

  set(at: number, value: number): void {
    if (at >= this.#all.length) {
      const larger = new Int32Array(2 * at);
      larger.set(this.#all);
      this.#all = larger;
    }
    this.#all[at] = value;
  }
}

/**
 * Links the versions of each key by the numbers of their rows, which count from 1. An index of the keys in SQLite, or an update of each
 * replaced row, would cost more than the rows themselves.
 */
export class VersionChain {
  readonly #lastRows = new Numbers();
  readonly #laterRows = new Numbers();
  readonly #valueRows = new Numbers();
  readonly #variants = new Numbers();
  #rows = 0;

  /** The row of the key's last version, or 0. */
  lastOf(keyId: number): number {
    return this.#lastRows.get(keyId);
  }

  /** The row that replaced this one, or 0. */
  laterThan(row: number): number {
    return this.#laterRows.get(row);
  }

  /** The rows up to `after` that were replaced by a row beyond it, up to `last`. */
  replacedBetween(after: number, last: number): number[] {
    const rows: number[] = [];
    for (let row = 1; row <= after; row++) {
      const later = this.laterThan(row);
      if (later > after && later <= last) {
        rows.push(row);
      }
    }
    return rows;
  }

  /** The number of the variant of the key's last version. */
  variantOf(keyId: number): number {
    return this.#variants.get(keyId);
  }

  /** The row of the key's last version with a value, or else of its first deletion. 0 for a new key. */
  valueRowOf(keyId: number): number {
    return this.#valueRows.get(keyId);
  }

  add(keyId: number, variant: number, isDeletion: boolean): void {
    const earlier = this.lastOf(keyId);
    this.#lastRows.set(keyId, ++this.#rows);
    this.#variants.set(keyId, variant);
    if (!isDeletion || earlier === 0) {
      this.#valueRows.set(keyId, this.#rows);
    }
    if (earlier > 0) {
      this.#laterRows.set(earlier, this.#rows);
    }
  }
}
