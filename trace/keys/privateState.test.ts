import { expect, it } from 'vitest';
import { collectionMembers } from './collectionMembers.ts';
import { privateState } from './privateState.ts';

const version = (action: 'write' | 'delete' | 'policy', block: number) => ({ txId: `tx${block}`, block, action });
const stateWithPolicyIn = (block: number) => privateState([version('policy', block), version('write', 10)], 3, 16);
const defined = (block: number, sequence: number, ...members: string[]) => ({
  block,
  at: '',
  value: { name: 'cc', sequence, expression: '', collections: [{ name: 'lots', members, required_peer_count: 0 }] },
});

it('counts the lifetime again from a new policy, unless the key had expired', () => {
  expect(stateWithPolicyIn(14)).toEqual({ state: 'written', txId: 'tx10', block: 10, expiryBlock: 18 });
  expect(stateWithPolicyIn(15)).toEqual({ state: 'expired', txId: 'tx10', block: 10, expiryBlock: 14 });
});

it('calls a key purged if it was deleted before or after the purge', () => {
  const purge = { ...version('delete', 12), isPurge: true } as const;
  const versions = [version('delete', 13), purge, version('delete', 11), version('write', 10)];
  expect(privateState(versions, 3, 99)).toEqual({ state: 'purged', txId: 'tx12', block: 12, expiryBlock: null });
});

it('gives the members that the definition before a block names, and none where a definition is missing', () => {
  const definitions = [defined(5, 1, 'A'), defined(10, 2, 'A', 'B'), defined(20, 4, 'C')];
  const membersIn = (block: number) =>
    collectionMembers(definitions.toSpliced(2), { namespace: 'cc', collection: 'lots' }, block);
  expect([5, 10, 11].map(membersIn)).toEqual([null, ['A'], ['A', 'B']]);
  expect(collectionMembers(definitions, { namespace: 'cc', collection: 'lots' }, 11)).toBeNull();
});
