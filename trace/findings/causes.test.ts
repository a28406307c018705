import { describe, expect, test } from 'vitest';
import { assemble } from '#test/kit/trace/assemble.ts';
import type { AssembleContext } from '../assemble/context.ts';
import {
  BLOCK,
  blockRecords,
  CHANNEL,
  type ExampleNode,
  type Fields,
  infoRecords,
  networkFacts,
  P01,
  P02,
  P12,
  stored,
  T0,
  TX_ID,
} from '#test/kit/trace/exampleNetwork.ts';
import { buildNetwork } from '../topology/buildNetwork.ts';
import type { StoredRecord } from '../record/record.ts';
import type { FindingCode } from './codes.ts';

const tx = { channel: CHANNEL, tx_id: TX_ID } as const;
const self = (one: ExampleNode) => ({ kind: one.kind, name: one.name });
const of = (us: number, one: ExampleNode, fields: Fields) => stored(T0 + us, one, { source: 'log', ...fields });
const healthy = [...blockRecords(), ...infoRecords()];

function message(
  code: FindingCode,
  records: readonly StoredRecord[],
  facts: readonly StoredRecord[] = [],
  context: Partial<AssembleContext> = {},
): string {
  const network = buildNetwork([...networkFacts(), ...facts]);
  const { findings } = assemble(records, { channel: CHANNEL, txId: TX_ID, network, ...context });
  expect(findings.map((finding) => finding.code)).toContain(code);
  return findings.find((finding) => finding.code === code)!.message;
}

const conflict = { namespace: 'basic', key: 'asset1', read: '2:0', committed: '3:1' } as const;
const validation = (more: Partial<Fields>) => [
  ...blockRecords({ code: 'MVCC_READ_CONFLICT' }),
  of(640_000, P01, {
    point: 'validate.tx',
    ...tx,
    block: { number: BLOCK },
    tx_index: 0,
    code: 'MVCC_READ_CONFLICT',
    receiver: self(P01),
    ...more,
  }),
];

describe('the winning transaction in an mvcc_conflict finding', () => {
  test('names the winner by its ID when a block contains it', () => {
    const writers = [{ namespace: 'basic', key: 'asset1', txId: 'f00d', block: 3, index: 1 }];
    expect(message('mvcc_conflict', validation({ conflict }), [], { writers })).toContain(
      'Transaction f00d wrote asset1 in block 3.',
    );
  });

  test('names the winner by its position when only the peer reports the conflict', () => {
    expect(message('mvcc_conflict', validation({ conflict }))).toContain(
      'The transaction at position 1 in block 3 wrote asset1',
    );
    const { committed: _committed, ...same } = conflict;
    expect(message('mvcc_conflict', validation({ conflict: { ...same, same_block: true } }))).toContain(
      'An earlier transaction in block 4 wrote asset1',
    );
  });
});

test('endorsements_differ names the key and both values', () => {
  const difference = {
    type: 'write value mismatch',
    namespace: 'prices',
    key: 'quote-81',
    initial: '17',
    invoked: '18',
  };
  const mismatch = of(20_000, P01, {
    point: 'endorse.mismatch',
    ...tx,
    sender: self(P01),
    endorsers: [
      { kind: 'peer', address: P01.address },
      { kind: 'peer', address: P02.address },
    ],
    difference,
  });
  expect(message('endorsements_differ', [mismatch])).toBe(
    'Endorsers returned different results: peer0.org1.example.com wrote “17” and peer0.org2.example.com wrote “18” for key quote-81 in prices.',
  );
});

test('private_data_missing names the peer and the collection', () => {
  const missing = of(600_000, P02, {
    point: 'private_data.missing',
    ...tx,
    block: { number: BLOCK },
    collections: [{ namespace: 'prices', collection: 'sealedBids' }],
    receiver: self(P02),
  });
  expect(message('private_data_missing', [...healthy, missing])).toBe(
    'peer0.org2.example.com committed the block without the private data of prices/sealedBids.',
  );
});

test('late_commit names a late peer, also after a restart, but not a peer that joined later', () => {
  const late = healthy.map(({ id, record }) =>
    record.ftl.point === 'gossip.commit' && record['service.node.name'] === P12.name
      ? { id, record: { ...record, '@timestamp': '2026-11-21T00:22:43.500000Z' } }
      : { id, record },
  );
  expect(message('late_commit', late)).toContain('peer1.org2.example.com committed block 4 2 min after the first peer');
  const start = stored(T0 + 60_000_000, P12, { point: 'node.start', source: 'log', sender: self(P12) });
  const traceWith = (facts: readonly StoredRecord[]) =>
    assemble(late, { channel: CHANNEL, txId: TX_ID, network: buildNetwork([...facts, start]) });
  expect(traceWith(networkFacts()).findings.map(({ code }) => code)).toEqual(['late_commit']);
  const trace = traceWith(networkFacts().filter(({ record }) => record['service.node.name'] !== P12.name));
  expect(trace.findings).toEqual([]);
  expect(trace.commits.at(-1)).toMatchObject({ peer: P12.id, catchUp: true });
  expect(trace.durationUs).toBeLessThan(1_000_000);
});
