import { expect, it } from 'vitest';
import { expectAnswer } from '#test/kit/server/answers.ts';
import { foundPeer, inventoryCheckpoints, inventoryOf } from '#test/kit/server/inventories.ts';
import { MonitoredServers, NODE } from '#test/kit/server/monitoredServers.ts';
import type { TestServer } from '#test/kit/server/runningServer.ts';
import { answers, rawStandIn, standIn } from '#test/kit/server/standIn.ts';
import { stored } from '#test/kit/trace/exampleNetwork.ts';
import { PROBE_PREFIX, type ProbeState } from '#trace/record/probe.ts';
import { verbatim } from '#trace/texts/phrases.ts';
import { messageOf } from '#trace/texts/render.ts';
import { SourceList } from './schemas.ts';

const sourcesOf = async (server: TestServer) => expectAnswer(await server.get('/api/v1/sources'), SourceList);
const lacking = (words: string) => ({ state: 'lacking', step: { message: expect.stringContaining(words) } });

it('lists the nodes found in log files, and says how to add their metrics', async () => {
  await using servers = new MonitoredServers();
  const { nodes } = await sourcesOf(await servers.serve({}));
  expect(nodes.filter(({ name }) => name === NODE)).toMatchObject([
    { log: { state: 'read' }, metrics: lacking('--operations'), container: null },
  ]);
});

it('scrapes discovered nodes, and raises no alert for a dead port or for metrics that are off', async () => {
  const health = { '/healthz': { status: 'OK' } };
  await using whole = await standIn(answers({ ...health, '/metrics': '# TYPE up gauge\nup 1\n' }));
  await using withoutMetrics = await standIn(answers(health));
  await using dead = await rawStandIn((socket) => socket.destroy());
  await using servers = new MonitoredServers();
  const server = await servers.serve({ scraper: { intervalMs: 50, keepMs: 5000 }, ownAlerts: { downMs: 0 } });
  const found = [whole, withoutMetrics, dead].map(({ url }, index) => foundPeer(index + 1, { operations: url.origin }));
  await server.store.append([], inventoryCheckpoints(inventoryOf(found)));
  await expect
    .poll(async () =>
      (await sourcesOf(server)).nodes.filter(({ container }) => container).map(({ metrics }) => metrics),
    )
    .toMatchObject([{ state: 'read' }, lacking('metrics.provider'), lacking('publish that port')]);
  // By the third scrape, the rules have been evaluated with the first.
  await expect.poll(async () => (await server.get('/metrics')).text()).toMatch(/result="bad_answer"\} ([3-9]|\d\d)/);
  expect(await (await server.get('/api/v1/alerts')).text()).not.toMatch(/FtlPeerDown|FtlMetricsUnreadable/);
});

it("shows a limited account only its own nodes, without other channels or the sources' messages", async () => {
  await using servers = new MonitoredServers();
  const visibility = { organizations: ['Org1MSP'], channels: ['mychannel'] };
  const server = await servers.serve({}, { authorize: () => ({ name: 'ann', role: 'reader', visibility }) });
  const secret = verbatim('secret');
  const found = [
    foundPeer(1, { channels: ['mychannel', 'secret'], lacks: { log: secret } }),
    foundPeer(1, { id: 'secret', name: 'secret', kind: 'chaincode' }),
    foundPeer(2, { channels: ['mychannel'] }),
  ];
  await server.store.append([], inventoryCheckpoints(inventoryOf(found, { name: 'secret', problems: [secret] })));
  await expect
    .poll(async () => (await sourcesOf(server)).nodes[0])
    .toMatchObject({ name: NODE, log: lacking('without limits'), blocks: { channels: ['mychannel'] } });
  expect(JSON.stringify(await sourcesOf(server))).not.toMatch(/secret|Org2MSP/);
});

it('shows no coverage for a node whose container is gone, unless the node has written records since', async () => {
  await using servers = new MonitoredServers();
  const server = await servers.serve({});
  const peer = async () => (await sourcesOf(server)).nodes.find(({ name }) => name === NODE)!;
  const { id, log } = await peer();
  const exitAfter = (ms: number) =>
    stored((Date.parse(log.lastRecordAt!) + ms) * 1000, null, {
      point: 'container.event',
      source: 'record',
      container: { event: 'exited', node: id, role: 'peer', workload: NODE },
    });
  await server.store.append([exitAfter(-5000)], inventoryCheckpoints(inventoryOf([])));
  await expect.poll(async () => (await sourcesOf(server)).sources).toHaveLength(1);
  expect((await peer()).log.state).toBe('read');
  await server.store.append([exitAfter(0)]);
  await expect
    .poll(peer)
    .toMatchObject({ log: lacking('no longer finds it'), blocks: { state: 'none' }, metrics: { state: 'none' } });
});

it.each([
  ['says which nodes the probes may miss', undefined, true],
  [
    'hides from a limited account which nodes the probes may miss',
    { organizations: ['Org1MSP'], channels: ['mychannel'] },
    false,
  ],
])('%s', async (_, visibility, isShown) => {
  await using servers = new MonitoredServers();
  const server = await servers.serve(
    {},
    { authorize: () => ({ name: 'ann', role: 'reader', ...(visibility && { visibility }) }) },
  );
  const gaps = [messageOf(verbatim('FTL may miss peers of secret'))];
  const state: ProbeState = { scope: 'all', savedAt: Date.now(), covered: {}, nodes: [], gaps };
  await server.store.append([], new Map([[`${PROBE_PREFIX}test`, JSON.stringify(state)]]));
  expect((await sourcesOf(server)).probeGaps).toEqual(isShown ? gaps : undefined);
});
