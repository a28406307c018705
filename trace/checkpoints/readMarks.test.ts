import { expect, test } from 'vitest';
import { joinReadMarks, writeReadMark } from './readMarks.ts';

const HOUR = 3_600_000_000;
const mark = (until: number, hasLiveBlocks = false) => writeReadMark({ until, hasLiveBlocks });

test("merges read marks into the slowest collector's mark, and ignores a stale mark", () => {
  expect(joinReadMarks([])).toBeNull();
  expect(joinReadMarks([mark(5 * HOUR), mark(5 * HOUR - 10, true)])).toEqual({
    until: 5 * HOUR - 10,
    hasLiveBlocks: true,
  });
  expect(joinReadMarks([mark(5 * HOUR), mark(HOUR, true)])).toEqual({ until: 5 * HOUR, hasLiveBlocks: false });
});

test('keeps the lease of a starting collector, even if it has no position yet', () => {
  const starting = writeReadMark({ until: 0, hasLiveBlocks: false, backlogUntil: 6 * HOUR });
  expect(joinReadMarks([mark(5 * HOUR), starting])).toEqual({
    until: 5 * HOUR,
    hasLiveBlocks: false,
    backlogUntil: 6 * HOUR,
  });
});

test('ignores malformed read marks', () => {
  expect(joinReadMarks(['', '{', '{"until":"x"}'])).toBeNull();
  expect(joinReadMarks(['nonsense', mark(7)])?.until).toBe(7);
});
