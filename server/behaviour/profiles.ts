import { giveWay } from '#base/priority.ts';
import pLimit from 'p-limit';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#base/timeUnits.ts';
import { inOrder } from '#trace/behaviour/hours.ts';
import { observe, type Observed } from '#trace/behaviour/observe.ts';
import { THRESHOLDS } from '#trace/behaviour/rules.ts';
import type { SummedPeriod } from '#trace/behaviour/sums.ts';
import { surroundingsOf } from '#trace/behaviour/surroundings.ts';
import { joinSlices, readSlice, type Slice, type Source, storedSlice, withOtherContents } from './slice.ts';

export const PROFILE_LIMITS = {
  /** The number of transactions in a slice. A slice is read again as a whole if one of them changes. */
  slice: 4500,
  /** Transactions that one request reads. */
  request: 45_000,
  /** The history is cut off only when both of these limits are reached, so that even a busy network has enough days to judge. */
  transactions: 5_000_000,
  days: 2 * THRESHOLDS.history.days,
  /** The history is also cut off at this limit, to bound memory. */
  entries: 400_000,
};

export interface Profiled {
  readonly transactions: number;
  /** Start of the oldest transaction that was read; null if there is none. */
  readonly from: string | null;
  /** Older transactions exist, but are beyond the limits. */
  readonly isCut: boolean;
  /** Null until the whole history has been read. Compared with a partial history, old habits would look new. */
  readonly identities: readonly Observed[] | null;
}

const CHANGES_PAGE = 1000;
const UNSETTLED_HOURS = 4;

const hourOf = ({ oldestAt }: Slice): number => Math.floor(oldestAt / HOUR_MS);
const isJoinable = ({ to, stamp }: Slice): boolean => to < Infinity && stamp === undefined;

/**
 * The histories of all identities of a store, as sums by hour. Slices of time cover the store from its newest transaction backwards, and
 * only those with a change are read again. Slices of the same hour are joined, so memory does not grow with the rate of transactions.
 * Where the store has sums of a period, they are its slice, and no transaction is read. Nothing runs between requests.
 */
export class Profiles {
  readonly #limits: typeof PROFILE_LIMITS;
  /** The slices by their end time. */
  readonly #slices = new Map<number, Slice>();
  readonly #turn = pLimit(1);
  /** The hours that changed last. Their slices stay small, because they will probably be read again. */
  #unsettled: readonly number[] = [];
  #revision = 0;
  #judged: { readonly slices: readonly Slice[]; readonly identities: readonly Observed[] } | null = null;

  constructor(limits = PROFILE_LIMITS) {
    this.#limits = limits;
  }

  /** @param source must always belong to the same store */
  read(source: Source): Promise<Profiled> {
    return this.#turn(async () => {
      const periods = (await source.store.behaviourPeriods?.()) ?? [];
      const { slices, isComplete } = (await this.#dropChanged(source, periods))
        ? await this.#fill(source, periods)
        : { slices: [...this.#slices.values()], isComplete: false };
      const oldestAt = Math.min(...slices.map((slice) => slice.oldestAt));
      return {
        transactions: slices.reduce((sum, { transactions }) => sum + transactions, 0),
        from: oldestAt === Infinity ? null : new Date(oldestAt).toISOString(),
        isCut: isComplete && slices.at(-1)!.from > 0,
        identities: isComplete ? await this.#judge(slices) : null,
      };
    });
  }

  /** Returns false if more transactions have changed than one request can read. */
  async #dropChanged(source: Source, periods: readonly SummedPeriod[]): Promise<boolean> {
    const { store } = source;
    const newest = await store.revision();
    // The store was replaced, or reading its sums is faster than reading its changes.
    if (newest < this.#revision || (periods.length > 0 && newest - this.#revision > this.#limits.request)) {
      this.#slices.clear();
    }
    this.#drop((slice) => slice.stamp !== periods.find(({ from, to }) => from < slice.to && to > slice.from)?.stamp);
    const limit = Math.min(CHANGES_PAGE, this.#limits.request);
    for (let pages = 0; this.#slices.size > 0 && this.#revision < newest; pages++) {
      if (pages * limit >= this.#limits.request * 4) {
        return false;
      }
      const { revision, traces } = await store.changes(this.#revision, { limit });
      const spans = traces.map(({ startedAt, durationUs }) => {
        // Add a margin, because a late record can move the start time of a transaction that a neighbouring slice has counted.
        const at = Date.parse(startedAt ?? '');
        return { begin: at - MINUTE_MS, end: at + (durationUs ?? 0) / 1000 + MINUTE_MS };
      });
      const hit = new Set(
        this.#slices.values().filter(({ from, to }) => spans.some(({ begin, end }) => begin < to && end >= from)),
      );
      this.#unsettled = [...new Set([...hit.values().map(hourOf), ...this.#unsettled])].slice(0, UNSETTLED_HOURS);
      this.#drop((slice) => hit.has(slice));
      if (revision <= this.#revision) {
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
    return true;
  }

  #drop(isOutdated: (slice: Slice) => boolean): void {
    for (const slice of this.#slices.values()) {
      if (isOutdated(slice)) {
        this.#slices.delete(slice.to);
        // Drop a small preceding slice too, because otherwise each new transaction would leave a tiny slice behind.
        if ((this.#slices.get(slice.from)?.transactions ?? Infinity) < this.#limits.slice / 2) {
          this.#slices.delete(slice.from);
        }
      }
    }
  }

  async #fill(
    source: Source,
    periods: readonly SummedPeriod[],
  ): Promise<{ readonly slices: readonly Slice[]; readonly isComplete: boolean }> {
    const limits = this.#limits;
    const slices: Slice[] = [];
    let [to, read, transactions, entries] = [Infinity, 0, 0, 0];
    const days = new Set<number>();
    const summed = new Map(periods.map((period) => [period.to, period]));
    while (to > 0 && (transactions < limits.transactions || days.size <= limits.days) && entries < limits.entries) {
      let slice = this.#slices.get(to);
      if (slice === undefined) {
        if (read >= limits.request) {
          return { slices, isComplete: false };
        }
        const gapEnd = to;
        const from = Math.max(0, ...[...this.#slices.keys(), ...summed.keys()].filter((end) => end < gapEnd));
        const period = summed.get(to);
        slice = (period && (await storedSlice(source, period))) ?? (await readSlice(source, from, to, limits.slice));
        this.#slices.set(to, slice);
        read += slice.stamp === undefined ? slice.transactions : 0;
        await giveWay();
      }
      transactions += slice.transactions;
      days.add(Math.floor(slice.oldestAt / DAY_MS));
      if (slice.stamp !== undefined) {
        slice.days.forEach((day) => days.add(day));
      }
      const newer = slices.at(-1);
      const hour = hourOf(slice);
      if (
        newer !== undefined &&
        [newer, slice].every(isJoinable) &&
        hourOf(newer) === hour &&
        !this.#unsettled.includes(hour)
      ) {
        entries -= slices.pop()!.entries;
        this.#slices.delete(to);
        slice = joinSlices(newer, slice);
        this.#slices.set(slice.to, slice);
      }
      slices.push(slice);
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
    // Sort the most recently active identities first, across slices, because only a limited number of a function's callers are compared.
    const histories = (await mapInTurns([...parts.values()], inOrder)).toSorted(
      (a, b) => b.at(-1)!.lastAt - a.at(-1)!.lastAt,
    );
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
      await giveWay();
    }
  }
  return results;
}
