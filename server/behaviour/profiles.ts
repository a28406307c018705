import { setImmediate } from 'node:timers/promises';
import pLimit from 'p-limit';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { inOrder } from '#trace/behaviour/hours.ts';
import { observe, type Observed } from '#trace/behaviour/observe.ts';
import { surroundingsOf } from '#trace/behaviour/surroundings.ts';
import { readSlice, type Slice, type Source, withOtherContents } from './slice.ts';

export const PROFILE_LIMITS = {
  /** Transactions that are read again together if one of them changes. */
  slice: 4500,
  /** Transactions that one request reads. */
  request: 45_000,
  /** The history ends where one of these two is reached. */
  transactions: 5_000_000,
  entries: 400_000,
};

export interface Profiled {
  readonly transactions: number;
  /** Start of the oldest transaction that was read; null if there is none. */
  readonly from: string | null;
  /** Older transactions exist, but are beyond the limits. */
  readonly isCut: boolean;
  /** Null while the history is not read to its end. Against a part of it, old habits would look new. */
  readonly identities: readonly Observed[] | null;
}

const CHANGES_PAGE = 1000;

/**
 * The histories of all identities of a store, as sums by hour. Slices of time cover the store from its newest transaction backwards, and
 * only those with a change are read again. Nothing runs between requests.
 */
export class Profiles {
  readonly #limits: typeof PROFILE_LIMITS;
  /** By their end. */
  readonly #slices = new Map<number, Slice>();
  readonly #turn = pLimit(1);
  #revision = 0;
  #judged: { readonly slices: readonly Slice[]; readonly identities: readonly Observed[] } | null = null;

  constructor(limits = PROFILE_LIMITS) {
    this.#limits = limits;
  }

  /** @param source always of the same store */
  read(source: Source): Promise<Profiled> {
    return this.#turn(async () => {
      await this.#dropChanged(source);
      const { slices, isComplete } = await this.#fill(source);
      const oldestAt = Math.min(...slices.map((slice) => slice.oldestAt));
      return {
        transactions: slices.reduce((sum, { transactions }) => sum + transactions, 0),
        from: oldestAt === Infinity ? null : new Date(oldestAt).toISOString(),
        isCut: isComplete && slices.at(-1)!.from > 0,
        identities: isComplete ? await this.#judge(slices) : null,
      };
    });
  }

  async #dropChanged(source: Source): Promise<void> {
    const { store } = source;
    const newest = await store.revision();
    // The store was replaced.
    if (newest < this.#revision) {
      this.#slices.clear();
    }
    for (let pages = 0; this.#slices.size > 0 && this.#revision < newest; pages++) {
      const { revision, traces } = await store.changes(this.#revision, { limit: CHANGES_PAGE });
      for (const { startedAt, durationUs } of traces) {
        // A record that arrives late moves the start, so the transaction may have been counted in a neighbour.
        const at = Date.parse(startedAt ?? '');
        this.#drop(({ from, to }) => at - MINUTE_MS < to && at + (durationUs ?? 0) / 1000 + MINUTE_MS >= from);
      }
      if (revision <= this.#revision || pages * CHANGES_PAGE > this.#limits.request * 4) {
        // Starting anew shows progress, which a long list of changes would not.
        this.#slices.clear();
      }
      this.#revision = revision;
    }
    this.#revision = Math.max(newest, this.#slices.size > 0 ? this.#revision : 0);

    const { items } = await store.traces({
      from: new Date(0).toISOString(),
      sort: 'startedAt',
      order: 'asc',
      limit: 1,
    });
    const retainedFrom = items[0] === undefined ? Infinity : Date.parse(items[0].startedAt!);
    this.#drop(({ oldestAt }) => oldestAt < retainedFrom);
    const changed = new Set(await withOtherContents(source, [...this.#slices.values()]));
    this.#drop((slice) => changed.has(slice));
  }

  #drop(isOutdated: (slice: Slice) => boolean): void {
    for (const slice of this.#slices.values()) {
      if (isOutdated(slice)) {
        this.#slices.delete(slice.to);
        // Otherwise each new transaction would leave a tiny slice behind.
        if ((this.#slices.get(slice.from)?.transactions ?? Infinity) < this.#limits.slice / 2) {
          this.#slices.delete(slice.from);
        }
      }
    }
  }

  async #fill(source: Source): Promise<{ readonly slices: readonly Slice[]; readonly isComplete: boolean }> {
    const limits = this.#limits;
    const slices: Slice[] = [];
    let [to, read, transactions, entries] = [Infinity, 0, 0, 0];
    while (to > 0 && transactions < limits.transactions && entries < limits.entries) {
      let slice = this.#slices.get(to);
      if (slice === undefined) {
        if (read >= limits.request) {
          return { slices, isComplete: false };
        }
        const gapEnd = to;
        const from = Math.max(0, ...this.#slices.keys().filter((end) => end < gapEnd));
        slice = await readSlice(source, from, to, limits.slice);
        this.#slices.set(to, slice);
        read += slice.transactions;
        await setImmediate();
      }
      slices.push(slice);
      transactions += slice.transactions;
      entries += slice.entries;
      to = slice.from;
    }
    this.#drop((slice) => slice.to <= to);
    return { slices, isComplete: true };
  }

  async #judge(slices: readonly Slice[]): Promise<readonly Observed[]> {
    const known = this.#judged;
    if (known?.slices.length === slices.length && known.slices.every((slice, n) => slice === slices[n])) {
      return known.identities;
    }
    const parts = Map.groupBy(
      slices.flatMap(({ hours }) => hours),
      ({ identity }) => identity,
    );
    const histories = await mapInTurns([...parts.values()], inOrder);
    const around = surroundingsOf(
      histories,
      slices.flatMap(({ days }) => days),
    );
    const identities = await mapInTurns(histories, (hours) => observe(hours, around));
    this.#judged = { slices, identities };
    return identities;
  }
}

const HOURS_PER_TURN = 5000;

/** Lets other requests run in between. */
async function mapInTurns<T extends readonly unknown[], R>(
  histories: readonly T[],
  map: (hours: T) => R,
): Promise<R[]> {
  const results: R[] = [];
  let done = 0;
  for (const hours of histories) {
    results.push(map(hours));
    done += hours.length;
    if (done >= HOURS_PER_TURN) {
      done = 0;
      await setImmediate();
    }
  }
  return results;
}
