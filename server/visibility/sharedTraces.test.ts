import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { blockRecords, P1, P2, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { BlockDetails } from '#trace/block.ts';
import { ChannelList, NodeList } from '../topology/schemas.ts';
import { RecordList, Trace, TraceList } from '../traces/schemas.ts';
import { Statistics } from '../statistics/schemas.ts';

/** Tests what members of Org1 see of a transaction that a client of Org2 started and that an Org1 peer endorsed. */

const CHANNEL = 'mychannel';
const [OWN, SHARED, PRIVATE] = ['0a', '0b', '0c'].map((start) => txIdOf(`${start}-`)) as [string, string, string];
const bob = { kind: 'client', id: 'Org2MSP/Bob', msp: 'Org2MSP', name: 'Bob' } as const;

function ofBob(txId: string, node: string, tx_index: number) {
  const about = { channel: CHANNEL, tx_id: txId, chaincode: 'basic', function: 'Transfer', sender: bob };
  return [
    record({ ...about, ms: 5000, node, point: 'endorse.request', receiver: peer(node) }),
    record({
      ...about,
      ms: 5010,
      node,
      point: 'endorse.response',
      receiver: peer(node),
      status: 500,
      error: 'no asset7',
    }),
    record({
      ...about,
      ms: 5020,
      point: 'block.tx',
      source: 'block',
      block: { number: 5 },
      tx_index,
      code: 'VALID',
      endorsers: [peer(node)],
      rw_sets: [{ namespace: 'basic', reads: [], writes: [{ key: 'asset7' }] }],
    }),
  ];
}

let server: TestServer;
beforeAll(async () => {
  const inBlock = blockRecords({ number: 5, txs: { [SHARED]: 'VALID', [PRIVATE]: 'VALID' } });
  server = await testServer(
    { authorize: () => ({ name: 'ann', visibility: { organizations: ['Org1MSP'], channels: null } }) },
    [
      ...blockRecords({ number: 4, txs: { [OWN]: 'VALID' } }),
      ...inBlock.filter(({ record: { ftl } }) => ftl.tx_id === undefined),
      ...ofBob(SHARED, P1, 0),
      ...ofBob(PRIVATE, P2, 1),
    ],
  );
});
afterAll(() => server.stop());

const get = <T extends Parameters<typeof expectAnswer>[1]>(path: string, schema: T) =>
  server.get(`/api/v1/${path}`).then((response) => expectAnswer(response, schema));

describe('a transaction of another organisation', () => {
  it('shows the path and outcome of a shared transaction, and lists the hidden fields', async () => {
    const trace = await get(`traces/${SHARED}`, Trace);
    expect(trace).toMatchObject({
      chaincode: 'basic',
      function: null,
      creator: null,
      state: 'valid',
      endorsers: [peer(P1).id],
      readWriteSets: [],
      hidden: ['function', 'creator', 'readWriteSets', 'errors', 'findings'],
    });
    const endorsed = trace.edges.find(({ point }) => point === 'endorse');
    expect(endorsed).toMatchObject({ from: 'Org2MSP/client', to: peer(P1).id, status: 500, error: 'hidden' });
    expect(trace.participants.find(({ kind }) => kind === 'client')).toEqual({
      id: 'Org2MSP/client',
      kind: 'client',
      msp: 'Org2MSP',
    });
    expect(trace.findings.map(({ message }) => message)).toContain(
      'An endorser rejected the proposal. The details are hidden, because they concern another organisation.',
    );
    const { items } = await get(`traces/${SHARED}/records`, RecordList);
    expect(items.length).toBeGreaterThan(3);
    expect(JSON.stringify(items)).not.toMatch(/Bob|Transfer|asset7/);
  });

  it('includes a transaction in lists and counts only if the user’s organisation took part', async () => {
    const { items, total } = await get('traces?count=true', TraceList);
    expect(items.map(({ txId, hidden = [] }) => [txId, hidden])).toEqual([
      [SHARED, ['function', 'creator']],
      [OWN, []],
    ]);
    expect(total).toEqual({ count: 2, isExact: true });
    await expectProblem(await server.get(`/api/v1/traces/${PRIVATE}`), 404, 'trace_not_found');
    expect((await get('channels', ChannelList)).items).toMatchObject([{ channel: CHANNEL, traces: 2 }]);
    const { states, breakdown } = await get('statistics?by=function', Statistics);
    expect(states).toEqual({ valid: 2 });
    expect(breakdown?.function).toMatchObject([
      { chaincode: 'basic', function: 'TransferAsset', count: 1 },
      { chaincode: 'basic', function: null, hidden: ['function'], count: 1 },
    ]);
    const csv = await (await server.get('/api/v1/traces.csv')).text();
    expect(csv).toContain('basic,(hidden),Org2MSP,(hidden)');
  });

  it('lists only the visible transactions of a block, and marks the others as hidden', async () => {
    const block = await get(`blocks/${CHANNEL}/5`, BlockDetails);
    expect(block).toMatchObject({ txCount: 1, txs: [{ id: SHARED }], hidden: ['txs'] });
    expect(block.commits.map(({ outcomes }) => outcomes)).toEqual([null, null]);
    expect(await get(`blocks/${CHANNEL}/4`, BlockDetails)).not.toHaveProperty('hidden');
  });

  it('hides when nodes of other organisations were last seen', async () => {
    const { items } = await get('nodes', NodeList);
    const seen = items.map(({ id, lastSeenAt }) => [id, lastSeenAt !== null]);
    expect(seen).toContainEqual([P1, true]);
    expect(seen).toContainEqual([P2, false]);
  });
});
