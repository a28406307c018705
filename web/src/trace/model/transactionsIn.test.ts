import { expect, test } from 'vitest';
import { transactionsIn } from './transactionsIn.ts';

test('finds whole transaction IDs in a text, but not longer or shorter hex strings', () => {
  const txId = '0123456789abcdef'.repeat(4);
  expect(transactionsIn(`Transaction ${txId} wrote it.`)).toEqual(['Transaction ', { at: 12, txId }, ' wrote it.']);
  expect(transactionsIn(`${txId}0 ${txId.slice(1)}`)).toEqual([`${txId}0 ${txId.slice(1)}`]);
  expect(transactionsIn('')).toEqual([]);
});
