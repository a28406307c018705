import type { RequestListener } from 'node:http';
import { pino } from 'pino';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { StoredRecord } from '#trace/record/record.ts';
import { buildNetwork } from '#trace/topology/buildNetwork.ts';
import { NEVER_STARVED, starvedIf } from '#test/kit/monitoring/starvation.ts';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import { standIn } from '#test/kit/server/standIn.ts';
import { NodeClient } from '../nodes/nodeClient.ts';
import type { NodeTarget } from '../nodes/nodeTarget.ts';
import { PrometheusClient } from '../prometheus/prometheusClient.ts';
import { NodeProbes } from './nodeProbes.ts';

const WAIT = { timeout: 20_000, interval: 20 };

/** Starts the probes, and returns the records that they write. */
function probing(
  targets: readonly NodeTarget[],
  prometheus: URL | null = null,
  watchStarvation = NEVER_STARVED,
): string[] {
  const written: string[] = [];
  const append = (records: readonly StoredRecord[]) => {
    written.push(
      ...records.map(({ record: { ftl } }) =>
        (ftl.trait ? Object.values(ftl.trait) : [ftl.event, ftl.stage, ftl.error]).join(' ').trim(),
      ),
    );
    return Promise.resolve({ added: records.length, known: 0 });
  };
  const probes = new NodeProbes(
    { intervalMs: 20, timeoutMs: 1000 },
    {
      store: { append, nodes: () => Promise.resolve([]), network: () => Promise.resolve(buildNetwork([])) },
      logger: pino({ level: 'silent' }),
      targets: () => targets,
      client: new NodeClient({ timeoutMs: 5000, watchStarvation }),
      prometheus: prometheus && new PrometheusClient({ url: prometheus.href, timeoutMs: 5000 }),
    },
  );
  probes.start();
  onTestFinished(() => probes.close());
  return written;
}

async function server(answer: RequestListener) {
  let requests = 0;
  const started = await standIn((request, response) => {
    requests++;
    answer(request, response);
  });
  onTestFinished(() => started[Symbol.asyncDispose]());
  const isAsked = async (): Promise<void> => {
    await expect.poll(() => requests, WAIT).toBeGreaterThan(3);
  };
  return { ...started, isAsked };
}

test('distinguishes a node that hangs from one whose port is closed', async () => {
  let hangs = false;
  const node = await server((_, response) => void (hangs || response.writeHead(404).end()));
  const written = probing([targetAt(node.url, 'o1', 'orderer')]);
  await node.isAsked();
  hangs = true;
  await expect.poll(() => written, WAIT).toEqual(['not_answering began o1 did not respond: the request timed out']);
  await node[Symbol.asyncDispose]();
  await expect.poll(() => written.at(-1), WAIT).toBe('not_answering lasts o1 did not respond: connection refused');
});

test('pings only a node that has responded to no other request meanwhile', async () => {
  const node = await server((_, response) => void response.writeHead(404).end());
  const [scraped, other] = [targetAt(node.url, 'o1', 'orderer'), targetAt(node.url, 'o2', 'orderer')];
  using responded = vi
    .spyOn(NodeClient.prototype, 'hasRespondedSince')
    .mockImplementation((target) => target === scraped);
  using ping = vi.spyOn(NodeClient.prototype, 'ping');
  const written = probing([scraped, other]);
  await node.isAsked();
  expect(responded).toHaveBeenCalledWith(scraped, expect.any(Number));
  expect(new Set(ping.mock.calls.map(([target]) => target))).toEqual(new Set([other]));
  expect(written).toEqual([]);
});

test('records no timeout during which FTL itself was starved, but records a closed port', async () => {
  let [requests, hangsAfter] = [0, Infinity];
  const node = await server(({ url }, response) => {
    if (url !== '/version' || ++requests <= hangsAfter) {
      response.writeHead(404).end();
    }
  });
  const written = probing(
    [targetAt(node.url, 'o1', 'orderer')],
    null,
    starvedIf(() => true),
  );
  await node.isAsked();
  hangsAfter = requests;
  // The third request is sent after two timeouts, which would have been recorded.
  await expect.poll(() => requests, WAIT).toBeGreaterThan(hangsAfter + 2);
  expect(written).toEqual([]);
  await node[Symbol.asyncDispose]();
  await expect.poll(() => written.at(-1), WAIT).toMatch(/connection refused$/);
});

test('records a failed check of CouchDB until it passes', async () => {
  let failed = [{ component: 'couchdb', reason: 'failed to connect to couch db' }];
  const node = await server((_, response) => {
    response.writeHead(failed.length === 0 ? 200 : 503);
    response.end(JSON.stringify({ status: failed.length === 0 ? 'OK' : 'Service Unavailable', failed_checks: failed }));
  });
  const written = probing([targetAt(node.url)]);
  await expect.poll(() => written, WAIT).toEqual(['state_database_unreachable began failed to connect to couch db']);
  failed = [];
  await expect.poll(() => written.slice(1), WAIT).toEqual(['state_database_unreachable ended']);
});

test.each([
  ['Get "http://h:1/metrics": dial tcp 10.0.0.1:1: connect: connection refused', 'connection refused'],
  ['Get "http://h:1/metrics": context deadline exceeded', 'the request timed out'],
])('records the Prometheus scrape error %s as a failed probe', async (error, reason) => {
  const labels = { instance: 'h:1', job: 'fabric', node: 'p1', msp: 'Org1MSP', kind: 'peer' };
  let lastError = '';
  const prometheus = await server((_, response) => {
    const result = [{ metric: labels, value: [0, lastError === '' ? '1' : '0'] }];
    response.end(JSON.stringify({ data: { result, activeTargets: [{ labels, lastError }] } }));
  });
  const written = probing([], prometheus.url);
  await prometheus.isAsked();
  lastError = error;
  await expect.poll(() => written, WAIT).toEqual([`not_answering began p1 did not respond: ${reason}`]);
  lastError = '';
  await expect.poll(() => written.slice(1), WAIT).toEqual(['not_answering ended']);
});

test('records a change of the log levels, but not the first levels, another spelling or a refused request', async () => {
  const specs = ['warn', 'WARNING', null, 'warn', 'debug', 'debug', 'warn'];
  const node = await server(({ url }, response) => {
    const spec = url === '/logspec' ? specs.shift() : null;
    response.writeHead(spec ? 200 : 401).end(JSON.stringify({ spec }));
  });
  const written = probing([targetAt(node.url, 'o1', 'orderer')]);
  await expect.poll(() => written, WAIT).toEqual(['logging warn debug', 'logging debug warn']);
});
