import { expect, test, vi } from 'vitest';
import { formatTime as at } from '#base/timestamps.ts';
import { HOUR_MS } from '#base/timeUnits.ts';
import { Sum } from '../sums/sum.ts';
import { load, runAsync } from '../task.ts';
import { ActivityTotals } from './activityTotals.ts';
import { DurationSample, percentilesOf } from './durationSample.ts';
import { periodsOf } from './loadDurations.ts';
import { RangeCache, type SliceReader } from './rangeCache.ts';
import { type Interval, type Slice, slicesOf, type TimeRange } from './slices.ts';
import { originKey, TraceCounts, type TraceKind } from './traceCounts.ts';
import type { TraceSource } from './traceSource.ts';
import { TraceStatistics } from './traceStatistics.ts';

const BUCKET_US = 10;
const VALID: TraceKind = {
  code: 'VALID',
  state: 'valid',
  findings: [],
  starter: null,
  origin: originKey(null, null, null),
};

const intervalsOf = (first: number, end: number): Interval[] =>
  Array.from({ length: end - first }, (_, n) => {
    return { from: (first + n) * BUCKET_US, to: (first + n + 1) * BUCKET_US, traces: 1, version: '1' };
  });
const widthsOf = (intervals: readonly Interval[], from = 0) =>
  slicesOf(intervals, { range: { from, to: Infinity }, bucketUs: BUCKET_US }, 2).map((one) => one.intervals.length);

const readerOf =
  <Figures>(read: (slice: Slice) => Figures): SliceReader<Figures> =>
  async (slices, use) =>
    slices.forEach((slice) => use(slice, read(slice)));

/** Returns the stored sum of a period that has one valid trace in each microsecond. */
function sumOf({ from, to }: TimeRange) {
  const sum = new Sum();
  for (let started = from; started < to; started++) {
    sum.addTrace({ own: [JSON.stringify(VALID)], shared: null }, started);
  }
  return sum.encode();
}

/** A back end with traces in 20 buckets. `loaded` lists the first bucket of each slice whose kinds it scanned. */
function setUp(maxBytes = 2 ** 20, maxRuns = Infinity) {
  const state = {
    intervals: intervalsOf(0, 20),
    /** The periods with stored sums, widest first. */
    levels: [] as Interval[][],
    /** Periods that are listed, but whose sums are gone when they are read. */
    deleted: [] as Interval[],
    summed: [] as Interval[],
    gaps: [] as readonly TimeRange[],
    loaded: [] as number[],
    isOutdated: false,
    isBroken: false,
    version: 0,
  };
  const counts = ({ from }: Slice) => {
    if (state.isBroken) {
      throw new Error('broken');
    }
    state.loaded.push(from / BUCKET_US);
    return Object.assign(new TraceCounts(), { isOutdated: state.isOutdated });
  };
  const cache = new RangeCache(maxBytes);
  const source: TraceSource = {
    version: async () => `${state.version}`,
    run: runAsync,
    select: (selection) => ({
      selection,
      cache,
      maxRuns,
      periods: async () => ({
        level: (depth, gaps) =>
          load(
            state.levels[depth]?.filter(({ from }) => gaps.some((gap) => from >= gap.from && from < gap.to)) ?? null,
          ),
      }),
      async readSums(_measure, periods, add) {
        for (const period of periods.filter((one) => !state.deleted.includes(one))) {
          state.summed.push(period);
          add(period, [sumOf(period)]);
        }
      },
      intervals: async () => state.intervals,
      scanKinds: () => readerOf(counts),
      scanCalls: () => readerOf(() => new TraceCounts()),
      scanActivity: () => readerOf(() => new ActivityTotals()),
      scanSample: () => readerOf(() => new DurationSample()),
      async scanStates({ gaps }) {
        state.gaps = gaps;
        return new TraceCounts();
      },
      ends: async () => ({ first: 0, last: 20 * BUCKET_US - 1 }),
      countTimed: async () => 0,
      timedEnds: async () => [],
    }),
  };
  const statistics = new TraceStatistics(source);
  const countValid = async () => (await statistics.countStates({ from: at(10), to: at(200) })).valid;
  const ask = async (channel = 'a') => statistics.statistics({ channel, bucketUs: BUCKET_US });
  const loadedAfterChange = async (channel?: string) => {
    state.version++;
    state.loaded = [];
    await ask(channel);
    return state.loaded;
  };
  return { state, ask, loadedAfterChange, countValid };
}

test('drops the cached slices that no query has used for six hours', async () => {
  using now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const { loadedAfterChange } = setUp();
  const all = await loadedAfterChange('unused');
  expect(all).not.toEqual([]);
  await loadedAfterChange('used');
  now.mockReturnValue(5 * HOUR_MS);
  await loadedAfterChange('used');
  now.mockReturnValue(7 * HOUR_MS);
  await loadedAfterChange('other');
  expect([await loadedAfterChange('used'), await loadedAfterChange('unused')]).toEqual([[], all]);
});

test('uses wide aligned slices for old buckets, and a separate slice for each of the latest buckets', () => {
  expect(widthsOf(intervalsOf(3, 32))).toEqual([5, 8, 8, 4, 2, 1, 1]);
});

test('uses narrow slices where the start of the time range cuts a wide slice', () => {
  expect(widthsOf(intervalsOf(3, 32), 3 * BUCKET_US)).toEqual([1, 4, 8, 8, 4, 2, 1, 1]);
});

const period = (from: number, to: number): Interval => ({ from, to, traces: to - from, version: '1' });
const LEVELS = [
  [period(0, 100), period(100, 200)],
  [period(0, 50), period(50, 100), period(100, 150), period(160, 200)],
];

test('reads the widest periods within the time range once, and scans only the gaps', async () => {
  const { state, countValid } = setUp();
  state.levels = LEVELS;
  expect([await countValid(), await countValid()]).toEqual([150, 150]);
  expect(state.summed).toEqual([period(50, 100), period(100, 200)]);
  expect(state.gaps).toEqual([{ from: 10, to: 50 }]);
});

test('reads shorter periods when a planned period is deleted before it is read', async () => {
  const { state, countValid } = setUp();
  state.levels = LEVELS;
  state.deleted = [LEVELS[0]![1]!];
  expect([await countValid(), await countValid()]).toEqual([140, 140]);
  expect(state.gaps).toEqual([
    { from: 10, to: 50 },
    { from: 150, to: 160 },
  ]);
});

test('reads only the largest runs of periods when the back end limits their number', async () => {
  const { state, countValid } = setUp(undefined, 1);
  state.levels = LEVELS.slice(1);
  expect(await countValid()).toBe(100);
  expect(state.gaps).toEqual([
    { from: 10, to: 50 },
    { from: 150, to: 200 },
  ]);
});

test('keeps an interval without a version, or with very many traces, out of wide slices', () => {
  for (const odd of [{ version: null }, { traces: 1e6 }]) {
    const intervals = intervalsOf(0, 10);
    expect(widthsOf(intervals.with(2, { ...intervals[2]!, ...odd }))).toEqual([2, 1, 1, 4, 1, 1]);
  }
});

test('loads only the slices whose version has changed or is unknown', async () => {
  const { state, loadedAfterChange } = setUp();
  state.intervals[19] = { ...state.intervals[19]!, version: null };
  expect(await loadedAfterChange()).toEqual([0, 8, 16, 18, 19]);
  state.intervals[9] = { ...state.intervals[9]!, version: '2' };
  expect(await loadedAfterChange()).toEqual([8, 19]);
});

test('does not cache a slice that changed while it was loaded', async () => {
  const { state, loadedAfterChange } = setUp();
  state.isOutdated = true;
  expect(await loadedAfterChange()).toEqual(await loadedAfterChange());
});

test('drops the least recently used slices when the cache is full', async () => {
  const { loadedAfterChange } = setUp(12_500);
  for (const channel of ['a', 'b', 'a', 'c']) {
    await loadedAfterChange(channel);
  }
  expect(await loadedAfterChange('a')).toEqual([]);
  expect(await loadedAfterChange('b')).not.toEqual([]);
});

test('shares one result between identical concurrent queries, and does not cache a failure', async () => {
  const { state, ask } = setUp();
  state.isBroken = true;
  await expect(ask()).rejects.toThrow('broken');
  state.isBroken = false;
  const [first, second] = await Promise.all([ask(), ask()]);
  expect(second).toBe(first);
});

test.each([1, 2, 3, 99, 100, 101, 20_000])(
  'uses the nearest-rank method for the percentiles of %i durations',
  (count) => {
    const values = Array.from({ length: count }, (_, n) => Math.round(1e6 / (1 + ((n * 7919) % 997))));
    const sorted = values.toSorted((a, b) => a - b);
    const [p50, p95, p99] = [0.5, 0.95, 0.99].map((fraction) => sorted[Math.ceil(count * fraction) - 1]);
    expect(percentilesOf([values.slice(0, 2), [], values.slice(2)])).toEqual({ count, p50, p95, p99 });
  },
);

const periodsAt = (...starts: number[]) =>
  periodsOf(
    starts.map((first) => ({ first, last: first + 9 })),
    BUCKET_US,
  ).map(({ first, last }) => `${first}-${last}`);

test('splits the buckets that have durations at the three longest gaps, but never between adjacent buckets', () => {
  expect(periodsAt()).toEqual([]);
  expect(periodsAt(0, 10, 20)).toEqual(['0-29']);
  expect(periodsAt(0, 100, 120, 500, 530, 700)).toEqual(['0-9', '100-129', '500-539', '700-709']);
});
