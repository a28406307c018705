/** A few cached results are enough, because the transactions of a block fall into few groups unless their clock offsets all differ. */
const MAX_RESULTS = 8;

/** The latest results of one pure function, by the values that they depend on. */
export class Memo<Result> {
  readonly #results: { readonly key: readonly unknown[]; readonly result: Result }[] = [];

  get(key: readonly unknown[], compute: () => Result): Result {
    for (const known of this.#results) {
      if (known.key.length === key.length && known.key.every((value, at) => value === key[at])) {
        return known.result;
      }
    }
    const result = compute();
    if (this.#results.unshift({ key, result }) > MAX_RESULTS) {
      this.#results.pop();
    }
    return result;
  }
}
