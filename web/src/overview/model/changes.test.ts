import { expect, test } from 'vitest';
import { leaderChanges, marksOf } from './changes.ts';

const at = (seconds: number) => new Date(seconds * 1000).toISOString();
const term = (channel: string, node: string, seconds: number) =>
  ({ kind: 'consensus', channel, node, from: at(seconds) }) as const;

test('the first leader of a channel and a re-elected one are not changes', () => {
  const terms = [term('a', 'o1', 0), term('b', 'o2', 1), term('a', 'o1', 2), term('a', 'o3', 3)];
  expect(leaderChanges(terms)).toEqual([term('a', 'o3', 3)]);
});

test('merges overlapping changes into one mark, and omits changes outside the time range', () => {
  const changes = [50, 10, 11, 100, -1].map((seconds) => ({ at: at(seconds), words: String(seconds), path: '/' }));
  const marks = marksOf(changes, { from: 0, to: 100_000 }, 3);
  expect(marks.map((mark) => [mark.place, mark.changes.map(({ words }) => words)])).toEqual([
    [10, ['10', '11']],
    [50, ['50']],
  ]);
});
