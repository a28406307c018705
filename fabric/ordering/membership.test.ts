import { describe, expect, it } from 'vitest';
import { BlockView } from '#fabric/protos/blockView.ts';
import { VERSIONS, vendoredBlocks } from '#test/kit/blocks/recordedBlocks.ts';
import { bundleOf, OrdererNetwork } from '#test/kit/orderer/ordererNetwork.ts';
import { consenterMetadataOf } from '#node/orderer/blockWriter.ts';
import { validateConsenters } from './consenterChecks.ts';
import {
  changeMembership,
  consentersOf,
  encodeBlockMetadata,
  type ListedConsenter,
  losesQuorum,
  type Membership,
  pendingConfChange,
  readBlockMetadata,
} from './membership.ts';

const NONE = new Uint8Array(0);

/** One consenter for each letter. */
const listed = (names: string): ListedConsenter[] =>
  names.split('').map((name) => ({ endpoint: name, serverCertificate: NONE, clientCertificate: Buffer.from(name) }));
const founded = (names: string): Membership => readBlockMetadata(NONE, listed(names)).membership;
const idsOf = ({ members }: Membership): number[] => members.map(({ id }) => id);

describe('the IDs of consenters', () => {
  it.each([
    ['abc', [1, 2, 3], 4, null],
    ['cab', [3, 1, 2], 4, null],
    ['adbc', [1, 4, 2, 3], 5, { type: 'add', nodeId: 4 }],
    ['ca', [3, 1], 4, { type: 'remove', nodeId: 2 }],
    ['dac', [2, 1, 3], 4, { type: 'renew', nodeId: 2 }],
  ])(
    'tracks consenter IDs by client certificate when the consenters change from abc to %s',
    (names, ids, nextId, expected) => {
      const { next, step } = changeMembership(founded('abc'), listed(names));
      expect([idsOf(next), next.nextId, step]).toEqual([ids, nextId, expected]);
    },
  );

  it('does not reuse the ID of a consenter that is removed and added again', () => {
    const { next } = changeMembership(founded('abc'), listed('ab'));
    const { membership } = readBlockMetadata(encodeBlockMetadata(next, 9), listed('ab'));
    expect(idsOf(changeMembership(membership, listed('abc')).next)).toEqual([1, 2, 4]);
  });

  it.each([
    ['abcde', 'add 2 node(s), remove 0 node(s)'],
    ['a', 'add 0 node(s), remove 2 node(s)'],
    ['ade', 'add 2 node(s), remove 2 node(s)'],
  ])('refuses to change the consenters from abc to %s in one update', (names, changes) => {
    expect(() => changeMembership(founded('abc'), listed(names))).toThrow(`requested changes: ${changes}`);
  });

  it('requires as many IDs as there are consenters', () => {
    expect(() => readBlockMetadata(encodeBlockMetadata(founded('ab'), 9), listed('abc'))).toThrow(
      'the last block has 2 consenter IDs, but the configuration has 3 consenters',
    );
  });

  it.each(VERSIONS)('writes consenter IDs as in the blocks of a Go orderer (%s)', (version) => {
    const [genesis, first] = vendoredBlocks(version).blocks.map(({ bytes }) => BlockView.fromBytes(bytes));
    const consenters = consentersOf(bundleOf(genesis as BlockView)) as ListedConsenter[];
    const written = consenterMetadataOf(first as BlockView);
    const { raftIndex } = readBlockMetadata(written, consenters);
    const encoded = encodeBlockMetadata(readBlockMetadata(NONE, consenters).membership, raftIndex);
    expect(Buffer.from(encoded)).toEqual(Buffer.from(written));
  });
});

it.each([
  ['a', 'ab', [], false],
  ['ab', 'ac', [1], false],
  ['ab', 'abc', [1, 2], false],
  ['abc', 'abcd', [1, 2], true],
  ['abc', 'abcd', [1, 2, 3], false],
  ['abc', 'ab', [1, 2], false],
  ['abc', 'ab', [1, 3], true],
  ['abc', 'abd', [1, 3], true],
  ['abc', 'abd', [1, 2], false],
  ['abc', 'cba', [], false],
])('an update from %s to %s with the active consenters %j loses the quorum: %s', (from, to, active, loses) => {
  expect(losesQuorum(changeMembership(founded(from), listed(to)), active)).toBe(loses);
});

it("derives the pending Raft voter change from the ledger's consenters and Raft's voters", () => {
  expect(pendingConfChange(founded('abc'), [1, 2, 3])).toBeNull();
  expect(pendingConfChange(founded('abc'), [1, 2])).toEqual({ type: 'add', nodeId: 3 });
  expect(pendingConfChange(founded('ab'), [1, 2, 3])).toEqual({ type: 'remove', nodeId: 3 });
});

it('refuses to add a consenter with an expired certificate, but tolerates one that is listed already', () => {
  const network = new OrdererNetwork();
  const expired = network.tlsHolder('old', { notBefore: new Date('2001-01-01'), notAfter: new Date('2002-01-01') });
  const both = bundleOf(network.genesis({}, [network.server, expired]));
  const validateAfter = (bundle: typeof both) => () => {
    const { membership } = readBlockMetadata(NONE, consentersOf(bundle) as ListedConsenter[]);
    validateConsenters(both, { membership, activeNodes: [1, 2], cluster: { missingSetting: null } });
  };
  expect(validateAfter(bundleOf(network.genesis()))).toThrow('certificate has expired or is not yet valid');
  expect(validateAfter(both)).not.toThrow();
});
