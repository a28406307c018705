import { expect, test } from 'vitest';
import { outcomeCounts } from './outcomeCounts.ts';

test('counts transactions by state and invalid ones by code, and does not mark queries as failures', () => {
  const counts = outcomeCounts({
    states: { valid: 40, invalid: 3, query: 12, unknown: 1 },
    outcomes: { VALID: 40, MVCC_READ_CONFLICT: 2, DUPLICATE_TXID: 1, NONE: 13 },
  });
  expect(counts.map(({ count, look, token }) => [count, look.label, look.tone, token.join(':')])).toEqual([
    [40, 'valid', 'good', 'state:valid'],
    [12, 'query', 'calm', 'state:query'],
    [2, 'invalid (MVCC_READ_CONFLICT)', 'bad', 'code:MVCC_READ_CONFLICT'],
    [1, 'unknown', 'unknown', 'state:unknown'],
    [1, 'invalid (DUPLICATE_TXID)', 'bad', 'code:DUPLICATE_TXID'],
  ]);
});
