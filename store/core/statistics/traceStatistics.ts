import { LRUCache } from 'lru-cache';
import pLimit from 'p-limit';
import { formatTime } from '#base/timestamps.ts';
import type { View } from '#trace/search/view.ts';
import type { Activity, Statistics, StatisticsQuery } from '#trace/statistics.ts';
import { ActivityTotals } from './activityTotals.ts';
import { durationsOf, SAMPLE, sampleSizeFor } from './durationSample.ts';
import { figuresOf } from './figures.ts';
import { bucketWidth, rangeOf, type Slice, slicesOf } from './slices.ts';
import { TraceCounts } from './traceCounts.ts';
import type { TraceSource } from './traceSource.ts';

/** Number of questions whose answers are kept. */
const MAX_ANSWERS = 32;

export interface StatisticsOptions {
  /** Estimated bytes of all kept slices together. */
  readonly maxBytes: number;
  /** Number of traces up to which percentiles and medians are exact. */
  readonly exactUpTo?: number;
}

interface Kept<Value> {
  readonly version: string;
  readonly value: Value;
}

interface SliceFigures {
  readonly bytes: number;
  readonly isOutdated?: boolean;
}

/** Answers from slices of time. It keeps slices and whole answers, so that the back end loads only what has changed. */
export class TraceStatistics {
  readonly #source: TraceSource;
  readonly #exactUpTo: number;
  readonly #answers = new LRUCache<string, Kept<Promise<unknown>>>({ max: MAX_ANSWERS });
  readonly #slices: LRUCache<string, Kept<SliceFigures>>;

  constructor(source: TraceSource, { maxBytes, exactUpTo = SAMPLE }: StatisticsOptions) {
    this.#source = source;
    this.#exactUpTo = exactUpTo;
    this.#slices = new LRUCache({ maxSize: maxBytes, sizeCalculation: ({ value }, key) => value.bytes + key.length });
  }

  /** @throws StoreError `invalid_query` */
  async statistics(query: StatisticsQuery): Promise<Statistics> {
    return this.#answer(['statistics', query], async () => {
      const { traces, first, last, bucketUs, load } = await this.#divide(query);
      const loaded = await load(['counts', bucketUs], async (slice) => traces.counts(slice, bucketUs));
      const counts = loaded.reduce((all, one) => all.addAll(one), new TraceCounts());
      const size = sampleSizeFor(counts, this.#exactUpTo);
      const samples = await load(size, async (slice) => traces.sample(slice, size));
      const sampled = samples.reduce((sum, sample) => sum + sample.traces, 0);
      const weight = size.every === 1 ? 1 : counts.traces / Math.max(1, sampled);
      return {
        from: query.from ?? (first === null ? null : formatTime(first)),
        to: query.to ?? (last === null ? null : formatTime(last)),
        ...figuresOf(query, { bucketUs, counts, durations: durationsOf(samples, weight) }),
      };
    });
  }

  async activity(view?: View): Promise<Activity> {
    return this.#answer(['activity', view], async () => {
      const { traces, load } = await this.#divide(view === undefined ? {} : { view });
      const loaded = await load('activity', async (slice) => traces.activity(slice));
      return loaded.reduce((all, one) => all.addAll(one), new ActivityTotals()).result();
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

  /** Divides the traces of a query into slices. `load` returns figures of one kind for each of them. */
  async #divide(query: StatisticsQuery) {
    const range = rangeOf(query);
    const timed = { ...range, from: Math.max(0, range.from) };
    const { channel, view } = query;
    const traces = await this.#source.select({ ...(channel !== undefined && { channel }), ...(view && { view }) });
    const [first, last] = await Promise.all([traces.outermost(timed, 'asc'), traces.outermost(timed, 'desc')]);
    const bucketUs = bucketWidth(query, first, last);
    const slices = slicesOf(await traces.intervals(range, bucketUs), bucketUs);
    const load = async <Figures extends SliceFigures>(kind: unknown, read: (slice: Slice) => Promise<Figures>) =>
      pLimit(this.#source.concurrency).map(slices, async (slice) =>
        this.#figures(JSON.stringify([kind, channel, view, slice.from, slice.to]), slice, read),
      );
    return { traces, first, last, bucketUs, load };
  }

  async #figures<Figures extends SliceFigures>(key: string, slice: Slice, read: (slice: Slice) => Promise<Figures>) {
    const { version } = slice;
    const known = this.#slices.get(key);
    if (known?.version === version) {
      return known.value as Figures;
    }
    const value = await read(slice);
    if (version !== null && value.isOutdated !== true) {
      this.#slices.set(key, { version, value });
    }
    return value;
  }
}
