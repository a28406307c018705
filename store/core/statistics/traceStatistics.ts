import { LRUCache } from 'lru-cache';
import { formatTime } from '#base/timestamps.ts';
import { DAY_US } from '#base/timeUnits.ts';
import type { View } from '#trace/search/view.ts';
import type {
  Activity,
  LoggedPeriod,
  LoggedQuery,
  StateCounts,
  Statistics,
  StatisticsQuery,
} from '#trace/statistics.ts';
import { complete, type Task } from '../task.ts';
import { durationsOf, SAMPLE, sampleSizeFor } from './durationSample.ts';
import { figuresOf } from './figures.ts';
import { loadDurations } from './loadDurations.ts';
import { loadActivity, loadCounts, loadStates } from './loadFigures.ts';
import { bucketAt, bucketsBetween, bucketWidth, type Ends, rangeOf } from './slices.ts';
import { recordOf } from './traceCounts.ts';
import type { ExpiredCounts, Selection, TraceSource } from './traceSource.ts';

/** The number of queries whose results are cached. */
const MAX_ANSWERS = 32;
const NONE_EXPIRED: ExpiredCounts = { periodUs: 0, counts: [] };

interface CachedAnswer {
  readonly version: string;
  readonly answer: Promise<unknown>;
}

/** Answers statistics queries for any back end, and caches whole results until a summary changes. */
export class TraceStatistics {
  readonly #source: TraceSource;
  readonly #exactUpTo: number;
  readonly #answers = new LRUCache<string, CachedAnswer>({ max: MAX_ANSWERS });

  /** @param exactUpTo the number of traces up to which percentiles and medians are exact */
  constructor(source: TraceSource, exactUpTo = SAMPLE) {
    this.#source = source;
    this.#exactUpTo = exactUpTo;
  }

  /** @throws StoreError `invalid_query` */
  async statistics(query: StatisticsQuery): Promise<Statistics> {
    return this.#answer(['statistics', query], this.#statistics(query));
  }

  async loggedPeriods(query: LoggedQuery): Promise<readonly LoggedPeriod[]> {
    return this.#answer(['logged', query], this.#loggedPeriods(query));
  }

  async activity(view?: View): Promise<Activity> {
    return this.#answer(['activity', view], this.#activity(view));
  }

  /** This answer is not cached, because checking its version would cost about as much as counting. */
  async countStates(query: Pick<StatisticsQuery, 'from' | 'to' | 'view'>): Promise<StateCounts> {
    const counts = await this.#source.run(loadStates(this.#source.select(selectionOf(query)), rangeOf(query)));
    return recordOf(counts.states.totals());
  }

  *#statistics(query: StatisticsQuery): Task<Statistics> {
    const { traces, range, ends: stored } = yield* this.#select(query);
    // Expired counts are read before the summaries, so that a trace that is deleted meanwhile does not count twice.
    const expired = traces.expired ? yield* traces.expired(range) : NONE_EXPIRED;
    const ends = endsWith(stored, expired);
    const bucketUs = bucketWidth(query, ends);
    const buckets = { range, ends: stored, bucketUs };
    const counts = yield* loadCounts(traces, buckets);
    const durations = query.withoutDurations
      ? durationsOf([], sampleSizeFor(counts, this.#exactUpTo), 1)
      : yield* loadDurations(traces, buckets, counts, this.#exactUpTo);
    expired.counts.forEach(({ at, kind, count }) => counts.addTraces(bucketAt(at, bucketUs), kind, count));
    if (traces.eachReread) {
      yield* traces.eachReread(range, ({ at, kind, count }) => counts.addTraces(bucketAt(at, bucketUs), kind, -count));
    }
    return {
      from: query.from ?? (ends && formatTime(ends.first)),
      to: query.to ?? (ends && formatTime(ends.last)),
      ...figuresOf(query, { bucketUs, counts, durations }),
      ...noteOf(expired),
    };
  }

  *#loggedPeriods(query: LoggedQuery): Task<LoggedPeriod[]> {
    const { traces, ends: all } = yield* this.#select(query);
    const timedEnds = (ends: Ends, bucketUs: number) => complete(traces.timedEnds(bucketsBetween(ends, bucketUs)));
    const periods: Ends[] = [];
    // Days are examined first, so that years of blocks without logs cost only the reading of their sums.
    for (const day of all === null ? [] : yield* timedEnds(all, DAY_US)) {
      // Buckets of width `maxPauseUs` are fine enough, because a longer pause cannot lie within one bucket.
      for (const { first, last } of yield* timedEnds(day, query.maxPauseUs)) {
        const continues = first - (periods.at(-1)?.last ?? -Infinity) <= query.maxPauseUs;
        periods.push({ first: continues ? periods.pop()!.first : first, last });
      }
    }
    return periods;
  }

  *#activity(view: View | undefined): Task<Activity> {
    const { traces, range, ends } = yield* this.#select(view === undefined ? {} : { view });
    return (yield* loadActivity(traces, { range, ends, bucketUs: bucketWidth({}, ends) })).result();
  }

  /** Identical queries share one result until a summary changes, even while that result is still being computed. */
  async #answer<Answer>(question: object, compute: Task<Answer>): Promise<Answer> {
    const key = JSON.stringify(question);
    const version = await this.#source.version();
    const known = this.#answers.get(key);
    const cached = known?.version === version ? known : { version, answer: this.#source.run(compute) };
    this.#answers.set(key, cached);
    try {
      return (await cached.answer) as Answer;
    } catch (error) {
      this.#answers.delete(key);
      throw error;
    }
  }

  *#select(query: StatisticsQuery) {
    const range = rangeOf(query);
    const traces = this.#source.select(selectionOf(query));
    const ends = yield* complete(traces.ends({ ...range, from: Math.max(0, range.from) }));
    return { traces, range, ends };
  }
}

const selectionOf = ({ channel, view }: StatisticsQuery): Selection => ({
  ...(channel !== undefined && { channel }),
  ...(view && { view }),
});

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
