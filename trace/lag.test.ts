import { expect, it } from 'vitest';
import { unreadMarkKey } from './checkpoints/unreadMarks.ts';
import { readLag, withoutAmounts } from './lag.ts';

const NOW = Date.UTC(2026, 10, 21, 12);

function lagOf(transactions: number, waited: number | null, marks: readonly string[] = []) {
  const oldestAt = waited === null ? null : new Date(NOW - waited * 1000).toISOString();
  const checkpoints = new Map(marks.map((mark, index) => [unreadMarkKey(`c${index}`), mark]));
  return readLag({ backlog: async () => ({ transactions, oldestAt }), checkpoints: async () => checkpoints }, NOW);
}

const mark = (age: number, seconds: number, bytes: number) =>
  JSON.stringify({ at: NOW - age * 1000, behindSince: NOW - (age + seconds) * 1000, bytes });

it('reports summaries as behind when the oldest has waited for ten seconds', async () => {
  expect(await lagOf(50_000, 9)).toBeNull();
  expect(await lagOf(3, 10)).toEqual({ summarising: { transactions: 3, seconds: 10 }, reading: null });
});

it('judges by the number of transactions when the store cannot tell their age', async () => {
  expect(await lagOf(9999, null)).toBeNull();
  expect((await lagOf(10_000, null))?.summarising).toEqual({ transactions: 10_000, seconds: null });
});

it('adds the unread bytes of running collectors, and ignores those that have caught up or stopped', async () => {
  const ignored = ['', '{', mark(31, 500, 9000)];
  expect(await lagOf(0, null, ignored)).toBeNull();
  expect(await lagOf(0, null, [...ignored, mark(1, 20, 100), mark(2, 40, 11)])).toEqual({
    summarising: null,
    reading: { bytes: 111, seconds: 40 },
  });
});

it('shows the lag in seconds, but no counts or bytes, to users who see only a part of the network', async () => {
  expect(withoutAmounts((await lagOf(7, 60, [mark(1, 20, 100)]))!)).toEqual({
    summarising: { transactions: null, seconds: 60 },
    reading: { bytes: null, seconds: 20 },
  });
});
