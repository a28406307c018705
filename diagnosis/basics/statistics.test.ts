import { expect, test } from 'vitest';
import { commonValues, median, shareOf, sum, tally } from './statistics.ts';

test('gives zero for no values, and the lower of two middle values', () => {
  expect([median([]), sum([]), shareOf([], Boolean)]).toEqual([0, 0, 0]);
  expect([median([4, 1, 3, 2]), sum([1, 2]), shareOf([0, 1], Boolean)]).toEqual([2, 3, 0.5]);
});

test('counts only known values', () => {
  expect([...tally(['a', null, undefined, 'a'])]).toEqual([['a', 2]]);
});

test('finds the values of four items in five, counts each once for an item, and puts the most frequent first', () => {
  expect(commonValues(['abcc', 'abc', 'abc', 'ab', 'b'], (word) => word.split(''))).toEqual(['b', 'a']);
});
