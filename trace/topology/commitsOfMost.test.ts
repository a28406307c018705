import { expect, test } from 'vitest';
import { commitsOfMost } from './commitsOfMost.ts';

test('counts a repeated commit only if more than half of the peers have it', () => {
  expect([[], [2], [2, 1], [1, 3, 2], [2, 1, 2, 1]].map((peers) => commitsOfMost(peers))).toEqual([0, 2, 1, 2, 1]);
});
