import { countUntil } from '#base/countUntil.ts';
import type { StoredRecord } from '../record/record.ts';

/** A fold (an incremental computation) may use facts that are at most this much later than its items. */
const LOOKAHEAD_MS = 65_000;
/** A fact may arrive this much out of order, and the folds can still resume from their checkpoints. */
const LATE_MS = 300_000;

type Timed = string | StoredRecord | { readonly at: string } | { readonly from: string };

const timeOf = (item: Timed): string =>
  typeof item === 'string' ? item : 'record' in item ? item.record['@timestamp'] : 'at' in item ? item.at : item.from;

/** The state after the first `count` items, which are those before `until`. */
interface Checkpoint {
  readonly until: string;
  readonly count: number;
  readonly basis: string;
  readonly state: unknown;
}

/**
 * Computes from lists that are sorted by time, and keeps each state as it was shortly before the newest facts. The next network resumes
 * from there, so that the cost of a new fact does not grow with the number of earlier facts. Checkpoints never change a result.
 */
export class Folds {
  readonly #checkpoints = new Map<string, Checkpoint>();
  /** Null keeps no checkpoints. */
  #until: string | null = null;

  /** The folds of a network with further facts. @param since the time of the earliest new fact */
  continued(since: string): Folds {
    const before = (ms: number) => new Date(Date.parse(since) - ms).toISOString();
    const next = new Folds();
    next.#until = before(LOOKAHEAD_MS + LATE_MS);
    const unchanged = before(LOOKAHEAD_MS);
    for (const [name, checkpoint] of this.#checkpoints) {
      if (checkpoint.until <= unchanged) {
        next.#checkpoints.set(name, checkpoint);
      }
    }
    return next;
  }

  forget(): void {
    this.#checkpoints.clear();
  }

  /**
   * @param name unique in the network
   * @param advance must not change the state that it gets
   * @param basis must change whenever any other input of `advance` changes, apart from the identities and starts of nodes
   */
  reduce<Item extends Timed, State>(
    name: string,
    items: readonly Item[],
    advance: (next: readonly Item[], before?: State) => State,
    basis = '',
  ): State {
    const until = this.#until;
    if (until === null) {
      return advance(items);
    }
    const saved = this.#checkpoints.get(name);
    let known = saved?.basis === basis ? saved : undefined;
    const count = countUntil(items, (item) => timeOf(item) < until);
    if (count > (known?.count ?? 0)) {
      const state = advance(items.slice(known?.count, count), known?.state as State | undefined);
      this.#checkpoints.set(name, (known = { until, count, basis, state }));
    }
    return advance(items.slice(known?.count), known?.state as State | undefined);
  }

  /** A fold for results that do not depend on earlier items. */
  list<Item extends Timed, Result>(
    name: string,
    items: readonly Item[],
    convert: (next: readonly Item[]) => readonly Result[],
    basis = '',
  ): readonly Result[] {
    return this.reduce<Item, readonly Result[]>(
      name,
      items,
      (next, before = []) => before.concat(convert(next)),
      basis,
    );
  }

  groups<Item extends Timed, Key>(name: string, items: readonly Item[], keyOf: (item: Item) => Key): Groups<Key, Item> {
    return this.reduce<Item, Groups<Key, Item>>(name, items, (next, before) =>
      joinGroups(before, Map.groupBy(next, keyOf)),
    );
  }

  /** The first item with each key. */
  firsts<Item extends Timed>(name: string, items: readonly Item[], keyOf: (item: Item) => unknown): Item[] {
    const firsts = this.reduce<Item, ReadonlyMap<unknown, Item>>(name, items, (next, before) => {
      const all = new Map(before);
      for (const item of next) {
        const key = keyOf(item);
        all.set(key, all.get(key) ?? item);
      }
      return all;
    });
    return [...firsts.values()];
  }
}

export type Groups<Key, Item> = ReadonlyMap<Key, readonly Item[]>;

export function joinGroups<Key, Item>(
  before: Groups<Key, Item> | undefined,
  next: Groups<Key, Item>,
): Groups<Key, Item> {
  const all = new Map(before);
  next.forEach((items, key) => all.set(key, all.get(key)?.concat(items) ?? items));
  return all;
}
