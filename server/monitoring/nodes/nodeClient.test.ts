import { readFileSync } from 'node:fs';
import { afterAll, describe, expect, it } from 'vitest';
import { recordedBody } from '#test/kit/monitoring/operationsBodies.ts';
import { operationsService } from '#test/kit/monitoring/operationsService.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import { answers, standIn } from '#test/kit/server/standIn.ts';
import { MonitoringError } from '../monitoringError.ts';
import { NodeClient } from './nodeClient.ts';
import type { NodeTarget } from './nodeTarget.ts';

const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());

const tls = tlsMaterial();
const client = new NodeClient({ timeoutMs: 20_000 });
const withCertificate = new NodeClient({ tls: { ca: tls.ca, ...tls.client }, timeoutMs: 20_000 });
const withoutCertificate = new NodeClient({ tls: { ca: tls.ca }, timeoutMs: 20_000 });

const NODE = 'peer0.org1.example.com';
type Answers = Parameters<typeof answers>[0];
async function node(paths: Answers): Promise<NodeTarget> {
  return targetAt(stack.use(await standIn(answers(paths))).url);
}
const status =
  (code: number, body = ''): Extract<Answers[string], (...all: never) => unknown> =>
  (_, response) =>
    void response.writeHead(code).end(body);

describe.each([
  ['over HTTP', undefined, client],
  ['over HTTPS, with a client certificate', tls, withCertificate],
])('an FTL node %s', (_, material, asking) => {
  it('reads health, version, metrics and log spec, and sets a new log spec', async () => {
    const { url, operations, levels } = stack.use(await operationsService({}, material));
    const target = targetAt(url);
    expect(await asking.health(target)).toEqual([]);
    operations.health.register('kafka', () => [{ component: 'kafka', reason: 'gone' }]);
    expect(await asking.health(target)).toEqual([{ component: 'kafka', reason: 'gone' }]);
    expect(await asking.version(target)).toBe('v9.8.7');
    expect(await asking.metrics(target)).toContain('# TYPE process_cpu_seconds_total counter\n');
    expect(await asking.logSpec(target)).toBe('info');
    await asking.putLogSpec(target, 'b=debug:a,c=WARNING');
    expect(await asking.logSpec(target)).toBe('a=warn:b=debug:c=warn:info');
    await expect(asking.putLogSpec(target, 'a=loud')).rejects.toMatchObject({
      code: 'refused',
      message: "invalid logging specification 'a=loud': bad segment 'a=loud'",
    });
    expect(levels.spec).toBe('a=warn:b=debug:c=warn:info');
  });
});

it('reaches a node behind a proxy under its path prefix', async () => {
  const { url } = stack.use(await operationsService());
  const proxy = stack.use(
    await standIn((request, response) => {
      const path = /^\/org1\/peer0(\/.*)$/.exec(request.url ?? '')?.[1];
      const passed = path === undefined ? null : fetch(new URL(path, url));
      void passed?.then(async (answer) => response.writeHead(answer.status).end(await answer.text()));
      if (passed === null) {
        response.writeHead(404).end();
      }
    }),
  );
  const target = targetAt(new URL('/org1/peer0/', proxy.url));
  expect(await client.health(target)).toEqual([]);
  expect(await client.version(target)).toBe('v9.8.7');
  expect(await client.metrics(target)).toContain('# TYPE process_cpu_seconds_total counter\n');
  expect(await client.logSpec(target)).toBe('info');
});

describe('a node with TLS', () => {
  it('reads health and version without a client certificate, but needs one for metrics and log spec', async () => {
    const target = targetAt(stack.use(await operationsService({}, tls)).url);
    expect(await withoutCertificate.health(target)).toEqual([]);
    expect(await withoutCertificate.version(target)).toBe('v9.8.7');
    for (const call of [
      withoutCertificate.metrics(target),
      withoutCertificate.logSpec(target),
      withoutCertificate.putLogSpec(target, 'debug'),
    ]) {
      await expect(call).rejects.toMatchObject({
        code: 'unauthorized',
        message: expect.stringMatching(
          /^peer0\S+ requires a client certificate for \/\w+; pass one with --operations-certificate and --operations-key$/,
        ),
      });
    }
  });

  it('reports a rejected client certificate', async () => {
    const other = tlsMaterial();
    const stranger = new NodeClient({ tls: { ca: tls.ca, ...other.client }, timeoutMs: 20_000 });
    const target = targetAt(stack.use(await operationsService({}, tls)).url);
    await expect(stranger.metrics(target)).rejects.toThrow(
      `${NODE} is unreachable: connection reset; it may have rejected the client certificate`,
    );
    const proxied = await node({ '/metrics': status(403) });
    await expect(stranger.metrics(proxied)).rejects.toThrow(
      'status 403 for /metrics: it rejected the client certificate',
    );
  });

  it('accepts a server certificate for the node’s name, whatever its address', async () => {
    const { url } = stack.use(await standIn(answers({ '/healthz': { status: 'OK' } }), tls.client));
    expect(await withCertificate.health(targetAt(url, 'client'))).toEqual([]);
    await expect(withCertificate.health(targetAt(url))).rejects.toThrow('its certificate is for another name');
  });
});

describe('Go nodes', () => {
  const READ = new URL('../../../test/vectors/operations/', import.meta.url);
  it.each(['peer', 'orderer'] as const)('parses the recorded responses of a Go %s', async (kind) => {
    const target = await node({
      // The responses are in the format that fabric-lib-go writes.
      '/healthz': '{"status":"OK","time":"2026-11-21T00:23:07.866339551Z"}',
      '/version': '{"CommitSHA":"development build","Version":"latest"}',
      '/logspec': '{"spec":"blkstorage=debug:common.deliver=debug:info"}\n',
      '/metrics': recordedBody(kind),
    });
    expect(await client.health(target)).toEqual([]);
    expect(await client.version(target)).toBe('latest');
    expect(await client.logSpec(target)).toBe('blkstorage=debug:common.deliver=debug:info');
    expect(await client.metrics(target)).toBe(readFileSync(new URL(`go-${kind}.prom`, READ), 'utf8'));
  });

  it('reports that TLS is required when a Go node rejects plain HTTP', async () => {
    const refusing = status(400, 'Client sent an HTTP request to an HTTPS server.\n');
    await expect(client.health(await node({ '/healthz': refusing }))).rejects.toThrow(
      'it requires TLS, so its target needs the label __scheme__: https',
    );
  });
});

const failing = (body: object) => status(503, JSON.stringify(body));

describe('health', () => {
  it('returns at most 100 failed checks, with reasons truncated to 512 characters', async () => {
    const checks = Array.from({ length: 200 }, (_, index) => ({ component: `c${index}`, reason: 'x'.repeat(1000) }));
    const told = await client.health(await node({ '/healthz': failing({ status: 'bad', failed_checks: checks }) }));
    expect(told).toHaveLength(100);
    expect(told[7]).toEqual({ component: 'c7', reason: 'x'.repeat(512) });
  });

  it('returns a failed check when the node is unhealthy without giving a reason', async () => {
    for (const failed_checks of [[], null, undefined]) {
      const target = await node({ '/healthz': failing({ status: 'Service Unavailable', failed_checks }) });
      expect(await client.health(target)).toEqual([{ component: 'healthz', reason: 'Service Unavailable' }]);
    }
    expect(await client.health(await node({ '/healthz': { status: 'Starting' } }))).toHaveLength(1);
  });
});

describe('unexpected responses', () => {
  it.each([
    ['not JSON', '<html>'],
    ['JSON of another kind', { hello: 'world' }],
    ['a list', []],
    ['empty', ''],
    ['null', 'null'],
  ])('rejects a response body that is %s', async (_, body) => {
    const target = await node({ '/healthz': body, '/version': body, '/logspec': body, '/metrics': body });
    for (const call of [client.health(target), client.version(target), client.logSpec(target)]) {
      await expect(call).rejects.toMatchObject({
        code: 'bad_answer',
        message: `${NODE} sent a response that is not from an operations service`,
      });
    }
    await expect(client.metrics(target)).rejects.toThrow('did not return Prometheus metrics at /metrics');
  });

  it.each([301, 302, 404, 500])('rejects a response with status %i', async (code) => {
    const target = await node({ '/healthz': status(code), '/metrics': status(code), '/logspec': status(code) });
    for (const call of [client.health(target), client.metrics(target), client.putLogSpec(target, 'info')]) {
      await expect(call).rejects.toMatchObject({ code: 'bad_answer', message: expect.stringContaining(`${code}`) });
    }
  });

  it('names the metrics.provider setting when /metrics returns 404', async () => {
    const { url } = stack.use(await operationsService({ metrics: { provider: 'disabled' } }));
    await expect(client.metrics(targetAt(url))).rejects.toThrow(
      'status 404 for /metrics: set metrics.provider to prometheus in its configuration',
    );
  });

  it('rejects oversized responses', async () => {
    const long = 'x'.repeat(9 * 1024 * 1024);
    const target = await node({ '/healthz': long, '/metrics': `# TYPE x gauge\n${long}` });
    await expect(client.health(target)).rejects.toMatchObject({ code: 'too_large' });
    await expect(client.metrics(target)).rejects.toMatchObject({ code: 'too_large' });
    const specLong = await node({ '/logspec': { spec: 'x'.repeat(9000) } });
    await expect(client.logSpec(specLong)).rejects.toBeInstanceOf(MonitoringError);
  });
});

describe('the reuse of responses', () => {
  const { signal } = new AbortController();

  it('counts any response as a sign of life, but not an earlier one or a failure', async () => {
    const target = await node({ '/metrics': status(500), '/logspec': (request) => void request.socket.destroy() });
    const before = performance.now();
    await expect(client.metrics(target)).rejects.toThrow('status 500');
    expect(client.hasRespondedSince(target, before)).toBe(true);
    const after = performance.now();
    await expect(client.logSpec(target)).rejects.toThrow('unreachable');
    expect(client.hasRespondedSince(target, after)).toBe(false);
  });

  it('takes the version from the last ping, until a request fails', async () => {
    let release = 0;
    const target = await node({
      '/version': (_, response) => void response.end(JSON.stringify({ Version: `v${++release}` })),
      '/logspec': (request) => void request.socket.destroy(),
    });
    await client.ping(target, 20_000, signal);
    expect(await client.version(target)).toBe('v1');
    await expect(client.logSpec(target)).rejects.toThrow('unreachable');
    expect(await client.version(target)).toBe('v2');
  });
});
