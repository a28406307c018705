import pino from 'pino';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { analysisAnswers } from '#test/kit/server/analysisAnswers.ts';
import { expectProblem } from '#test/kit/server/answers.ts';
import { ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { testServer } from '#test/kit/server/runningServer.ts';
import { sampleRecords } from '#test/kit/server/sampleRecords.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import { NetworksServer, type RunningServer } from '../networksServer.ts';

const logger = pino({ level: 'silent' });
const stores: TraceStore[] = [];
let networks: NetworksServer;
let server: RunningServer;

/** Returns the sample records with another organisation's MSP ID. */
const records = (msp: string) =>
  JSON.parse(JSON.stringify(sampleRecords()).replaceAll('Org1MSP', msp)) as ReturnType<typeof sampleRecords>;

const storeOf = (msp: string) => storeWith(records(msp));

async function storeWith(all: ReturnType<typeof sampleRecords>): Promise<TraceStore> {
  const store = await openSqliteStore(':memory:');
  await store.append(all);
  while ((await store.refresh()).remaining > 0) {}
  stores.push(store);
  return store;
}

beforeAll(async () => {
  const names = [
    { name: 'trade', title: '贸易联盟' },
    { name: 'food', title: 'food' },
    { name: 'gone', title: 'gone' },
  ];
  networks = new NetworksServer({ port: 0, version: '1' }, names, logger);
  await networks.open('trade', { traceMetrics: {} }, { store: await storeOf('TradeMSP'), logger });
  server = await networks.listen();
  await networks.open('food', { traceMetrics: {} }, { store: await storeOf('FoodMSP'), logger });
  networks.fail('gone', verbatim({ en: 'The store is damaged.', zh: '存储已损坏。' }));
});
afterAll(async () => {
  await server.close();
  await Promise.all(stores.map((store) => store.close()));
});

const get = (path: string) => fetch(server.url + path);
const textOf = async (path: string) => (await get(path)).text();

test('serves the data of each network only under its own path', async () => {
  for (const path of ['nodes', 'traces', 'ledgers', 'certificates', 'statistics?by=organization']) {
    const [trade, food] = await Promise.all([
      textOf(`/networks/trade/api/v1/${path}`),
      textOf(`/networks/food/api/v1/${path}`),
    ]);
    expect(trade).not.toContain('FoodMSP');
    expect(food).not.toContain('TradeMSP');
  }
  expect(await textOf('/networks/trade/api/v1/nodes')).toContain('TradeMSP');
  expect(await textOf('/networks/food/api/v1/nodes')).toContain('FoodMSP');
});

test('answers about keys, contents, rules and advice of each network like a server that has only this network', async () => {
  await using stack = new AsyncDisposableStack();
  const owners = [
    { name: 'trade', title: 'trade', msp: 'Org1MSP', Owner: 'Tom', AppraisedValue: 300 },
    { name: 'food', title: 'food', msp: 'Org2MSP', Owner: 'Ann', AppraisedValue: 100 },
  ];
  const both = new NetworksServer({ port: 0, version: '1' }, owners, logger);
  const alone = new Map<string, string>();
  for (const { name, msp, Owner, AppraisedValue } of owners) {
    // Both networks have the same channel, key and transaction IDs, so a shared cache would mix them up.
    const update = { msp, reads: { asset1: '1:0' }, writes: { asset1: { Owner, AppraisedValue } } };
    const ledger = ledgerWithContents([{ ...update, reads: {} }, update, { ...update, code: 'MVCC_READ_CONFLICT' }]);
    const single = stack.adopt(await testServer({}, ledger), (one) => one.stop());
    alone.set(name, single.url);
    await both.open(name, { traceMetrics: 'off' }, { store: await storeWith(ledger), logger });
  }
  const { url } = stack.adopt(await both.listen(), (one) => one.close());
  for (const { name, Owner } of owners) {
    const found = await analysisAnswers(`${url}/networks/${name}/api/v1`, 1);
    expect(found).toEqual(await analysisAnswers(`${alone.get(name)}/api/v1`, 1));
    expect(found.get('keys/value?channel=mychannel&chaincode=basic&key=asset1')).toContain(Owner);
  }
});

test('lists the known networks in the 404 for an unknown network', async () => {
  for (const path of ['/networks/trad/api/v1/nodes', '/networks/trad/api/v1/nothing', '/api/v1/nodes']) {
    const { detail } = await expectProblem(await get(path), 404, 'network_not_found');
    expect(detail).toContain('/networks/trade, /networks/food, /networks/gone');
  }
  await expectProblem(await get('/networks/trade/api/v1/nothing'), 404, 'not_found');
  // This operation is server-wide, so it does not exist under a network's path.
  await expectProblem(await get('/networks/trade/api/v1/networks'), 404, 'not_found');
});

test('redirects the home page to /networks', async () => {
  const response = await fetch(`${server.url}/?wall=1`, { redirect: 'manual' });
  expect([response.status, response.headers.get('location')]).toEqual([302, '/networks?wall=1']);
});

test('reports why a network failed to start, and keeps the others healthy', async () => {
  const { detail } = await expectProblem(await get('/networks/gone/api/v1/nodes'), 503, 'network_unavailable');
  expect(detail).toBe('The store is damaged.');
  const health = await get('/healthz');
  expect([health.status, await health.json()]).toMatchObject([
    200,
    {
      failed_checks: [
        {
          component: 'network gone: start',
          reason: 'The store is damaged.',
          translations: { 'zh-CN': '存储已损坏。' },
        },
      ],
    },
  ]);
  expect((await get('/networks/food/healthz')).status).toBe(200);
});

test('lists all networks with their state and transaction counts', async () => {
  const { items } = (await (await get('/api/v1/networks?range=all')).json()) as { items: object[] };
  expect(items).toMatchObject([
    { name: 'trade', title: '贸易联盟', path: '/networks/trade', state: 'running', problem: null },
    { name: 'food', state: 'running' },
    { name: 'gone', state: 'failed', problem: 'The store is damaged.', figures: null },
  ]);
  const list = (await (await get('/networks/trade/api/v1/traces?limit=1000')).json()) as { items: { state: string }[] };
  const failed = list.items.filter(({ state }) => state === 'invalid' || state === 'rejected').length;
  expect(items[0]).toMatchObject({ figures: { transactions: list.items.length, failed, from: null, alerts: null } });
  await expectProblem(await get('/api/v1/networks?range=2h'), 400, 'invalid_request');
});

test('searches all networks, and lists the networks that could not be searched', async () => {
  const found = (await (await get('/api/v1/networks/search?text=foodm')).json()) as object;
  expect(found).toMatchObject({
    items: [{ name: 'food', organizations: ['FoodMSP'], identities: [] }],
    unanswered: [{ name: 'gone', problem: 'The store is damaged.' }],
  });
  const { items } = (await (await get('/networks/trade/api/v1/traces')).json()) as { items: { txId: string }[] };
  const txId = items.find((one) => /^[0-9a-f]{64}$/.test(one.txId))?.txId ?? '';
  expect(await textOf(`/api/v1/networks/search?text=${txId.slice(0, 12).toUpperCase()}`)).toContain(txId);
});

test('labels the metrics with the network, and exposes each metric name once', async () => {
  for (const Accept of ['text/plain', 'application/openmetrics-text']) {
    const text = await (await fetch(`${server.url}/metrics`, { headers: { Accept } })).text();
    const names = [...text.matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name);
    expect(names.length).toBe(new Set(names).size);
    expect(text).toContain('ftl_server_live_listeners{network="trade"} 0');
    expect(text).toContain('ftl_server_live_listeners{network="food"} 0');
    expect(text).toMatch(/ftl_network_up\{network="trade"\} 1\n.*"food"\} 1\n.*"gone"\} 0/);
  }
});

test('streams no events of another network', async () => {
  const abort = new AbortController();
  const response = await fetch(`${server.url}/networks/food/api/v1/live?events=trace&after=0`, {
    signal: abort.signal,
  });
  expect(response.headers.get('content-type')).toContain('text/event-stream');
  let text = '';
  for await (const part of response.body ?? []) {
    text += Buffer.from(part).toString();
    if (text.includes('event: trace')) {
      break;
    }
  }
  abort.abort();
  expect(text).not.toContain('TradeMSP');
});
