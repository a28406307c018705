import { LRUCache } from 'lru-cache';
import { formatTime } from '#base/timestamps.ts';
import { DAY_US } from '#base/timeUnits.ts';
import type { View } from '#trace/search/view.ts';
import type { Activity, LoggedPeriod, LoggedQuery, Statistics, StatisticsQuery } from '#trace/statistics.ts';
import { SAMPLE } from './durationSample.ts';
import { figuresOf } from './figures.ts';
import { loadDurations } from './loadDurations.ts';
import { bucketAt, bucketWidth, rangeOf } from './slices.ts';
import type { Ends, ExpiredCounts, TraceSource } from './traceSource.ts';

/** Number of questions whose answers are kept. */
const MAX_ANSWERS = 32;
const NONE_EXPIRED: ExpiredCounts = { periodUs: 0, counts: [] };

interface Kept<Value> {
  readonly version: string;
  readonly value: Value;
}

/** Answers from the numbers that a back end loads, and keeps whole answers. */
export class TraceStatistics {
  readonly #source: TraceSource;
  readonly #exactUpTo: number;
  readonly #answers = new LRUCache<string, Kept<Promise<unknown>>>({ max: MAX_ANSWERS });

  /** @param exactUpTo number of traces up to which percentiles and medians are exact */
  constructor(source: TraceSource, exactUpTo = SAMPLE) {
    this.#source = source;
    this.#exactUpTo = exactUpTo;
  }

  /** @throws StoreError `invalid_query` */
  async statistics(query: StatisticsQuery): Promise<Statistics> {
    return this.#answer(['statistics', query], async () => {
      const { selected, range, ends: stored } = await this.#select(query);
      // Before the summaries, so that a trace that is deleted meanwhile does not count twice.
      const expired = (await selected.expired?.(range)) ?? NONE_EXPIRED;
      const ends = endsWith(stored, expired);
      const bucketUs = bucketWidth(query, ends?.first ?? null, ends?.last ?? null);
      const traces = await selected.within({ range, ends: stored, bucketUs });
      const counts = await traces.counts();
      const durations = await loadDurations({ selected, bucketUs, traces, counts }, this.#exactUpTo);
      expired.counts.forEach(({ at, kind, count }) => counts.addTraces(bucketAt(at, bucketUs), kind, count));
      await selected.eachReread?.(range, ({ at, kind, count }) =>
        counts.addTraces(bucketAt(at, bucketUs), kind, -count),
      );
      return {
        from: query.from ?? (ends && formatTime(ends.first)),
        to: query.to ?? (ends && formatTime(ends.last)),
        ...figuresOf(query, { bucketUs, counts, durations }),
        ...noteOf(expired),
      };
    });
  }

  async loggedPeriods(query: LoggedQuery): Promise<readonly LoggedPeriod[]> {
    return this.#answer(['logged', query], async () => {
      const { selected, ends: all } = await this.#select(query);
      const timedEnds = async (ends: Ends, bucketUs: number) =>
        (await selected.within({ range: { from: ends.first, to: ends.last + 1 }, ends, bucketUs })).timedEnds();
      const periods: Ends[] = [];
      // Days first, so that years of blocks without logs cost only their sums.
      for (const day of all === null ? [] : await timedEnds(all, DAY_US)) {
        // No longer pause fits into such a bucket.
        for (const { first, last } of await timedEnds(day, query.maxPauseUs)) {
          const continues = first - (periods.at(-1)?.last ?? -Infinity) <= query.maxPauseUs;
          periods.push({ first: continues ? periods.pop()!.first : first, last });
        }
      }
      return periods;
    });
  }

  async activity(view?: View): Promise<Activity> {
    return this.#answer(['activity', view], async () => {
      const { selected, range, ends } = await this.#select(view === undefined ? {} : { view });
      const traces = await selected.within({
        range,
        ends,
        bucketUs: bucketWidth({}, ends?.first ?? null, ends?.last ?? null),
      });
      return (await traces.activity()).result();
    });
  }

  /** Those who ask the same while no summary changes share one answer, also before it is ready. */
  async #answer<Answer>(question: object, compute: () => Promise<Answer>): Promise<Answer> {
    const key = JSON.stringify(question);
    const version = await this.#source.version();
    const known = this.#answers.get(key);
    const kept = known?.version === version ? known : { version, value: compute() };
    this.#answers.set(key, kept);
    try {
      return (await kept.value) as Answer;
    } catch (error) {
      this.#answers.delete(key);
      throw error;
    }
  }

  async #select(query: StatisticsQuery) {
    const range = rangeOf(query);
    const { channel, view } = query;
    const selected = await this.#source.select({ ...(channel !== undefined && { channel }), ...(view && { view }) });
    const ends = await selected.ends({ ...range, from: Math.max(0, range.from) });
    return { selected, range, ends };
  }
}

function endsWith(stored: Ends | null, { counts }: ExpiredCounts): Ends | null {
  const times = [stored?.first, stored?.last, counts[0]?.at, counts.at(-1)?.at].filter((time) => time !== undefined);
  return times.length === 0 ? null : { first: Math.min(...times), last: Math.max(...times) };
}

function noteOf({ counts, periodUs }: ExpiredCounts): Pick<Statistics, 'expired'> {
  const transactions = counts.reduce((sum, { count }) => sum + count, 0);
  return transactions === 0
    ? {}
    : { expired: { transactions, from: formatTime(counts[0]!.at), to: formatTime(counts.at(-1)!.at + periodUs) } };
}
