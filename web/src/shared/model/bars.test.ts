import { expect, test } from 'vitest';
import { barsOf } from './bars.ts';

test('draws negative and positive bars from a common zero, and no bar for zero', () => {
  expect(barsOf([30, -10])).toEqual([
    { start: 25, length: 75 },
    { start: 0, length: 25 },
  ]);
  expect(barsOf([0])).toEqual([{ start: 0, length: 0 }]);
});
