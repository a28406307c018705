import { expect, test } from 'vitest';
import { SizedBatches } from './sizedBatches.ts';

test.each([
  [0, [64, 100, 36]],
  [512 * 1024, [64, 32, 32, 32, 32, 8]],
])('yields every item once, in batches whose length fits items of %d bytes', (bytes, lengths) => {
  const items = Array.from({ length: 200 }, (_, n) => n);
  const batches = new SizedBatches(items, 100);
  const found = Array.from(batches, (some) => {
    batches.weigh(some.length * bytes);
    return some;
  });
  expect(found.map(({ length }) => length)).toEqual(lengths);
  expect(found.flat()).toEqual(items);
});
