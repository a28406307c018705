/** Counts distinct values, up to a limit. */
export class Tally {
  readonly #seen = new Set<string>();

  add(one: string): void {
    if (this.#seen.size < MAX_SEEN) {
      this.#seen.add(one);
    }
  }

  /** Returns `1 block`, `7 blocks` or `more than 100000 blocks`; empty for none. */
  words(one: string, many = `${one}s`): string {
    const { size } = this.#seen;
    if (size === 0) {
      return '';
    }
    return size >= MAX_SEEN ? `more than ${MAX_SEEN} ${many}` : countOf(size, one, many);
  }
}

const MAX_SEEN = 100_000;

export function countOf(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** `a`, `a and b`, `a, b and c`. */
export function listOf(words: readonly string[]): string {
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
}
