import { afterAll, beforeAll, expect, test } from 'vitest';
import type { z } from 'zod';
import { estimatorOf, sampleTraces } from '#store/sampleTraces.ts';
import { at, O1, orderer, P1, P2, peer, record, txIdOf } from '#store/conformance/exampleRecords.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import type { Principal } from '../http/principal.ts';
import { Differences, LatencyMapAnswer } from './schemas.ts';

const COUNT = 200;

/** A transaction a second, each in its own block. One in twenty is a large order of Org2, whose endorsement takes 800 ms. */
function transaction(n: number) {
  const isSlow = n % 20 === 7;
  const msp = isSlow ? 'Org2MSP' : 'Org1MSP';
  const sender = { id: `${msp}/User${isSlow ? 9 : n % 3}`, kind: 'client', msp } as const;
  const [txId, block, ms] = [txIdOf(`e${n}f`), { number: n + 1 }, n * 1000];
  const about = { channel: 'trade', tx_id: txId, chaincode: 'basic', function: isSlow ? 'Order' : 'Transfer' };
  const endorsed = ms + (isSlow ? 800 : 10) + (n % 7);
  const txs = [{ id: txId, type: 'ENDORSER_TRANSACTION', code: 'VALID' }];
  return [
    record({ ...about, ms, node: P1, point: 'endorse.request', sender, receiver: peer(P1) }),
    record({ ...about, ms: endorsed, node: P1, point: 'endorse.response', sender, receiver: peer(P1), status: 200 }),
    record({ ...about, ms: endorsed + 5, node: O1, point: 'broadcast.request', sender, receiver: orderer }),
    record({ channel: 'trade', ms: endorsed + 100, node: P1, point: 'gossip.commit', receiver: peer(P1), block, txs }),
    record({
      ...about,
      ms,
      point: 'block.tx',
      source: 'block',
      block,
      tx_index: 0,
      code: 'VALID',
      creator: sender,
      endorsers: [peer(P1), ...(isSlow ? [peer(P2)] : [])],
      tx_bytes: isSlow ? 70_000 : 3000,
      rw_sets: [{ namespace: 'basic', reads: [], writes: [{ key: `${isSlow ? 'order' : 'item'}${n}` }] }],
    }),
  ];
}

const WHOLE: Principal = { name: 'whole', role: 'reader' };
const LIMITED: Principal = { ...WHOLE, visibility: { organizations: ['Org1MSP'], channels: null } };

let server: TestServer;
beforeAll(async () => {
  const records = Array.from({ length: COUNT }, (_, n) => transaction(n)).flat();
  server = await testServer({ authorize: ({ headers }) => (headers['x-limited'] ? LIMITED : WHOLE) }, records);
});
afterAll(() => server.stop());

const differences = async (query: string, headers = {}) =>
  Differences.parse(await (await server.get(`/api/v1/differences?${query}`, headers)).json());

const typicalOf = ({ dimensions }: z.infer<typeof Differences>) =>
  Object.fromEntries(
    dimensions.flatMap(({ dimension, values: [first] }) => (first?.isSignificant ? [[dimension, first.value]] : [])),
  );

test('compares the slowest 5 % with the rest by client, organisation, function, endorser, key prefix and size', async () => {
  const found = await differences('slowest=5');
  expect([found.selected, found.rest]).toEqual([
    { total: 10, read: 10 },
    { total: 190, read: 190 },
  ]);
  expect(typicalOf(found)).toEqual({
    client: 'Org2MSP/User9',
    organization: 'Org2MSP',
    function: 'basic.Order',
    endorser: `Org2MSP/${P2}`,
    keyPrefix: 'basic/order',
    size: '65536',
  });
  expect(found.dimensions.find(({ dimension }) => dimension === 'orderer')?.values).toMatchObject([
    { value: orderer.id, difference: 0 },
  ]);
  expect(found.stages.filter(({ isSignificant }) => isSignificant).map(({ stage }) => stage)).toEqual([
    'total',
    'endorse',
  ]);
});

test('compares a search with the rest of its time range, except in the dimensions that it filters on', async () => {
  const found = await differences(`function=Order&to=${at(100_000)}`);
  expect(found).toMatchObject({ selected: { total: 5 }, rest: { total: 95 }, area: null, selectedBy: ['function'] });
  expect(typicalOf(found)).toMatchObject({ client: 'Org2MSP/User9' });
  expect(typicalOf(found)).not.toHaveProperty('function');
});

test('an area of the heat map that is like the rest has no significant difference', async () => {
  const found = await differences(`area.from=${at(40_000)}&area.to=${at(80_000)}`);
  expect(found).toMatchObject({ selected: { total: 40 }, rest: { total: 160 } });
  expect(typicalOf(found)).toEqual({});
});

test("hides the clients, functions, keys and sizes of another organisation's slow transactions from a limited account", async () => {
  const found = await differences('slowest=5', { 'x-limited': 'yes' });
  expect(typicalOf(found)).toEqual({ organization: 'Org2MSP', endorser: `Org2MSP/${P2}` });
  expect(JSON.stringify(found)).not.toMatch(/User9|Order\b|basic\/order|65536/);
});

test('the heat map counts every transaction once', async () => {
  const map = LatencyMapAnswer.parse(await (await server.get('/api/v1/latency-map')).json());
  expect(map).toMatchObject({ total: COUNT, read: COUNT });
  expect(map.counts.map((rows) => rows.reduce((sum, count) => sum + count))).toEqual(Array(40).fill(5));
});

test('samples transactions across the whole time range, and reports their total', async () => {
  const { total, traces, slices } = await sampleTraces(server.store, { from: at(2000) }, 100);
  expect(total).toBe(COUNT - 2);
  expect(traces.length).toBeLessThanOrEqual(100);
  expect(slices.filter((slice) => slice.traces.length === 0)).toEqual([]);
});

test('rejects a share of the slowest transactions above 50%, and names the parameter', async () => {
  const response = await server.get('/api/v1/differences?slowest=95');
  expect([response.status, await response.json()]).toMatchObject([400, { issues: [{ path: 'slowest' }] }]);
});

test('estimates the total only for a long time range, and only if the stored sums cannot give it', async () => {
  const { store } = server;
  const fast = { maxDurationUs: 500_000 };
  const { total, traces, slices, isEstimated } = await sampleTraces(store, fast, 100, estimatorOf(store, COUNT - 1));
  expect([isEstimated, total, slices.reduce((sum, slice) => sum + slice.total, 0)]).toEqual([
    true,
    8 * traces.length,
    total,
  ]);
  expect(new Set(traces.map((trace) => trace.function))).toEqual(new Set(['Transfer']));
  expect(Math.abs(total - 190)).toBeLessThan(80);
  expect((await store.thinSample!(fast, traces.length - 1))?.oneIn).toBe(16);
  for (const [query, exactUpTo] of [
    [fast, COUNT],
    [{ function: 'Transfer' }, 1],
    [{ not: { startedBy: 'Org2MSP' } }, 1],
  ] as const) {
    const exact = await sampleTraces(store, query, 100, estimatorOf(store, exactUpTo));
    expect([exact.total, exact.isEstimated]).toEqual([190, undefined]);
  }
});
