import { expect, it } from 'vitest';
import { testBlock } from '#test/kit/blocks/unsignedBlock.ts';
import type { CommittedBlock } from './blockStages.ts';
import { commitRecord } from './commitRecord.ts';
import { Code } from '#fabric/validation/validationResult.ts';

const bytes = (length: number, value: number): Uint8Array => new Uint8Array(length).fill(value);
const block: CommittedBlock = {
  channelId: 'mychannel',
  number: 7,
  hash: bytes(32, 1),
  previousHash: bytes(32, 2),
  dataHash: bytes(32, 3),
  commitHash: bytes(32, 4),
  transactions: [
    { id: 'aa', type: 'ENDORSER_TRANSACTION', code: Code.VALID, codeName: 'VALID', reason: null },
    { id: 'bb', type: 'ENDORSER_TRANSACTION', code: Code.BAD_RWSET, codeName: 'BAD_RWSET', reason: 'broken' },
  ],
  isConfig: false,
  olderVerdicts: [],
  durations: { signatures: 30, mvcc: 12 },
  view: testBlock(7, []),
  sender: null,
};
const self = { id: 'Org1MSP/peer0', kind: 'peer' } as const;
const hex = (value: number): string => `0${value}`.repeat(32);

it('records everything that the pipeline determined about a block', () => {
  const sender = { id: 'OrdererMSP/orderer0', kind: 'orderer' } as const;
  expect(commitRecord(block, { at: '2026-11-21T01:24:48.000001Z', self, sender })).toEqual({
    '@timestamp': '2026-11-21T01:24:48.000001Z',
    ftl: {
      version: expect.any(Number) as number,
      point: 'gossip.commit',
      channel: 'mychannel',
      block: { number: 7, hash: hex(1), previous_hash: hex(2), data_hash: hex(3) },
      tx_count: 2,
      txs: [
        { id: 'aa', type: 'ENDORSER_TRANSACTION', code: 'VALID' },
        { id: 'bb', type: 'ENDORSER_TRANSACTION', code: 'BAD_RWSET', reason: 'broken' },
      ],
      duration_us: 42,
      durations_us: { signatures: 30, mvcc: 12 },
      commit_hash: hex(4),
      receiver: self,
      sender,
      source: 'record',
    },
  });
});

it('counts the duration of concurrent checks only once', () => {
  const durations = { verify: 20, signatures: 30, mvcc: 12 };
  expect(commitRecord({ ...block, durations }, { at: '', self }).ftl.duration_us).toBe(42);
});

it('omits fields that have no value', () => {
  const { ftl } = commitRecord({ ...block, dataHash: bytes(0, 0), commitHash: null }, { at: '', self });
  expect(ftl.block).toEqual({ number: 7, hash: hex(1), previous_hash: hex(2) });
  expect(Object.keys(ftl)).not.toContain('commit_hash');
  expect(Object.keys(ftl)).not.toContain('sender');
});
