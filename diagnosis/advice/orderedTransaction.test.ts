import { expect, test } from 'vitest';
import { stub } from '#test/kit/trace/exampleHarm.ts';
import { ordered } from '#test/kit/trace/orderedTransactions.ts';
import type { KeySet } from '#trace/keys/keySet.ts';
import { hasKeys, isPrivate, keyId, keyOf, mean, orderedTransaction } from './orderedTransaction.ts';
import { outdatedReads, staleReadsOf } from './staleReads.ts';

const BLOCK = { number: 5, index: 2 };

test.for([{ block: null }, { block: { index: null } }, { block: BLOCK, type: 'CONFIG' }])(
  'leaves out %j',
  (summary) => {
    expect(orderedTransaction(stub(summary), null)).toBeNull();
  },
);

test.for([
  ['write', null, true],
  ['delete', null, false],
  ['write', { block: 4, index: 9 }, true],
  ['delete', { block: 5, index: 1 }, true],
  ['write', { block: 5, index: 2 }, false],
  ['write', { block: 6, index: 0 }, false],
] as const)('a %s at 5:2 outdates the version %j: %s', ([action, version, expected]) => {
  const set = stub<KeySet>({ reads: [], ranges: [], writes: [{ namespace: 'n', key: 'k', action }] });
  const writers = new Map([['n/k', orderedTransaction(stub({ block: BLOCK }), set)!]]);
  expect(outdatedReads(stub({ keys: { reads: new Map([['n/k', version]]) } }), writers).has('n/k')).toBe(expected);
});

test('keeps private keys apart from public keys', () => {
  const ids = [keyId({ namespace: 'n', key: '$/k' }), keyId({ namespace: 'n', collection: 'c', key: '$/k' })];
  expect([ids.map(isPrivate), ids.map(keyOf)]).toEqual([
    [false, true],
    ['$/k', '$/k'],
  ]);
});

test('needs only one transaction with keys, and does not count other failures as conflicts', () => {
  const all = [ordered({ block: 1, index: 0, code: 'BAD_PAYLOAD' }), ordered({ block: 1, index: 1, truncated: true })];
  expect([hasKeys(all), staleReadsOf(all).size]).toEqual([true, 0]);
});

test('has no mean without values', () => {
  expect([[], [4], [1, 3]].map(mean)).toEqual([null, 4, 2]);
});
