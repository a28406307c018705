import { expect, test } from 'vitest';
import { endorsementFailed, fixtures, mvccConflict, validMissingPeer } from '../../../../test/kit/web/fixtures.ts';
import { criticalPath, timelineOf } from './timeline.ts';

test('has one row per participant that received a request, in the order of the graph', () => {
  const timeline = timelineOf(validMissingPeer);
  expect(timeline.rows.map((row) => row.id.split('/')[1]?.split('.').slice(0, 2).join('.'))).toEqual([
    'peer0.org1',
    'peer1.org2',
    'orderer1.example',
    'peer1.org1',
    'peer0.org2',
  ]);
  expect(timeline.durationUs).toBe(656_000);
  expect(timeline.untimed).toEqual([5]);
  expect(timeline.rows[2]?.waits[0]?.label).toBe('waiting for the block, 400 ms');
  expect(timeline.rows.find((row) => row.id.includes('peer0.org2'))?.clockOffsetUs).toBe(-1200);
});

test.each(fixtures)(
  '$txId: every timed edge has one bar, inside the axis, and bars of a lane do not overlap',
  (trace) => {
    const { rows, untimed } = timelineOf(trace);
    const seqs = rows.flatMap((row) => row.bars.map((bar) => bar.seq)).concat(untimed);
    expect(seqs.toSorted((a, b) => a - b)).toEqual(trace.edges.map((edge) => edge.seq));
    for (const row of rows) {
      for (const bar of row.bars) {
        expect(bar.from).toBeGreaterThanOrEqual(0);
        expect(bar.to).toBeLessThanOrEqual(1);
        expect(bar.to).toBeGreaterThanOrEqual(bar.from);
        for (const other of row.bars) {
          const apart = other.seq <= bar.seq || other.lane !== bar.lane || other.from >= bar.to;
          expect(apart).toBe(true);
        }
      }
    }
  },
);

test('folds and labels the gap before a commit that is an hour late, so that the other bars stay readable', () => {
  const late = structuredClone(mvccConflict);
  const last = late.edges.at(-1);
  if (last === undefined) {
    throw new Error('the fixture has edges');
  }
  last.at = '2026-11-21T01:20:42.882Z';
  const { folds, rows } = timelineOf(late);
  expect(folds).toHaveLength(1);
  expect(folds[0]?.durationUs).toBeGreaterThan(3_000_000_000);
  expect(rows[0]?.bars[0]?.to).toBeLessThan(0.2);
  expect(rows.flatMap((row) => row.bars).find((bar) => bar.seq === last.seq)?.from).toBeCloseTo(1);
});

test('finds the chain of calls that led to the first commit', () => {
  expect([...criticalPath(validMissingPeer)].toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4, 8]);
  expect([...criticalPath(endorsementFailed)].toSorted((a, b) => a - b)).toEqual([1, 2]);
});

test('a trace without times has no timeline', () => {
  const timeless = structuredClone(mvccConflict);
  timeless.startedAt = null;
  for (const edge of timeless.edges) {
    [edge.at, edge.respondedAt] = [null, null];
  }
  expect(timelineOf(timeless).rows).toEqual([]);
});

test('the axis also covers the application spans around the transaction, unless they take much longer', () => {
  const alone = timelineOf(validMissingPeer);
  const begin = Date.parse(validMissingPeer.startedAt ?? '') * 1000;
  const around = timelineOf(validMissingPeer, [{ start: begin - 100_000, end: begin + 700_000 }]);
  expect(around.durationUs).toBe(800_000);
  // Zero stays the beginning of the transaction.
  expect(around.ticks.find(({ label }) => label === '0')?.at).toBeCloseTo(around.place(begin));
  expect(around.place(begin)).toBeCloseTo(1 / 8);
  const day = 86_400e6;
  expect(timelineOf(validMissingPeer, [{ start: begin - day, end: begin + day }]).durationUs).toBe(
    5 * alone.durationUs,
  );
  expect(timelineOf(validMissingPeer, [{ start: begin - day, end: begin - day }])).toMatchObject({
    durationUs: alone.durationUs,
    ticks: alone.ticks,
  });
});

test('labels each bar on the side that has room for the text', () => {
  const bars = timelineOf(validMissingPeer).rows.flatMap((row) => row.bars);
  expect([3, 8].map((seq) => bars.find((bar) => bar.seq === seq))).toMatchObject([
    { words: '3 broadcast 3.8 ms', side: 'after' },
    { words: '8 commit ✔ valid', side: 'before' },
  ]);
  const failed = timelineOf(endorsementFailed).rows.flatMap((row) => row.bars);
  expect(failed.map(({ words }) => words)).toContain('2 endorse 18.1 ms ✘ failed');
});

test('folds neither a running call nor the whole axis', () => {
  const edge = endorsementFailed.edges[0]!;
  const late = new Date(Date.parse(edge.at!) + 60_000).toISOString();
  for (const edges of [
    endorsementFailed.edges.with(0, { ...edge, respondedAt: late }),
    [{ ...edge, at: late, respondedAt: null }],
  ]) {
    expect(timelineOf({ ...endorsementFailed, edges }).folds).toEqual([]);
  }
});
