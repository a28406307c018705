import * as fc from 'fast-check';
import { formatTime } from '#base/timestamps.ts';
import { POINT_NAMES } from '#trace/record/points.ts';
import { type StoredRecord, TraceRecord } from '#trace/record/record.ts';
import { hex } from './exampleNetwork.ts';

/** Generates records that fit the schema but make no sense. There are few names, so that records often refer to the same things. */
const one = <const T>(...values: readonly T[]) => fc.option(fc.constantFrom(...values), { nil: undefined });
export const identity = fc.record(
  {
    id: one('A/a', 'B/b', 'a', '', 'constructor'),
    kind: one('client', 'peer', 'orderer', 'chaincode'),
    msp: one('A', 'B', ''),
    name: one('a', 'b', 'constructor', ''),
    address: one('localhost:1', '127.0.0.1:1', 'a:2', '0.0.0.0:3', ':', 'x'),
    pki_id: one('aa', 'bb'),
    fingerprint: one('cc', 'dd'),
  },
  { requiredKeys: [] },
);
const maybe = <T>(arbitrary: fc.Arbitrary<T>) => fc.option(arbitrary, { nil: undefined });
const tx = fc.record(
  { id: fc.constantFrom('tx-one', 'tx-two', ''), code: one('VALID', 'DUPLICATE_TXID', 'X') },
  { requiredKeys: ['id'] },
);
const ftl = fc.record({
  point: fc.constantFrom(...POINT_NAMES),
  channel: fc.constantFrom('c', 'c', 'c', undefined, 'd'),
  tx_id: fc.constantFrom('tx-one', 'tx-one', 'tx-two', 'block:1:0', undefined, undefined, undefined),
  tx_id_prefix: fc.constantFrom(undefined, undefined, 'tx-o', 'tx-t', 'tx-one'),
  sender: maybe(identity),
  receiver: maybe(identity),
  creator: maybe(identity),
  endorsers: maybe(fc.array(identity, { maxLength: 3 })),
  block: maybe(
    fc.record(
      { number: fc.nat({ max: 2 }), last: one(0, 5), hash: one(hex('x'), hex('y')) },
      { requiredKeys: ['number'] },
    ),
  ),
  tx_index: one(0, 1),
  txs: maybe(fc.array(tx, { maxLength: 3 })),
  status: one(200, 500, 0),
  code: one('VALID', 'DUPLICATE_TXID', 'ENDORSEMENT_POLICY_FAILURE'),
  error: one('', 'no'),
  stage: one('created', 'written', 'requested', 'received', 'response', 'failed', 'elected', 'resigned', 'static'),
  duration_us: one(0, 1.5, 1e12),
  commit_hash: one('', 'h'),
  chaincode: one('cc', 'toString'),
  source: one('record', 'log', 'block'),
  consensus: maybe(fc.record({ node: one(0, 1, 2), leader: one(0, 1, 2) })),
  client_time: one('1970-01-01T00:00:00Z'),
});
export const record = fc
  .record({ us: fc.nat({ max: 20_000_000 }), node: one('a', 'b', ''), type: one('fabric-peer', 'fabric-orderer'), ftl })
  .map(({ us, node, type, ftl: fields }): StoredRecord => {
    const made = {
      '@timestamp': formatTime(us),
      'service.node.name': node,
      'service.type': type,
      ftl: { version: 1, ...fields },
    };
    const parsed = TraceRecord.parse(JSON.parse(JSON.stringify(made)));
    return { id: hex(JSON.stringify(parsed)).slice(0, 16), record: parsed };
  });
