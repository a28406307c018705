import { expect, test } from 'vitest';
import { reportOf } from '#test/kit/trace/stubTimeline.ts';
import { withoutRefutedCrashes } from './refutedCrashes.ts';

test.for<[number[], number, string, number]>([
  [[0], 2000, 'log', 3],
  [[0], 2001, 'log', 1],
  [[0, 60_001], 30_000, 'log', 1],
  [[0], 30_001, 'log', 3],
  [[], 5000, 'log', 3],
  [[0, 60_000], 5000, 'log', 3],
  [[0], 5000, 'node', 3],
])('with starts at %j and work at %s, a panic from a %s leaves %s of 3 reports', ([starts, worked, source, count]) => {
  const reports = [reportOf(0, 'p', 'panic', { source }), reportOf(0, 'p', 'disk_full'), reportOf(1, 'p', 'disk_full')];
  expect(
    withoutRefutedCrashes(reports, () => ({ starts: starts.map((at) => ({ at })), work: [{ at: worked }] })),
  ).toHaveLength(count);
});
