import { expect, test } from 'vitest';
import { ActivityTotals } from './activityTotals.ts';
import { DurationSample, percentilesOf } from './durationSample.ts';
import { periodsOf } from './loadDurations.ts';
import { type Interval, type Slice, slicesOf } from './slices.ts';
import { TraceCounts } from './traceCounts.ts';
import { SliceCache, type SliceSource } from './sliceCache.ts';
import { TraceStatistics } from './traceStatistics.ts';

const BUCKET_US = 10;

const intervalsOf = (first: number, end: number): Interval[] =>
  Array.from({ length: end - first }, (_, n) => {
    return { from: (first + n) * BUCKET_US, to: (first + n + 1) * BUCKET_US, traces: 1, version: '1' };
  });
const widthsOf = (intervals: readonly Interval[]) => slicesOf(intervals, BUCKET_US).map((one) => one.intervals.length);

/** A back end with one trace in each of 20 buckets. `loaded` has the first bucket of each slice that it counted. */
function setUp(maxBytes = 2 ** 20) {
  const state = {
    intervals: intervalsOf(0, 20),
    loaded: [] as number[],
    isOutdated: false,
    isBroken: false,
    version: 0,
  };
  const counts = async ({ from }: Slice) => {
    if (state.isBroken) {
      throw new Error('broken');
    }
    state.loaded.push(from / BUCKET_US);
    return Object.assign(new TraceCounts(), { isOutdated: state.isOutdated });
  };
  const source: SliceSource = {
    concurrency: 1,
    version: async () => `${state.version}`,
    select: async () => ({
      outermost: async () => 0,
      kinds: async () => ({ intervals: state.intervals, read: counts }),
      calls: async () => ({ intervals: [], read: counts }),
      countTimed: async () => 0,
      timedEnds: async () => [],
      sample: async () => ({ intervals: state.intervals, read: async () => new DurationSample() }),
      activity: async () => ({ intervals: state.intervals, read: async () => new ActivityTotals() }),
    }),
  };
  const statistics = new TraceStatistics(new SliceCache(source, maxBytes));
  const ask = async (channel = 'a') => statistics.statistics({ channel, bucketUs: BUCKET_US });
  const loadedAfterChange = async (channel?: string) => {
    state.version++;
    state.loaded = [];
    await ask(channel);
    return state.loaded;
  };
  return { state, ask, loadedAfterChange };
}

test('uses wide aligned slices for old buckets, and one slice for each of the latest', () => {
  expect(widthsOf(intervalsOf(3, 32))).toEqual([5, 8, 8, 4, 2, 1, 1]);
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

test('does not keep a slice that changed while it was loaded', async () => {
  const { state, loadedAfterChange } = setUp();
  state.isOutdated = true;
  expect(await loadedAfterChange()).toEqual(await loadedAfterChange());
});

test('drops the least recently used slices when the memory is full', async () => {
  const { loadedAfterChange } = setUp(1500);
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

test.each([1, 2, 3, 99, 100, 101, 20_000])('takes the nearest rank for the percentiles of %i durations', (count) => {
  const values = Array.from({ length: count }, (_, n) => Math.round(1e6 / (1 + ((n * 7919) % 997))));
  const sorted = values.toSorted((a, b) => a - b);
  const [p50, p95, p99] = [0.5, 0.95, 0.99].map((fraction) => sorted[Math.ceil(count * fraction) - 1]);
  expect(percentilesOf([values.slice(0, 2), [], values.slice(2)])).toEqual({ count, p50, p95, p99 });
});

const periodsAt = (...starts: number[]) =>
  periodsOf(
    starts.map((first) => ({ first, last: first + 9 })),
    BUCKET_US,
  ).map(({ first, last }) => `${first}-${last}`);

test('divides the times with durations at their three longest gaps, and not between neighbouring buckets', () => {
  expect(periodsAt()).toEqual([]);
  expect(periodsAt(0, 10, 20)).toEqual(['0-29']);
  expect(periodsAt(0, 100, 120, 500, 530, 700)).toEqual(['0-9', '100-129', '500-539', '700-709']);
});
