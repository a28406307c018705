import { expect, test } from 'vitest';
import { between, endOfAll, firstAfter, groupsOf, isWithin, lastUntil, overlaps, runsOf } from './time.ts';

const period = (from: number, to: number | null) => ({ from, to });

test('includes both ends and both margins of a period', () => {
  expect([8, 9, 22, 23].map((at) => isWithin(at, period(10, 20), 1, 2))).toEqual([false, true, true, false]);
  expect([9, 21].map((at) => isWithin(at, period(10, 20)))).toEqual([false, false]);
  expect([4, 5, 20, 21].map((at) => overlaps(period(at, at + 5), period(10, 20)))).toEqual([false, true, true, false]);
});

test('ends several periods with the last one, unless one is open', () => {
  expect([3, 9, null].map((to) => endOfAll([period(0, 5), period(0, to)]))).toEqual([5, 9, null]);
});

test('excludes the start of a range and includes its end', () => {
  const items = [1, 2, 3, 4].map((at) => ({ at }));
  expect([lastUntil(items, 2), firstAfter(items, 2)]).toEqual(items.slice(1, 3));
  expect(between(items, 1, 3)).toEqual(items.slice(1, 3));
});

test('builds runs from neighbours, and groups from any earlier item', () => {
  expect(runsOf([1, 2, 4], (a, b) => b - a > 1)).toEqual([[1, 2], [4]]);
  expect(groupsOf([1, 2, 3, 5], (a, b) => b - a === 2)).toEqual([[1, 3, 5], [2]]);
});
