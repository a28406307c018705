import { expect, test } from 'vitest';
import { knownPart } from './range.ts';

test('does not draw the time before the first data, or the future', () => {
  const minute = 60_000;
  const window = { from: 0, to: 10 * minute };
  expect(knownPart(window, null, 60 * minute)).toEqual(window);
  expect(knownPart(window, 4 * minute, 8 * minute)).toEqual({ from: 4 * minute, to: 8 * minute });
  expect(knownPart(window, 8 * minute, 8 * minute)).toEqual({ from: 6 * minute, to: 8 * minute });
  expect(knownPart(window, 5 * minute, 0)).toEqual({ from: 0, to: 2 * minute });
});
