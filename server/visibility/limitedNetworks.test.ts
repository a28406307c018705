import pino from 'pino';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { CHANNEL, OTHER_CHANNEL, sampleRecords } from '#test/kit/server/sampleRecords.ts';
import { openSqliteStore } from '#store/sqlite/sqliteStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { NetworkList, NetworkSearch } from '../fleet/routes.ts';
import { BlockList } from '../blocks/schemas.ts';
import { ChannelList } from '../topology/schemas.ts';
import { TraceList } from '../traces/schemas.ts';
import { NetworksServer, type RunningServer } from '../networksServer.ts';
import type { Principal } from '../http/principal.ts';

const logger = pino({ level: 'silent' });
const stores: TraceStore[] = [];
let server: RunningServer;

const PRINCIPALS: Readonly<Record<string, Principal>> = {
  trader: { name: 'trader', networks: ['trade'] },
  channel: { name: 'channel', visibility: { organizations: null, channels: [CHANNEL] } },
};

const authorize = ({ headers }: { readonly headers: Readonly<Record<string, unknown>> }) =>
  PRINCIPALS[String(headers['x-user'])]!;

beforeAll(async () => {
  const names = ['trade', 'food'].map((name) => ({ name, title: name }));
  const networks = new NetworksServer({ port: 0, version: '1', authorize }, names, logger);
  for (const { name } of names) {
    const store = await openSqliteStore(':memory:');
    stores.push(store);
    await store.append(sampleRecords());
    await store.refresh();
    await networks.open(name, { traceMetrics: 'off' }, { store, logger });
  }
  server = await networks.listen();
});
afterAll(async () => {
  await server.close();
  await Promise.all(stores.map((store) => store.close()));
});

const get = (user: string, path: string) => fetch(server.url + path, { headers: { 'x-user': user } });

test('hides other networks from a user limited to some networks', async () => {
  const { items } = await expectAnswer(await get('trader', '/api/v1/networks'), NetworkList);
  expect(items.map(({ name }) => name)).toEqual(['trade']);
  const found = await expectAnswer(await get('trader', '/api/v1/networks/search?text=org1'), NetworkSearch);
  expect([...found.items, ...found.unanswered].map(({ name }) => name)).toEqual(['trade']);
  await expectAnswer(await get('trader', '/networks/trade/api/v1/traces'), TraceList);
  for (const name of ['food', 'none']) {
    const problem = await expectProblem(
      await get('trader', `/networks/${name}/api/v1/traces`),
      404,
      'network_not_found',
    );
    expect(problem.detail).toBe(
      `There is no network “${name}” that you may see. The networks that you may see are at /networks/trade.`,
    );
  }
  await expectProblem(await get('trader', '/metrics'), 403, 'forbidden');
});

test('hides other channels from a user limited to some channels', async () => {
  const at = '/networks/food/api/v1';
  const { items } = await expectAnswer(await get('channel', `${at}/channels`), ChannelList);
  expect(items.map(({ channel }) => channel)).toEqual([CHANNEL]);
  for (const path of ['blocks', 'traces', 'leaders', 'ledgers', 'nodes', 'statistics', 'traces?channel=nothing']) {
    expect(await (await get('channel', `${at}/${path}`)).text()).not.toContain(OTHER_CHANNEL);
  }
  const { items: blocks } = await expectAnswer(await get('channel', `${at}/blocks`), BlockList);
  expect(blocks.length).toBeGreaterThan(0);
  expect(blocks.every(({ hidden }) => hidden === undefined)).toBe(true);
  await expectProblem(await get('channel', `${at}/channels/${OTHER_CHANNEL}`), 404, 'channel_not_found');
});

test('serves MCP only for the networks that a user may see, with links to their pages', async () => {
  const connect = (name: string) => mcpOverHttp(`${server.url}/networks/${name}/mcp`, { 'x-user': 'trader' }, 'legacy');
  await using client = await connect('trade');
  expect((await callTool(client, 'get_status')).data['link']).toBe(`${server.url}/networks/trade/`);
  await expect(connect('food')).rejects.toThrow('network_not_found');
});
