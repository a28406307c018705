import { expect, onTestFinished, test, vi } from 'vitest';
import { TraceExplainer } from '#diagnosis/traces/traceExplainer.ts';
import { blockRecords, client, orderer, P1, P2, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import { VisibleStore } from '#store/visible/visibleStore.ts';
import { messagesOf } from '#test/truth/fieldCases/importCase.ts';
import { settle } from '#test/truth/incidents/incidentsOf.ts';
import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { StoredRecord } from '#trace/record/record.ts';

const channel = 'mychannel';
const txId = txIdOf('5a');
const START = 60_000;
const call = { channel, tx_id: txId, chaincode: 'basic', sender: client, receiver: peer(P1), node: P1 };
const REQUEST = record({ ...call, ms: START, point: 'endorse.request' });
const ENDORSED = [REQUEST, record({ ...call, ms: START + 10, point: 'endorse.response', status: 200 })];

const event = (kind: NodeEventKind, ms: number, more: Partial<Parameters<typeof record>[0]> = {}) =>
  record({ ms: START + ms, point: 'node.event', event: kind, stage: 'began', sender: orderer, ...more });
const period = (kind: NodeEventKind, from: number, to: number, more = {}) => [
  event(kind, from, more),
  event(kind, to, { ...more, stage: 'ended' }),
];
const overdue = (node: string, name: string) =>
  event('chaincode_overdue', 5000, { channel, node, sender: peer(node), receiver: { kind: 'chaincode', name } });

async function explained(records: readonly StoredRecord[], organizations?: string[]) {
  const whole = await openSqliteStore(':memory:');
  onTestFinished(() => whole.close());
  await whole.append([...blockRecords({ number: 1, txs: { [txIdOf('11')]: 'VALID' } }), ...records]);
  await settle(whole);
  const store =
    organizations === undefined
      ? whole
      : new VisibleStore(whole, { organizations, channels: null }, { shown: async () => [], check: async () => {} });
  return new TraceExplainer(store).selfContained((await store.trace({ channel, txId }))!);
}

test.for<[string, StoredRecord[], RegExp]>([
  ['an orderer that does not respond', [...ENDORSED, event('not_answering', 1000)], /orderer1\S+ did not respond at/],
  ['an outage that has ended', [...ENDORSED, ...period('not_answering', 1000, 20_000)], /did not respond from \S+ to/],
  ['a short election', [...ENDORSED, ...period('no_leader', -500, 500, { channel })], /had no consensus leader/],
  ['its chaincode that hangs', [REQUEST, overdue(P1, 'basic')], /received no response from basic/],
])('an unfinished transaction cites %s', async ([, records, sentence]) => {
  const trace = await explained(records);
  expect(messagesOf(trace)).toMatch(sentence);
  expect(trace.events).toHaveLength(1);
});

test.for<[string, StoredRecord[]]>([
  [
    'a rejection that names no transaction',
    [...ENDORSED, event('request_refused', 20, { channel, error: 'too large' })],
  ],
  [
    'the expired certificate of an unknown caller',
    [
      ...ENDORSED,
      event('certificate_expired', 20, { error: 'x509: certificate has expired (called from 10.0.0.7:51820)' }),
    ],
  ],
  ['an election that ended before it', [...ENDORSED, ...period('no_leader', -20_000, -10_000, { channel })]],
  ['an election on another channel', [...ENDORSED, ...period('no_leader', -500, 500, { channel: 'another' })]],
  ['an outage that began a minute later', [...ENDORSED, event('not_answering', 60_000)]],
  ['another chaincode', [REQUEST, overdue(P1, 'loans')]],
  ['a peer that it did not call', [REQUEST, overdue(P2, 'basic')]],
])('an unfinished transaction does not cite %s', async ([, records]) => {
  const { findings, events } = await explained(records);
  expect(findings).not.toEqual([]);
  expect(events).toEqual([]);
});

test('cites an orderer that failed a probe a second later for a transaction that was provably never ordered', async () => {
  const later = blockRecords({ number: 2, ms: START + 600_000, txs: { [txIdOf('22')]: 'VALID' } });
  const { findings } = await explained([...ENDORSED, ...period('not_answering', 1000, 20_000), ...later]);
  expect(findings).toMatchObject([{ code: 'never_ordered', message: expect.stringContaining('did not respond') }]);
});

const NO_PEERS = 'no peer combination can satisfy the endorsement policy';

test.for<[string, string, string, number, NodeEventKind[]]>([
  ['cites a peer that its gateway missed, if it lacked endorsers', NO_PEERS, P1, 500, ['peer_unreachable']],
  ['does not cite a peer that was back before it', NO_PEERS, P1, -500, []],
  ['does not cite a peer that only another peer missed', NO_PEERS, P2, 500, []],
  ['does not cite a missing peer if it failed for another reason', 'asset not found', P1, 500, []],
])('a rejected transaction %s', async ([, error, node, until, kinds]) => {
  const receiver = { kind: 'peer', msp: 'Org3MSP', name: 'peer0.org3.example.com' };
  const trace = await explained([
    record({ ...call, ms: START, point: 'gateway.endorse', stage: 'failed', error }),
    ...period('peer_unreachable', -1000, until, { node, sender: peer(node), receiver }),
  ]);
  expect(messagesOf(trace)).toContain(error);
  expect(trace.events.map(({ kind }) => kind)).toEqual(kinds);
});

test("a limited account sees the reports of its own nodes in a trace, but not those of other organisations' nodes", async () => {
  const records = [REQUEST, overdue(P1, 'basic'), event('not_answering', 1000, { error: 'their secret' })];
  const trace = await explained(records, ['Org1MSP']);
  expect(trace.events.map(({ kind }) => kind)).toEqual(['chaincode_overdue']);
  expect(trace.hidden).toContain('events');
  expect(JSON.stringify(trace)).not.toContain('their secret');
});

test('exports a trace as it is stored if the incidents cannot be read', async () => {
  const store = await openSqliteStore(':memory:');
  onTestFinished(() => store.close());
  await store.append([
    ...blockRecords({ number: 1, txs: { [txIdOf('11')]: 'VALID' } }),
    ...ENDORSED,
    event('not_answering', 60_000),
  ]);
  await settle(store);
  const stamp = vi.spyOn(store, 'incidentStamp').mockRejectedValue(new Error('damaged'));
  const trace = (await store.trace({ channel, txId }))!;
  expect(await new TraceExplainer(store).selfContained(trace)).toEqual(trace);
  expect(stamp).toHaveBeenCalled();
});
