import { folded } from '#trace/search/contentsMatch.ts';
import { isKeyColumn, LAST_CHANGE } from './stateRow.ts';

/** Some chaincodes use data as the names of fields, so that each key has other columns. */
export const MAX_COLUMNS = 200;

/** Collects the columns that rows have. */
export class StateColumns {
  readonly #seen = new Set<string>();
  readonly #asked: readonly string[];
  isFull = false;

  /** @param asked the columns that are kept even beyond the limit */
  constructor(asked: readonly string[]) {
    this.#asked = asked;
  }

  has(column: string): boolean {
    return this.#seen.has(column);
  }

  add(columns: Iterable<string>): void {
    for (const column of columns) {
      if (this.#seen.size < MAX_COLUMNS || this.#asked.includes(column)) {
        this.#seen.add(column);
      }
      this.isFull ||= !this.#seen.has(column);
    }
  }

  /** The parts of keys come first. */
  list(): string[] {
    return [...this.#seen].toSorted((a, b) => Number(isKeyColumn(b)) - Number(isKeyColumn(a)));
  }

  /** The column with this very name, or else the only one that has it in another case or, as in searches, at the end of its path. */
  resolve(name: string): string | null {
    const all = ['key', ...this.#seen, ...LAST_CHANGE];
    const candidates = [
      all.filter((column) => column === name),
      all.filter((column) => folded(column) === folded(name)),
      all.filter((column) => folded(column).endsWith(`.${folded(name)}`)),
    ].find((found) => found.length > 0);
    return candidates?.length === 1 ? candidates[0]! : null;
  }
}
