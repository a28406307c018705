import { expect, test } from 'vitest';
import { NumberRanges } from './numberRanges.ts';

test('merges adjacent numbers in any order, and counts a repeated number once', () => {
  const numbers = new NumberRanges();
  for (const number of [5, 6, 9, 3, 4, 4, 2, 0, 9, 6]) {
    numbers.add(number);
  }
  expect(numbers.ranges.map((range) => range.join('-'))).toEqual(['0-0', '2-6', '9-9']);
  expect(numbers.size).toBe(7);
});
