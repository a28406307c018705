import { describe, expect, test } from 'vitest';
import { assemble } from '#test/kit/trace/assemble.ts';
import type { AssembleContext } from '../assemble/context.ts';
import {
  BLOCK,
  blockRecords,
  CHANNEL,
  CLIENT,
  debugRecords,
  type ExampleNode,
  type Fields,
  hex,
  infoRecords,
  instrumentedRecords,
  networkFacts,
  O1,
  O2,
  P01,
  P02,
  P11,
  P12,
  PEERS,
  skewed,
  stored,
  T0,
  TX_ID,
} from '#test/kit/trace/exampleNetwork.ts';
import { buildNetwork } from '../topology/buildNetwork.ts';
import type { StoredRecord } from '../record/record.ts';
import type { Finding } from '../trace.ts';
import type { FindingCode } from './codes.ts';

const network = buildNetwork(networkFacts());
const healthy = [...blockRecords(), ...infoRecords(), ...debugRecords()];
const tx = { channel: CHANNEL, tx_id: TX_ID } as const;
const self = (one: ExampleNode) => ({ kind: one.kind, name: one.name });
const of = (us: number, one: ExampleNode | null, fields: Fields) => stored(T0 + us, one, fields);
const without = (records: readonly StoredRecord[], ...points: string[]) =>
  records.filter(({ record }) => !points.includes(record.ftl.point));
const ordering = ['gossip.commit', 'order.block', 'deliver.block', 'gossip.send', 'gossip.receive'];

function findings(records: readonly StoredRecord[], context: Partial<AssembleContext> = {}): Finding[] {
  return assemble(records, { channel: CHANNEL, txId: TX_ID, network, ...context }).findings;
}

function only(code: FindingCode, records: readonly StoredRecord[], context?: Partial<AssembleContext>): Finding {
  const found = findings(records, context);
  expect(found.map((finding) => finding.code)).toContain(code);
  return found.find((finding) => finding.code === code)!;
}

test('finds nothing in a healthy transaction, from logs, blocks or instrumented nodes', () => {
  for (const records of [healthy, [...blockRecords(), ...infoRecords()], blockRecords(), instrumentedRecords()]) {
    expect(findings(records)).toEqual([]);
  }
});

describe('endorsing', () => {
  const refused = of(62_000, P02, {
    point: 'endorse.response',
    ...tx,
    status: 500,
    error: 'the asset asset1 already exists',
    receiver: self(P02),
  });
  const asked = of(57_000, P02, {
    point: 'endorse.request',
    ...tx,
    sender: P01.full,
    creator: CLIENT,
    receiver: self(P02),
  });
  const granted = of(60_000, P01, {
    point: 'endorse.response',
    ...tx,
    status: 200,
    sender: CLIENT,
    receiver: self(P01),
  });

  test('endorsement_failed names the peer, the status and the error message', () => {
    const finding = only('endorsement_failed', [asked, refused]);
    expect(finding).toMatchObject({
      severity: 'error',
      message: 'peer0.org2.example.com rejected the proposal with status 500: “the asset asset1 already exists”.',
    });
    expect(finding.records.toSorted()).toEqual([asked.id, refused.id].toSorted());
  });

  test('endorsement_failed is a warning if enough other peers endorsed', () => {
    expect(only('endorsement_failed', [...blockRecords(), { ...refused, id: 'other' }]).severity).toBe('warning');
  });

  test("endorsement_failed quotes the gateway peer's error when no endorser rejected the proposal", () => {
    const error = 'Endorse call timed out while collecting endorsements';
    const gaveUp = of(90_000, P01, { point: 'gateway.endorse', ...tx, stage: 'failed', error, receiver: self(P01) });
    expect(only('endorsement_failed', [gaveUp])).toMatchObject({
      message: expect.stringContaining(
        `peer0.org1.example.com failed to collect the endorsements: “${error}”. Cause: `,
      ),
      records: [gaveUp.id],
    });
  });

  test('reports no response, and no clock skew, for an endorser that resumes after its caller gave up', () => {
    const error = 'rpc error: code = Canceled desc = context canceled';
    const called = { ...tx, sender: P01.full, receiver: P02.full, creator: CLIENT };
    const records = [
      granted,
      of(61_000, P01, { point: 'endorse.caller', ...called }),
      of(30_061_000, P01, { point: 'endorse.result', ...called, error }),
      of(65_000_000, P02, { point: 'endorse.request', ...tx, sender: CLIENT, receiver: self(P02) }),
      of(65_010_000, P02, { point: 'endorse.response', ...tx, status: 500, error: 'cancelled', receiver: self(P02) }),
    ];
    expect(only('endorsement_failed', records).message).toBe(
      `peer0.org2.example.com did not respond to the proposal: “${error}”.`,
    );
    const codes = findings(records).map(({ code }) => code);
    expect(codes).not.toContain('clock_skew');
    expect(codes).not.toContain('endorsements_differ');
  });

  test("endorsements_differ names each endorser's status", () => {
    expect(only('endorsements_differ', [granted, asked, refused]).message).toBe(
      'Endorsers returned different results: peer0.org1.example.com returned status 200; peer0.org2.example.com returned status 500.',
    );
    expect(findings([asked, refused]).map(({ code }) => code)).not.toContain('endorsements_differ');
  });

  test('no_response names the endorser and the time of the request', () => {
    expect(only('no_response', [asked, granted])).toMatchObject({
      severity: 'warning',
      message: 'peer0.org2.example.com was asked to endorse at 00:20:42.939, but no response was recorded.',
      records: [asked.id],
    });
    // The block proves that the endorser responded.
    expect(findings([asked, ...blockRecords()]).map(({ code }) => code)).not.toContain('no_response');
  });
});

describe('ordering', () => {
  const sent = without(healthy, 'block.tx', 'block.header', ...ordering);
  const refusal = of(73_000, O1, {
    point: 'broadcast.response',
    ...tx,
    status: 403,
    error: 'signature set did not satisfy policy',
    receiver: self(O1),
  });

  test('never_ordered is an error for a transaction that an orderer accepted', () => {
    expect(only('never_ordered', sent)).toMatchObject({
      severity: 'error',
      message:
        'orderer1.example.com accepted it, but no block contains it, although the channel has produced blocks since then. Nothing was written. The client must submit it again.',
    });
  });

  test('never_ordered warns of a transaction that nobody sent', () => {
    const endorsed = without(sent, 'gateway.submit', 'broadcast.request', 'broadcast.response');
    expect(only('never_ordered', endorsed)).toMatchObject({ severity: 'warning' });
    expect(only('never_ordered', endorsed).message).toContain('no record shows that it was sent');
  });

  test('reports no finding for a query', () => {
    const receiver = { kind: 'peer', address: P01.address, msp: P01.msp } as const;
    const query = (us: number, stage: string) =>
      of(us, P01, {
        point: 'gateway.evaluate',
        ...tx,
        stage,
        sender: self(P01),
        receiver,
        ...(stage === 'response' && { status: 200 }),
      });
    const trace = assemble([query(0, 'request'), query(3000, 'response')], { channel: CHANNEL, txId: TX_ID, network });
    expect(trace).toMatchObject({ state: 'query', findings: [] });
  });

  test('reports no finding for a proposal that its endorser marks as read-only', () => {
    const answer = { point: 'endorse.response', ...tx, receiver: self(P01), status: 200 } as const;
    expect(findings([of(3000, P01, { ...answer, read_only: true })])).toEqual([]);
    expect(findings([of(3000, P01, answer)]).map(({ code }) => code)).toEqual(['never_ordered']);
  });

  test('reports outcome_unknown when there are no blocks and no instrumented nodes', () => {
    const bare = buildNetwork(networkFacts().filter(({ record }) => record.ftl.point !== 'channel.config'));
    const [finding, ...others] = findings(infoRecords(), { network: bare });
    expect(others).toEqual([]);
    expect(finding).toMatchObject({
      code: 'outcome_unknown',
      severity: 'info',
      message:
        'It was sent to orderer1.example.com, but no collected block contains it. To see its outcome, fetch the blocks after 00:20:42.939 from a peer.',
    });
  });

  test('outcome_unknown lists the possible outcomes when only one chaincode call is known', () => {
    const [invoked] = infoRecords();
    const message = only('outcome_unknown', [invoked!], { now: Date.parse('2027-01-01') * 1000 }).message;
    expect(message).toContain(
      'It may have been a query, the peer may have rejected it, or the client may have submitted it.',
    );
  });

  test('rejected_by_orderer names the orderer, the status and the error message', () => {
    const records = [...without(sent, 'broadcast.response'), refusal];
    expect(only('rejected_by_orderer', records)).toMatchObject({
      severity: 'error',
      message: 'orderer1.example.com rejected it with status 403 (forbidden): “signature set did not satisfy policy”.',
    });
  });

  test('reports no finding after a failover to an orderer that accepted the transaction', () => {
    const failed = of(69_000, P01, {
      point: 'gateway.submit',
      ...tx,
      stage: 'failed',
      error: 'connection refused',
      sender: self(P01),
      receiver: { kind: 'orderer', address: O2.address },
    });
    expect(findings([...healthy, failed])).toEqual([]);
  });

  test('rejected_by_orderer mentions other submit attempts, earlier or later', () => {
    const lost = { stage: 'failed', error: 'EOF' };
    const unready = { stage: 'failed', status: 503, error: 'no Raft leader' };
    const told = 'rejected it with status 503 (service unavailable): “no Raft leader”.';
    const toOther = [
      submitTo(60_000, O1.address, {}),
      submitTo(61_000, O1.address, lost),
      submitTo(62_000, O2.address, {}),
      submitTo(63_000, O2.address, unready),
    ];
    expect(only('rejected_by_orderer', toOther).message).toContain(
      `orderer2.example.com ${told} It was also sent to orderer1.example.com.`,
    );
    const toSame = [
      submitTo(60_000, O1.address, {}),
      submitTo(61_000, O1.address, unready),
      submitTo(62_000, O1.address, {}),
    ];
    expect(only('rejected_by_orderer', toSame).message).toContain(
      `orderer1.example.com ${told} It was sent there more than once.`,
    );
  });

  test('reports no_response for a silent orderer, unless the transaction is in a block', () => {
    const silent = without(sent, 'broadcast.response');
    expect(only('no_response', silent).message).toBe(
      'orderer1.example.com was sent the transaction at 00:20:42.952, but no response was recorded.',
    );
    expect(findings(without(healthy, 'broadcast.response'))).toEqual([]);
    expect(findings(sent).map(({ code }) => code)).toEqual(['never_ordered']);
  });
});

const submitTo = (us: number, address: string | undefined, more: Partial<Fields>) =>
  of(us, P01, {
    point: 'gateway.submit',
    ...tx,
    sender: self(P01),
    receiver: { kind: 'orderer', address },
    ...more,
  });

const validation = (code: string, error?: string) =>
  of(640_000, P01, {
    point: 'validate.tx',
    ...tx,
    block: { number: BLOCK },
    tx_index: 0,
    code,
    ...(error !== undefined && { error }),
    receiver: self(P01),
  });

describe('validation', () => {
  test('policy_failed names the endorsers and the policy', () => {
    const records = blockRecords({ code: 'ENDORSEMENT_POLICY_FAILURE' });
    expect(only('policy_failed', records)).toMatchObject({
      severity: 'error',
      message:
        'The endorsement policy was not satisfied in block 4. Endorsed by peer0.org1.example.com and peer0.org2.example.com. Policy: MAJORITY Endorsement.',
    });
  });

  test('mvcc_conflict quotes the peer', () => {
    const records = [
      ...blockRecords({ code: 'MVCC_READ_CONFLICT' }),
      validation('MVCC_READ_CONFLICT', 'version mismatch of asset0'),
    ];
    expect(only('mvcc_conflict', records)).toMatchObject({
      severity: 'warning',
      message:
        'It is invalid in block 4 because another transaction changed data that it had read. A peer reported: “version mismatch of asset0”.',
    });
  });

  test('reports phantom_read as a warning for PHANTOM_READ_CONFLICT', () => {
    expect(only('phantom_read', blockRecords({ code: 'PHANTOM_READ_CONFLICT' })).severity).toBe('warning');
  });

  test('invalid_transaction names the code and the reason', () => {
    const records = [...blockRecords({ code: 'BAD_PAYLOAD' }), validation('BAD_PAYLOAD', 'nil payload')];
    expect(only('invalid_transaction', records)).toMatchObject({
      severity: 'error',
      message:
        'It is invalid in block 4 with validation code BAD_PAYLOAD. peer0.org1.example.com reported: “nil payload”.',
    });
  });

  test('duplicate_txid names the blocks, and the trace takes the validation code of the first copy', () => {
    const records = [...healthy, ...blockRecords({ block: 9, code: 'DUPLICATE_TXID' })];
    const trace = assemble(records, { channel: CHANNEL, txId: TX_ID, network });
    expect(trace).toMatchObject({ code: 'VALID', duplicates: [{ block: 9, code: 'DUPLICATE_TXID' }] });
    expect(trace.findings.map(({ code, message }) => [code, message])).toEqual([
      ['duplicate_txid', 'It was ordered 2 times: first in block 4, then in block 9. Only the first copy counts.'],
    ]);
  });

  test('reports only duplicate_txid when only the second copy is known', () => {
    const trace = assemble([validation('DUPLICATE_TXID')], { channel: CHANNEL, txId: TX_ID, network });
    expect(trace).toMatchObject({ code: null, block: null, duplicates: [{ block: 4, code: 'DUPLICATE_TXID' }] });
    expect(trace.findings.map(({ code }) => code)).toEqual(['duplicate_txid']);
    const endorsed = infoRecords().filter(({ record }) => record.ftl.point === 'chaincode.invoke');
    const answer = of(9000, P01, { point: 'endorse.response', ...tx, status: 200, receiver: self(P01) });
    const codes = findings([...endorsed, answer, validation('DUPLICATE_TXID')]).map(({ code }) => code);
    expect(codes).toEqual(['duplicate_txid']);
  });
});

describe('commits', () => {
  const heights = new Map(PEERS.map(({ name }) => [name, 4]));

  test('not_committed_by names the peer and the time of the first commit on other peers', () => {
    const behind = healthy.filter(
      ({ record }) => record.ftl.point !== 'gossip.commit' || record['service.node.name'] !== P12.name,
    );
    const finding = only('not_committed_by', behind, { heights: new Map([...heights, [P12.name, 3]]) });
    expect(finding).toMatchObject({
      severity: 'warning',
      message: 'Block 4 is missing on peer1.org2.example.com. 3 other peers committed it, the first at 00:20:43.532.',
    });
    expect(finding.records).toHaveLength(3);
    // The peer has later blocks, so its records are incomplete, but its ledger is not.
    const gap = { channel: CHANNEL, txId: TX_ID, network, heights: new Map([...heights, [P12.name, 5]]) };
    expect(assemble(behind, gap)).toMatchObject({ missing: [], unobserved: [P12.id], findings: [] });
  });

  test("codes_diverge names each peer's validation code", () => {
    const records = instrumentedRecords().map(({ id, record }) =>
      record.ftl.point === 'gossip.commit' && record['service.node.name'] === P02.name
        ? { id, record: { ...record, ftl: { ...record.ftl, txs: [{ id: TX_ID, code: 'MVCC_READ_CONFLICT' }] } } }
        : { id, record },
    );
    expect(only('codes_diverge', records)).toMatchObject({
      severity: 'critical',
      message: expect.stringContaining('MVCC_READ_CONFLICT on peer0.org2.example.com; VALID on '),
    });
    expect(assemble(records, { channel: CHANNEL, txId: TX_ID, network }).code).toBe('VALID');
  });

  test('block_hash_diverges reports both differing block hashes and differing commit hashes', () => {
    const fork = of(655_000, P02, {
      point: 'gossip.commit',
      source: 'log',
      channel: CHANNEL,
      block: { number: BLOCK, hash: hex('another block') },
      commit_hash: hex('another state'),
      receiver: self(P02),
    });
    const finding = only('block_hash_diverges', [...healthy, fork]);
    expect(finding.severity).toBe('critical');
    expect(finding.message).toContain('block hashes');
    expect(finding.message).toContain('commit hashes');
    expect(finding.message).toContain('peer0.org2.example.com');
  });

  test('block_hash_diverges is only a warning when the network was recreated under the same names', () => {
    const fork = of(655_000, P02, {
      point: 'gossip.commit',
      source: 'log',
      channel: CHANNEL,
      block: { number: BLOCK, hash: hex('x') },
    });
    const first = stored(Date.parse('2026-11-20T10:00:00Z') * 1000, P01, {
      point: 'channel.config',
      channel: CHANNEL,
      block: { number: 0 },
      config: { sequence: 0, organizations: [] },
    });
    const facts = [...networkFacts(), first];
    const found = findings([...healthy, fork], { network: buildNetwork(facts) });
    expect(found.find(({ code }) => code === 'block_hash_diverges')).toMatchObject({
      severity: 'warning',
      message: expect.stringContaining('The store contains records of 2 networks'),
    });
  });
});

/** Three seconds after the block arrived. */
const committedLate = (peer?: typeof P01) =>
  healthy.map(({ id, record }) =>
    record.ftl.point === 'gossip.commit' && (peer === undefined || record.ftl.receiver?.name === peer.name)
      ? { id, record: { ...record, '@timestamp': '2026-11-21T00:20:46.520000Z' } }
      : { id, record },
  );

describe('times', () => {
  test('clock_skew is a warning for seconds of skew, info below 1 s, and absent below 10 ms', () => {
    expect(only('clock_skew', skewed(healthy, P11.name, 5_000_000))).toMatchObject({
      severity: 'warning',
      message: 'Clock skew: peer1.org1.example.com is at least 5 s fast. The times shown are corrected.',
    });
    expect(only('clock_skew', skewed(healthy, P02.name, -200_000)).severity).toBe('info');
    expect(findings(skewed(healthy, P02.name, -7000))).toEqual([]);
  });

  test('slow_stage names the stage, the threshold and, if only one was slow, the node', () => {
    expect(only('slow_stage', committedLate())).toMatchObject({
      severity: 'warning',
      message: 'Commit took 3 s (threshold: 2 s).',
    });
    expect(only('slow_stage', committedLate(P01)).message).toBe(
      'Commit took 3 s on peer0.org1.example.com (threshold: 2 s).',
    );
  });
});

describe('shortened IDs', () => {
  test('ambiguous_tx_id lists the records with an ambiguous prefix, and the trace omits them', () => {
    const finding = only('ambiguous_tx_id', healthy, { ambiguousPrefix: true });
    expect(finding).toMatchObject({ severity: 'info' });
    expect(finding.records).toHaveLength(6);
    const trace = assemble(healthy, { channel: CHANNEL, txId: TX_ID, network, ambiguousPrefix: true });
    expect(trace.edges.find(({ point, to }) => point === 'endorse' && to === P01.id)?.source).toBe('block');
  });

  test('reports ambiguous_tx_id when another ID among the records has the same prefix', () => {
    const other = of(0, P01, { point: 'tx.seen', channel: CHANNEL, tx_id: `${TX_ID.slice(0, 8)}ffff` });
    expect(findings([...healthy, other]).map(({ code }) => code)).toEqual(['ambiguous_tx_id']);
  });

  test('reports no finding for a shortened ID that matches only this transaction', () => {
    expect(findings(healthy)).toEqual([]);
  });
});
