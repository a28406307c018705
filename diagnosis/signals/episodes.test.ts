import { expect, test } from 'vitest';
import { episodesOf } from './episodes.ts';

test.for<[string, number[], number[]]>([
  ['errors in a row are not a retry', [1000, 11_000], [0]],
  ['a retry is due within twice its pause', [1000, 11_001], [0, 20_002]],
  ['the longest pause is 150 s', [0, 1000, 151_000, 161_000], [0, 300_000]],
  ['a longer pause is not a retry', [1000, 151_001], [0, 0]],
  ['a long row is not a retry', [1000, 20_000, 25_000, 30_001], [0, 0]],
])('%s', ([, all, overdue]) => {
  const episodes = episodesOf(
    all.map((at) => ({ at })),
    () => '',
    (_, at) => ({ at, holdsAt: 0 }),
  );
  expect(episodes.map(({ to }) => to)).toEqual(overdue);
});
