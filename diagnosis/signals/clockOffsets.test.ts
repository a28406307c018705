import { expect, test } from 'vitest';
import { callOf, stub, summaryOf } from '#test/kit/trace/exampleHarm.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { channelBlocks } from './channelBlocks.ts';
import { clockOffsetsOf, type TimedBlock } from './clockOffsets.ts';

/** A block is ordered every `interval` seconds, and one peer commits it `delays` seconds after two others. */
const blocksOf = (delays: readonly number[], interval = 1, peer = 'late'): TimedBlock[] =>
  delays.map((delay, number) => ({
    work: stub({ number, steps: [], signers: [] }),
    times: new Map(
      Object.entries({ a: 0, b: 0, [peer]: delay }).map(([id, s]) => [id, (number * interval + s) * 1000]),
    ),
  }));

const offsetsOf = (delays: readonly number[], interval = 1) =>
  clockOffsetsOf(new Map([['trade', blocksOf(delays, interval)]]), []).map(({ node, offset }) => [node, offset / 1000]);

const steady = (delay: number, blocks: number): number[] => Array.from({ length: blocks }, () => delay);

test('treats a constant commit delay as clock skew', () => {
  expect(offsetsOf([0, 0, ...steady(300, 10)])).toEqual([['late', 300]]);
});

test('does not blame the clock of a peer that keeps pace for a moment while it catches up', () => {
  expect(offsetsOf([320, 310, ...steady(300, 10), 290, 280])).toEqual([]);
  expect(offsetsOf([320, 310, ...steady(300, 10)])).toEqual([]);
});

test('does not blame the clock of a restarted node that catches up only slightly faster than blocks are ordered', () => {
  expect(offsetsOf([0, 0, ...Array.from({ length: 40 }, (_, block) => 20 - block / 2), 0])).toEqual([]);
});

test('finds the wrong clock of a peer that has caught up', () => {
  expect(offsetsOf([320, 310, ...steady(300, 70)])).toEqual([['late', 300]]);
});

test('does not blame the clock of the only node that is on time while the others fall behind it', () => {
  expect(offsetsOf([0, -2, -4, ...steady(-6, 10), -10, -20, ...steady(-30, 20)])).toEqual([]);
});

test('does not blame the clock of a node that fetched the blocks of five seconds at once', () => {
  const delays = Array.from({ length: 19 }, (_, block) => 12 - block * 0.26);
  expect(offsetsOf([0, 0, ...delays, 7.05, 7.05, 0], 0.26)).toEqual([]);
});

test.for<[number[], number, number]>([
  [steady(5, 4), 2, 1],
  [steady(4.9, 4), 2, 0],
  [steady(5, 3), 9, 0],
  [steady(5, 6), 1, 1],
  [steady(5, 5), 1, 0],
  [[9, 10, 9, 9], 2, 1],
  [[9, 11, 9, 9], 2, 0],
])('needs four steady blocks in five seconds: %j every %i s give %i offsets', ([delays, interval, count]) => {
  expect(offsetsOf(delays, interval)).toHaveLength(count);
});

test('continues an offset over one slow block, and ends it at the first correct time', () => {
  expect(clockOffsetsOf(new Map([['trade', blocksOf([0, 9, 9, 9, 9, 14, 9, 0], 2)]]), [])).toMatchObject([
    { first: 1, last: 6, from: 2000, to: 14_000, comparedWith: null, isZoneUnknown: false, isProved: false },
  ]);
});

test.for<[string, number, TimedBlock[], number]>([
  ['a fast clock', 25, blocksOf([0, 25, 0], 5), 0],
  ['a slow clock', -25, blocksOf([0, -25, 0], 5), 0],
  ['no other delay', 25, blocksOf([0, 30, 0], 5), 30],
  ['no later delay', 25, blocksOf([0, 25, 0], 50), 25],
  ['no other node', 25, blocksOf([0, 25, 0], 5, 'other'), 25],
])('corrects %s on a sparse channel by the offset on a busy one', ([, offset, audit, left]) => {
  const channels = new Map(Object.entries({ audit, trade: blocksOf([0, ...steady(offset, 10), 0]) }));
  const blocks = channelBlocks('audit', audit, clockOffsetsOf(channels, []), stub({}));
  expect(blocks.map(({ at, times }) => (Math.max(...times.values()) - at) / 1000)).toEqual([0, left, 0]);
});

test.for<[number[], number, Partial<TraceSummary['findings'][number]>, boolean]>([
  [[0, 25], 30, {}, true],
  [[0, -25, 0], -28, {}, true],
  [[0, 25], 32, {}, false],
  [[0, 25, 12, 0], 1, {}, false],
  [[0, 25], 1, { identities: ['a'] }, false],
  [[0, 25], 1, { severity: 'info' }, false],
  [[0, 25], 1, { code: 'late_commit' }, false],
])('takes the delays %j and a trace at second %i with skew %j as proof: %s', ([delays, second, fields, isProof]) => {
  const findings = [{ code: 'clock_skew' as const, severity: 'warning' as const, identities: ['late'], ...fields }];
  const trace = { ...callOf(second * 1000, summaryOf(100, { findings })), details: null };
  expect(clockOffsetsOf(new Map([['trade', blocksOf(delays)]]), [trace])).toHaveLength(Number(isProof));
});
