import { expect, test } from 'vitest';
import { inBatches } from './inBatches.ts';

test('yields every item once, and lets waiting callbacks run between the batches', async () => {
  const seen: unknown[] = [];
  for await (const batch of inBatches([1, 2, 3, 4, 5], 2)) {
    seen.push(batch);
    setImmediate(() => seen.push('other'));
  }
  expect(seen).toEqual([[1, 2], 'other', [3, 4], 'other', [5], 'other']);
});
