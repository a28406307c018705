import { expect, it } from 'vitest';
import { type HistoryMark, historyKey, joinHistory, type UnreadRange } from './history.ts';

const unread = (from: number, to: number, leftOut?: UnreadRange['leftOut']): UnreadRange => ({
  from,
  to,
  after: from - 1,
  before: to + 1,
  leftOut,
});
const marks = (...all: Partial<HistoryMark>[]) =>
  new Map(
    all.map((mark, index) => [
      historyKey('trade', `${index}`),
      JSON.stringify({ first: 0, last: 99, unread: [], filled: 0, at: 0, ...mark }),
    ]),
  );

it('counts a block as unread only if no source has read it, and as left out only if no source will read it', () => {
  const joined = joinHistory(
    marks({ unread: [unread(0, 79, 'since')] }, { first: 40, unread: [unread(40, 49), unread(50, 89)] }, { last: 9 }),
    0,
  );
  expect(joined).toMatchObject([
    {
      completeFrom: { block: 80, at: 80 },
      unread: [
        { from: 10, to: 39, leftOut: 'since' },
        { from: 40, to: 79 },
      ],
      progress: { pendingBlocks: 40 },
    },
  ]);
});

it('gives the time left only while a collector saves its progress', () => {
  const saved = marks({ unread: [unread(0, 29)], filled: 10, blocksPerSecond: 3 });
  expect(joinHistory(saved, 1000)[0]?.progress).toEqual({ pendingBlocks: 30, percent: 25, secondsLeft: 10 });
  expect(joinHistory(saved, 600_000)[0]?.progress?.secondsLeft).toBeNull();
});

const pendingAt = (now: number, leftOut: UnreadRange['leftOut']) =>
  joinHistory(marks({ unread: [unread(0, 29)] }, { unread: [unread(0, 49, leftOut)], at: 5 }), now)[0]?.progress
    ?.pendingBlocks;

it('stops waiting for a source that is gone if a later source skips its blocks because of `since`', () => {
  expect([pendingAt(10, 'since'), pendingAt(600_000, 'since'), pendingAt(600_000, 'unavailable')]).toEqual([
    30,
    undefined,
    30,
  ]);
});
