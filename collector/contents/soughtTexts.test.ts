import { array, assert, constantFrom, property, string } from 'fast-check';
import { expect, test } from 'vitest';
import { SoughtTexts } from './soughtTexts.ts';

const text = (minLength: number, maxLength: number) =>
  string({ unit: constantFrom('a', 'b', '张'), minLength, maxLength });

test('finds the same texts as a search for each one', () => {
  assert(
    property(array(text(1, 5)), text(0, 10), (sought, within) => {
      expect(new SoughtTexts(sought).isAnyIn(within)).toBe(sought.some((one) => within.includes(one)));
    }),
  );
});

test('finds a text that is longer than the part that it compares', () => {
  const long = 'ab'.repeat(500);
  expect(new SoughtTexts([long]).isAnyIn(`sold to ${long}.`)).toBe(true);
});
