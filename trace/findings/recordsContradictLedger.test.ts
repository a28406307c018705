import { describe, expect, it } from 'vitest';
import { chineseMessage } from '#test/kit/trace/chineseMessage.ts';
import {
  BLOCK,
  blockRecords,
  CHANNEL,
  type ExampleNode,
  hex,
  networkFacts,
  O1,
  O2,
  O3,
  P01,
  stored,
  T0,
  TX_ID,
} from '#test/kit/trace/exampleNetwork.ts';
import { assemble } from '#test/kit/trace/assemble.ts';
import { buildNetwork } from '../topology/buildNetwork.ts';
import type { StoredRecord } from '../record/record.ts';
import type { Finding } from '../trace.ts';

const network = buildNetwork(networkFacts());
const self = ({ kind, name }: ExampleNode) => ({ kind, name });
const block = { number: BLOCK, hash: hex(`block ${BLOCK}`) };

function found(...records: StoredRecord[]): Finding | undefined {
  const { findings } = assemble([...blockRecords(), ...records], { channel: CHANNEL, txId: TX_ID, network });
  return findings.find(({ code }) => code === 'records_contradict_ledger');
}

const listed = (ids: readonly string[], hash = block.hash) =>
  stored(T0, O2, {
    point: 'order.block',
    channel: CHANNEL,
    stage: 'created',
    block: { number: BLOCK, hash },
    txs: ids.map((id) => ({ id })),
    sender: self(O2),
  });

const answer = (orderer: ExampleNode, status: number) =>
  stored(T0 + status, orderer, {
    point: 'broadcast.response',
    channel: CHANNEL,
    tx_id: TX_ID,
    status,
    receiver: self(orderer),
  });

describe("an orderer's list of the block's transactions", () => {
  it("reports both records when the orderer's list lacks a transaction that the block contains", () => {
    const denial = listed([hex('another transaction')]);
    const finding = found(denial) as Finding;
    expect(finding).toMatchObject({ severity: 'critical', identities: [O2.id] });
    expect(finding.message).toBe(
      `According to the records of ${O2.name}, block ${BLOCK} does not contain the transaction. The collected block with the same hash contains it.`,
    );
    expect(finding.records).toContain(denial.id);
    expect(finding.records).toHaveLength(2);
    expect(chineseMessage(finding)).toContain(O2.name);
  });

  it('reports nothing when the list contains the transaction or belongs to another block', () => {
    expect(found(listed([hex('another transaction'), TX_ID]))).toBeUndefined();
    expect(found(listed([hex('another transaction')], hex('a block that was never written')))).toBeUndefined();
  });
});

describe('orderers that rejected a transaction in a block', () => {
  it('reports a contradiction when every orderer rejected a transaction that is in a block', () => {
    const finding = found(answer(O1, 400), answer(O2, 403), answer(O3, 400)) as Finding;
    expect(finding.message).toBe(
      `According to the records, ${O1.name}, ${O2.name} and ${O3.name} rejected the transaction, and the network has no other orderer. Block ${BLOCK} contains it.`,
    );
    chineseMessage(finding);
  });

  it('reports nothing when one orderer may have accepted the transaction', () => {
    expect(found(answer(O1, 400), answer(O2, 400))).toBeUndefined();
    expect(found(answer(O1, 400), answer(O2, 400), answer(O3, 200))).toBeUndefined();
    expect(found(answer(O1, 400), answer(O2, 400), answer(O3, 503))).toBeUndefined();
  });
});

describe("a peer's validation code", () => {
  const copy = blockRecords().map(({ id, record }) =>
    record.ftl.point === 'block.header'
      ? { id, record: { ...record, ftl: { ...record.ftl, commit_hash: hex('state') } } }
      : { id, record },
  );
  const told = (code: string, state: string) => {
    const commit = stored(T0 + 650_000, P01, {
      point: 'gossip.commit',
      channel: CHANNEL,
      block,
      commit_hash: hex(state),
      txs: [{ id: TX_ID, code }],
      receiver: self(P01),
    });
    const { findings } = assemble([...copy, commit], { channel: CHANNEL, txId: TX_ID, network });
    return findings.find((one) => one.code === 'records_contradict_ledger');
  };

  it("reports a peer's validation code that differs from the code in the block with the same commit hash", () => {
    const finding = told('MVCC_READ_CONFLICT', 'state') as Finding;
    expect(finding.message).toBe(
      `According to its records, ${P01.name} validated the transaction as MVCC_READ_CONFLICT. The block with the peer’s commit hash ${hex('state').slice(0, 16)}… has the code VALID.`,
    );
    expect(finding.identities).toEqual([P01.id]);
    chineseMessage(finding);
  });

  it('reports no contradiction when the code matches or the commit hash differs', () => {
    expect(told('MVCC_READ_CONFLICT', 'another state')).toBeUndefined();
    expect(told('VALID', 'state')).toBeUndefined();
  });
});
