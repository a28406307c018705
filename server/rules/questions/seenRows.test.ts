import { expect, it } from 'vitest';
import { HOUR_MS } from '#base/timeUnits.ts';
import { MAX_WATCHED_ROWS } from './readRows.ts';
import { NO_ROWS, type SeenRows, withAnswer, withReading } from './seenRows.ts';

const reading = (block: number, rows: readonly string[], doubtful: readonly string[] = []) => ({
  blocks: [{ channel: 'mychannel', block }],
  rows: new Map(rows.map((row) => [row, { cells: [row] }])),
  isInDoubt: (row: string) => doubtful.includes(row),
});

it('marks only the rows of the first answer as earlier, even if that answer is empty', () => {
  expect(withReading(null, reading(1, ['a']), 5).sightings).toMatchObject([{ isFirst: true, rows: ['a'] }]);
  for (const before of [withReading(null, reading(1, []), 5), NO_ROWS]) {
    expect(withReading(before, reading(2, ['a']), 6).sightings).toMatchObject([{ at: 6, isFirst: false, rows: ['a'] }]);
  }
});

it('takes the rows of 0.5.0 for those of the present question, and ignores a late answer to an earlier question', () => {
  const [earlier, edited] = [
    { hash: 'a', since: 1 },
    { hash: 'b', since: 3 },
  ];
  const upgraded = withAnswer(withReading(null, reading(1, []), 1), reading(2, ['a']), 2, earlier, false);
  const seen = withAnswer(upgraded, reading(3, ['a', 'b']), 3, edited, false);
  expect(seen.sightings).toMatchObject([
    { isFirst: false, rows: ['a'] },
    { isFirst: true, rows: ['b'] },
  ]);
  expect(withAnswer(seen, reading(4, ['a']), 4, earlier, false)).toBe(seen);
});

it('takes a row that returns for new, unless it was only in doubt', () => {
  const first = withReading(null, reading(1, ['a', 'b']), 1);
  const without = withReading(first, reading(2, [], ['b']), 2);
  expect(withReading(without, reading(3, ['a', 'b']), 3).sightings).toMatchObject([
    { at: 1, departures: 0, rows: ['b'], left: ['a'] },
    { at: 3, departures: 1, rows: ['a'], left: [] },
  ]);
});

it('changes nothing for the same rows, or for the answer of a server that is behind', () => {
  const seen = withReading(null, reading(5, ['a']), 1);
  expect(withReading(seen, reading(6, ['a']), 2)).toBe(seen);
  expect(withReading(seen, reading(4, ['b']), 2)).toBe(seen);
  expect(withReading(seen, reading(4, ['b']), 2 + HOUR_MS).sightings.at(-1)?.rows).toEqual(['b']);
});

it('forgets the oldest rows that have left, and never one that is present', () => {
  let seen: SeenRows | null = null;
  for (let block = 0; block < 5; block++) {
    const passing = Array.from({ length: MAX_WATCHED_ROWS / 2 }, (_, n) => `${block} ${n}`);
    seen = withReading(seen, reading(block, ['lasting', ...passing]), block);
  }
  const half = MAX_WATCHED_ROWS / 2;
  expect(seen?.sightings.map(({ at, rows, left }) => [at, rows.length, left.length])).toEqual([
    [0, 1, 0],
    [2, 0, half],
    [3, 0, half],
    [4, half, 0],
  ]);
});
