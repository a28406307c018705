import { compareText } from '#base/compareText.ts';
import { add, compareDecimals, type Decimal } from './decimal.ts';

export const MAX_GROUPS = 50_000;
/** Clients choose the values, so the total length of the keys is limited too. */
const MAX_KEY_CHARACTERS = 20_000_000;

export interface Group {
  /** Null stands for a missing value. */
  readonly key: readonly (string | null)[];
  readonly count: number;
  /** Null if no row of the group has a number. */
  readonly sum: Decimal | null;
}

/** Counts rows and adds their numbers exactly, by group, in bounded memory. */
export class GroupedSums {
  readonly #groups = new Map<string, { count: number; sum: Decimal | null }>();
  readonly #maxGroups: number;
  #characters = 0;
  #isFull = false;

  constructor(maxGroups = MAX_GROUPS) {
    this.#maxGroups = maxGroups;
  }

  /** Whether groups were left out for lack of room. The groups that were kept are still exact. */
  get isFull(): boolean {
    return this.#isFull;
  }

  /** Counts one row. Returns false if there is no room for its group. */
  add(key: Group['key'], amount: Decimal | null = null): boolean {
    // Only this copy is kept, because a part of a string would keep the whole string in memory.
    const id = JSON.stringify(key);
    let group = this.#groups.get(id);
    if (group === undefined) {
      this.#isFull ||= this.#groups.size >= this.#maxGroups || this.#characters + id.length > MAX_KEY_CHARACTERS;
      if (this.#isFull) {
        return false;
      }
      this.#characters += id.length;
      group = { count: 0, sum: null };
      this.#groups.set(id, group);
    }
    group.count++;
    group.sum = amount === null ? group.sum : add(group.sum ?? '0', amount);
    return true;
  }

  /** The largest sum comes first, then the largest count. */
  groups(): Group[] {
    return [...this.#groups]
      .toSorted(([idA, a], [idB, b]) => compareSums(b.sum, a.sum) || b.count - a.count || compareText(idA, idB))
      .map(([id, { count, sum }]) => ({ key: JSON.parse(id) as Group['key'], count, sum }));
  }
}

const compareSums = (a: Decimal | null, b: Decimal | null): number =>
  a === null || b === null ? Number(a !== null) - Number(b !== null) : compareDecimals(a, b);
