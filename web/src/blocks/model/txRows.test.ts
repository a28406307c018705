import { expect, test } from 'vitest';
import type { TraceSummary } from '../../shared/api/types.ts';
import { outcomeCounts, txRows } from './txRows.ts';

const txs = [
  { id: 'a', type: 'ENDORSER_TRANSACTION', code: 'VALID' },
  { id: '', type: 'CONFIG', code: null },
  { id: 'c', type: 'ENDORSER_TRANSACTION', code: 'MVCC_READ_CONFLICT' },
];

const summary = (txId: string, index: number | null) =>
  ({ txId, type: null, code: 'VALID', state: 'valid', block: { number: 7, hash: null, index } }) as TraceSummary;

test('keeps transactions in their positions, and identifies a transaction without an ID by its position', () => {
  const rows = txRows({ number: 7, txs }, []);
  expect(rows.map(({ position, id, outcome }) => [position, id, outcome.state])).toEqual([
    [1, 'a', 'valid'],
    [2, 'block:7:1', 'unknown'],
    [3, 'c', 'invalid'],
  ]);
});

test("falls back to the transactions' own records if no record lists the block's transactions", () => {
  const rows = txRows({ number: 7, txs: [] }, [summary('c', null), summary('b', 1), summary('a', 4)]);
  expect(rows.map(({ position, id }) => [position, id])).toEqual([
    [2, 'b'],
    [5, 'a'],
    [null, 'c'],
  ]);
});

test('transactions are counted by outcome, also if only their number is known', () => {
  expect(outcomeCounts({ txs, txCount: 3 })).toEqual({ valid: 1, invalid: 1, unknown: 1 });
  expect(outcomeCounts({ txs: [], txCount: 4 })).toEqual({ valid: 0, invalid: 0, unknown: 4 });
  expect(outcomeCounts({ txs: [], txCount: null })).toEqual({ valid: 0, invalid: 0, unknown: 0 });
});
