import * as fc from 'fast-check';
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

const numbersOf = (some: readonly (readonly [number, number])[]) =>
  new Set(some.flatMap(([from, to]) => Array.from({ length: to - from + 1 }, (_, at) => from + at)));

test('subtracts and intersects like a set', () => {
  const ranges = fc.array(fc.tuple(fc.nat(30), fc.nat(30)), { maxLength: 6 });
  fc.assert(
    fc.property(ranges, ranges, (one, other) => {
      const own = new NumberRanges(one);
      expect(numbersOf(own.without(other).ranges)).toEqual(numbersOf(one).difference(numbersOf(other)));
      expect(numbersOf(own.within(other).ranges)).toEqual(numbersOf(one).intersection(numbersOf(other)));
      expect(own.size).toBe(numbersOf(one).size);
    }),
  );
});
