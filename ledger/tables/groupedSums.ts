import { compareText } from '#base/compareText.ts';
import { add, compareDecimals, type Decimal, subtract } from './decimal.ts';

export const MAX_GROUPS = 50_000;
/** Clients choose the values, so the total length of the keys is limited too. */
const MAX_KEY_CHARACTERS = 20_000_000;

export interface Group {
  /** Null stands for a missing value. */
  readonly key: readonly (string | null)[];
  readonly count: number;
  /** Null if no row of the group has a number. */
  readonly sum: Decimal | null;
  /** The sum without repeated records. Present if a record of the group is repeated. */
  readonly sumOnce?: Decimal;
}

/** The running figures of a group. */
export interface Tally {
  count: number;
  sum: Decimal | null;
  /** The part of `sum` that repeats a record. */
  repeated?: Decimal;
}

/** Counts rows and adds their numbers exactly, by group, in bounded memory. */
export class GroupedSums {
  readonly #groups = new Map<string, Tally>();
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

  /** Undefined if there was no room for the group. */
  tallyOf(key: Group['key']): Tally | undefined {
    return this.#groups.get(JSON.stringify(key));
  }

  /** The largest sum comes first, without repeated records, and then the largest count. */
  groups(): Group[] {
    return Array.from(this.#groups, ([id, { count, sum, repeated }]) => ({
      id,
      figures: { count, sum, ...(repeated !== undefined && { sumOnce: subtract(sum ?? '0', repeated) }) },
    }))
      .toSorted(
        ({ id: idA, figures: a }, { id: idB, figures: b }) =>
          compareSums(b.sumOnce ?? b.sum, a.sumOnce ?? a.sum) || b.count - a.count || compareText(idA, idB),
      )
      .map(({ id, figures }) => Object.assign({ key: JSON.parse(id) as Group['key'] }, figures));
  }
}

const compareSums = (a: Decimal | null, b: Decimal | null): number =>
  a === null || b === null ? Number(a !== null) - Number(b !== null) : compareDecimals(a, b);
