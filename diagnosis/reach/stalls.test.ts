import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { stallsAfter } from './stalls.ts';

test.for<[string, number[], number, number[], number[][]]>([
  ['a wait of 10 s is a stall', [40_000], 10e6, [50_000], [[40_000, 50_000]]],
  ['a quicker transaction is none', [40_000], 9e6, [50_000], []],
  ['an earlier block refutes it', [40_000], 10e6, [49_999], []],
  ['it begins near the cut', [39_999, 60_001], 10e6, [90_000], []],
  ['it begins after a block in flight', [60_000], 10e6, [62_000, 90_000], [[62_000, 90_000]]],
  ['the longest counts', [40_000, 55_000, 60_000], 10e6, [50_000, 90_000], [[55_000, 90_000]]],
])('%s', ([, calls, order, blocks, expected]) => {
  const transactions = calls.flatMap((at) =>
    ['c', 'd'].map((channel) => ({ at, summary: { channel, stages: { order } } })),
  );
  const timeline = stubTimeline({ blocks: blocks.map((at) => [at]), evidence: { transactions } });
  expect(
    stallsAfter(timeline, [stub({ channel: 'c', from: 50_000 }), stub({ channel: 'e', from: 50_000 })]).map(
      ({ from, to }) => [from, to],
    ),
  ).toEqual(expected);
});
