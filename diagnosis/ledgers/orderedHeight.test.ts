import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { orderedHeight } from './orderedHeight.ts';

test.for<[object, number, number]>([
  [{}, 100, 68],
  [{}, 3, 0],
  [{ collected: true }, 3, 3],
  [{ commits: [1], deliveries: [1] }, 3, 3],
  [{ ordering: [] }, 3, 3],
  [{ ordering: [{ stage: 'created' }, { stage: 'written' }] }, 3, 3],
])('created blocks with %j turn a height of %s into %s', async ([fields, height, expected]) => {
  const block = (_: string, number: number) =>
    number < height ? { commits: [], deliveries: [], ordering: [{ stage: 'created' }], ...fields } : null;
  expect(await orderedHeight(stub({ block }), 'c', height)).toBe(expected);
});
