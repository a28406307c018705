import { LRUCache } from 'lru-cache';
import pLimit from 'p-limit';
import { ActivityTotals } from './activityTotals.ts';
import type { DurationSample, SampleSize } from './durationSample.ts';
import { type Interval, type Slice, slicesOf, type TimeRange } from './slices.ts';
import { TraceCounts } from './traceCounts.ts';
import type { Buckets, Ends, SelectedTraces, Selection, TraceFigures, TraceSource } from './traceSource.ts';

/** A back end that loads slices of time where it has no stored sums. */
export interface SliceSource extends Pick<TraceSource, 'version'> {
  /** Number of slices that are loaded at the same time. */
  readonly concurrency: number;
  select(selection: Selection): Promise<SelectedSlices>;
}

/** The figures are those of `TraceFigures`. */
export interface SelectedSlices {
  /** The first or last start time; null if no trace has one. */
  outermost(range: TimeRange, order: 'asc' | 'desc'): Promise<number | null>;
  /** These two together are the counts. */
  kinds(buckets: Buckets): Promise<Sliced<TraceCounts>>;
  calls(buckets: Buckets): Promise<Sliced<TraceCounts>>;
  countTimed(buckets: Buckets, every: number): Promise<number>;
  timedEnds(buckets: Buckets): Promise<Ends[]>;
  sample(buckets: Buckets, size: SampleSize): Promise<Sliced<DurationSample>>;
  activity(buckets: Buckets): Promise<Sliced<ActivityTotals>>;
}

export interface Sliced<Figures> {
  /** What stored sums tell. */
  readonly summed?: Figures;
  /** Cover all other traces, ascending. No interval is in two buckets. */
  readonly intervals: readonly Interval[];
  readonly read: (slice: Slice) => Promise<Figures>;
}

interface SliceFigures {
  readonly bytes: number;
  readonly isOutdated?: boolean;
}

/** Keeps the figures of slices in memory, so that the back end loads only what has changed. */
export class SliceCache implements TraceSource {
  readonly #source: SliceSource;
  readonly #slices: LRUCache<string, { readonly version: string; readonly value: SliceFigures }>;

  /** @param maxBytes estimated, of all kept slices together */
  constructor(source: SliceSource, maxBytes: number) {
    this.#source = source;
    this.#slices = new LRUCache({ maxSize: maxBytes, sizeCalculation: ({ value }, key) => value.bytes + key.length });
  }

  async version(): Promise<string> {
    return this.#source.version();
  }

  async select(selection: Selection): Promise<SelectedTraces> {
    const traces = await this.#source.select(selection);
    return {
      async ends(range) {
        const [first, last] = await Promise.all([traces.outermost(range, 'asc'), traces.outermost(range, 'desc')]);
        return first === null || last === null ? null : { first, last };
      },
      within: async (buckets) => this.#divide(selection, traces, buckets),
    };
  }

  #divide({ channel, view }: Selection, traces: SelectedSlices, buckets: Buckets): TraceFigures {
    const { bucketUs } = buckets;
    const load = async <Figures extends SliceFigures>(kind: unknown, { summed, intervals, read }: Sliced<Figures>) => {
      const loaded = await pLimit(this.#source.concurrency).map(slicesOf(intervals, bucketUs), async (slice) =>
        this.#figures(JSON.stringify([kind, channel, view, slice.from, slice.to]), slice, read),
      );
      return summed === undefined ? loaded : [summed, ...loaded];
    };
    return {
      async counts() {
        const kinds = await load(['kinds', bucketUs], await traces.kinds(buckets));
        const calls = await load('calls', await traces.calls(buckets));
        return [...kinds, ...calls].reduce((all, one) => all.addAll(one), new TraceCounts());
      },
      countTimed: async (every) => traces.countTimed(buckets, every),
      timedEnds: async () => traces.timedEnds(buckets),
      samples: async (size) => load(size, await traces.sample(buckets, size)),
      async activity() {
        const loaded = await load('activity', await traces.activity(buckets));
        return loaded.reduce((all, one) => all.addAll(one), new ActivityTotals());
      },
    };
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
