import { expect, test } from 'vitest';
import { median, quantile, quantilesInPlace, weightedMedian } from './quantile.ts';

test('returns null or an empty list when there are no values', () => {
  expect([median([]), quantile([], 0.9), weightedMedian([])]).toEqual([null, null, null]);
  expect(quantilesInPlace(new Float64Array(0), [0.5])).toEqual([]);
});

test('takes the lower of two middle values unless the method is higher', () => {
  const values = [40, 10, 30, 20];
  expect([median(values), median(values, 'lower'), median(values, 'higher')]).toEqual([20, 20, 30]);
  expect(median([3, 1, 2], 'higher')).toBe(2);
  expect(values).toEqual([40, 10, 30, 20]);
});

test('picks the lower or higher value according to the method when a quantile falls between two values', () => {
  const values = [6, 5, 4, 3, 2, 1];
  expect([quantile(values, 0.75), quantile(values, 0.75, 'lower'), quantile(values, 0.25, 'higher')]).toEqual([
    5, 4, 3,
  ]);
  expect([quantile(values, 0), quantile(values, 1)]).toEqual([1, 6]);
});

test('gives the same weighted median as repeating each value', () => {
  for (const counts of [
    [1, 1],
    [1, 2],
    [2, 1, 1],
    [1, 1, 5],
    [4, 1, 2],
  ]) {
    const values = counts.map((count, n) => ({ value: 10 - n, count }));
    const repeated = values.flatMap(({ value, count }) => Array.from({ length: count }, () => value));
    expect(weightedMedian(values)).toBe(median(repeated));
  }
});
