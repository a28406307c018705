import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { failedCall, logLine, stubTimeline } from '#test/kit/trace/stubTimeline.ts';
import { loggedLines, totalOf } from './loggedLines.ts';

test.for<[string, object[], number[]]>([
  ['single lines', [{}, {}], [1, 1]],
  ['two records of one line', [{}, { at: 0 }], [1]],
  ['running totals', [{}, {}, { count: 7 }, { count: 9 }], [1, 1, 5, 2]],
  ['a burst whose start is missing, and a new burst', [{ count: 7 }, { count: 1 }], [1, 1]],
  ['ends, probes and empty reports', [{ isEnd: true }, { source: 'probe' }, { message: '' }], []],
])('counts %s', ([, all, counts]) => {
  const timeline = stubTimeline({ reports: all.map((fields, n) => logLine(n, `failed ${n}`, fields)) });
  expect(loggedLines(stub({ timeline, transactions: [] })).map(({ count }) => count)).toEqual(counts);
});

test('adds the errors of sampled calls', () => {
  const transactions = [
    failedCall(1, 'a'),
    failedCall(2, 'b', { channel: '' }),
    { ...failedCall(3, 'c'), isSampled: false },
  ];
  const lines = loggedLines(stub({ timeline: stubTimeline(), transactions }));
  expect(lines.map(({ report }) => report)).toMatchObject([{ channel: 'c', isEnd: false }, { channel: null }]);
  expect(totalOf(lines)).toBe(2);
});
