import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest';
import { MINUTE_MS } from '#base/timeUnits.ts';
import { ApiProblem } from '../http/problems.ts';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { MonitoredServers, NODE, NODE_PATH, until } from '#test/kit/server/monitoredServers.ts';
import { targetAt } from '#test/kit/server/nodeTargets.ts';
import { rawRequest, type TestServer } from '#test/kit/server/runningServer.ts';
import { LogSpecState, MonitoringState, NodeHealth } from './schemas.ts';

const stack = new AsyncDisposableStack();
afterAll(() => stack.disposeAsync());
let servers: MonitoredServers;
beforeEach(() => (servers = new MonitoredServers()));
afterEach(() => servers[Symbol.asyncDispose]());

const change = (server: TestServer, body: object | string, headers: Record<string, string> = {}): Promise<Response> =>
  fetch(`${server.url}${NODE_PATH}/logspec`, {
    method: 'PUT',
    headers: { 'Content-Type': 'application/json', ...headers },
    body: typeof body === 'string' ? body : JSON.stringify(body),
  });
/** Returns the temporary log specification that the node's health route reports. */
const changeOf = async (server: TestServer) =>
  (await expectAnswer(await server.get(`${NODE_PATH}/health`), NodeHealth)).logSpecChange;

describe('log specification routes', () => {
  it('reads a log spec, changes it temporarily, and restores it on DELETE and at shutdown', async () => {
    const { url, levels } = await servers.node();
    const server = await servers.serve({ targets: () => [targetAt(url, NODE)] });
    const read = async () => expectAnswer(await server.get(`${NODE_PATH}/logspec`), LogSpecState);
    expect(await read()).toEqual({ spec: 'info', change: null });
    const before = Date.now();
    const state = await expectAnswer(await change(server, { spec: 'gossip=DEBUG:info', minutes: 5 }), LogSpecState);
    expect(state).toMatchObject({ spec: 'gossip=debug:info', change: { restores: 'info', by: 'operator' } });
    expect(Date.parse(state.change!.until)).toBeGreaterThanOrEqual(before + 5 * MINUTE_MS);
    expect(await read()).toEqual(state);
    expect(levels.spec).toBe('gossip=debug:info');
    const back = await fetch(`${server.url}${NODE_PATH}/logspec`, { method: 'DELETE' });
    expect(await expectAnswer(back, LogSpecState)).toEqual({ spec: 'info', change: null });
    expect(levels.spec).toBe('info');
    await change(server, { spec: 'debug', minutes: 5 });
    await server.close();
    expect(levels.spec).toBe('info');
  });

  it('refuses to replace or end a temporary log spec that the client has not seen', async () => {
    const { url, levels } = await servers.node();
    const server = await servers.serve({ targets: () => [targetAt(url, NODE)] });
    const set = (spec: string, minutes: number, seen: string | null) => change(server, { spec, minutes, seen });
    const restore = (seen: string) => fetch(`${server.url}${NODE_PATH}/logspec?seen=${seen}`, { method: 'DELETE' });
    const first = (await expectAnswer(await set('gossip=debug:info', 5, null), LogSpecState)).change!.until;
    expect(await expectProblem(await set('warn', 10, null), 409, 'decided_meanwhile')).toMatchObject({ latest: first });
    expect(levels.spec).toBe('gossip=debug:info');
    const second = (await expectAnswer(await set('warn', 10, first), LogSpecState)).change!.until;
    await expectProblem(await restore(first), 409, 'decided_meanwhile');
    expect(await expectAnswer(await restore(second), LogSpecState)).toEqual({ spec: 'info', change: null });
    // A change that has ended disturbs nobody.
    await expectAnswer(await set('debug', 5, second), LogSpecState);
  });

  it('allows only operators to change a log spec', async () => {
    const { url, levels } = await servers.node();
    for (const authorize of [() => ({ name: 'eve', role: 'reader' as const }), () => ({ name: 'nobody' })]) {
      const server = await servers.serve({ targets: () => [targetAt(url, NODE)] }, { authorize });
      const state = await expectAnswer(await server.get('/api/v1/monitoring'), MonitoringState);
      expect(state.mayChange).toBe(false);
      await expectAnswer(await server.get(`${NODE_PATH}/logspec`), LogSpecState);
      await expectProblem(await change(server, { spec: 'debug', minutes: 5 }), 403, 'forbidden');
      await expectProblem(await fetch(`${server.url}${NODE_PATH}/logspec`, { method: 'DELETE' }), 403, 'forbidden');
    }
    const closed = await servers.serve(
      { targets: () => [targetAt(url, NODE)] },
      {
        authorize: () => {
          throw new ApiProblem('unauthenticated');
        },
      },
    );
    for (const path of ['/api/v1/monitoring', '/api/v1/alerts', `${NODE_PATH}/logspec`, `${NODE_PATH}/metrics`]) {
      await expectProblem(await closed.get(path), 401, 'unauthenticated');
    }
    const named = await servers.serve(
      { targets: () => [targetAt(url, NODE)] },
      { authorize: () => ({ name: 'alice', role: 'operator' }) },
    );
    const state = await expectAnswer(await change(named, { spec: 'debug', minutes: 5 }), LogSpecState);
    expect(state.change?.by).toBe('alice');
    await named.close();
    expect(levels.spec).toBe('info');
  });

  it.each([
    [{ spec: 'debug' }, 'minutes'],
    [{ spec: 'debug', minutes: 0 }, 'minutes'],
    [{ spec: 'debug', minutes: 241 }, 'minutes'],
    [{ spec: 'debug', minutes: 1.5 }, 'minutes'],
    [{ spec: '', minutes: 1 }, 'spec'],
    [{ spec: 'x'.repeat(2049), minutes: 1 }, 'spec'],
    [{ spec: 'debug', minutes: 1, forever: true }, 'forever'],
    [[], ''],
  ])('rejects the invalid request body %j', async (body, path) => {
    const { url, levels } = await servers.node();
    const server = await servers.serve({ targets: () => [targetAt(url, NODE)] });
    const problem = await expectProblem(await change(server, body), 400, 'invalid_request');
    expect(problem.issues?.map((issue) => issue.path)).toContain(path);
    expect(levels.spec).toBe('info');
  });

  it('returns the node’s error message when it rejects a log spec', async () => {
    const { url } = await servers.node();
    const server = await servers.serve({ targets: () => [targetAt(url, NODE)] });
    const problem = await expectProblem(await change(server, { spec: 'a=loud', minutes: 1 }), 400, 'log_spec_refused');
    expect(problem.detail).toBe("invalid logging specification 'a=loud': bad segment 'a=loud'");
  });

  it('returns 503 and changes nothing when the previous log spec cannot be saved', async () => {
    const { url, levels } = await servers.node();
    // A file is used as the folder's path, so that saving fails.
    const inTheWay = fileURLToPath(import.meta.url);
    const server = await servers.serve({ targets: () => [targetAt(url, NODE)], logSpecFolder: inTheWay });
    const problem = await expectProblem(await change(server, { spec: 'debug', minutes: 1 }), 503, 'log_spec_not_kept');
    expect(problem.detail).toMatch(/^FTL cannot save .* \(\w+\), so it did not change anything\.$/);
    expect(problem.detail).not.toContain(inTheWay);
    expect(levels.spec).toBe('info');
  });

  it('shows in the node’s health why a log spec could not be restored yet', async () => {
    const { url } = await servers.node();
    const folder = mkdtempSync(join(tmpdir(), 'ftl-log-specs-'));
    stack.defer(() => rmSync(folder, { recursive: true, force: true }));
    const server = await servers.serve({ targets: () => [targetAt(url, NODE)], logSpecFolder: folder });
    await change(server, { spec: 'debug', minutes: 10 });
    expect(await changeOf(server)).toMatchObject({ spec: 'debug', restores: 'info', by: 'operator', problem: null });
    // Simulates a change that expired while FTL was stopped, on a node that is now unreachable.
    const [file = ''] = readdirSync(folder);
    const entry = JSON.parse(readFileSync(join(folder, file), 'utf8')) as object;
    writeFileSync(join(folder, file), JSON.stringify({ ...entry, until: 0 }));
    const late = await servers.serve({
      targets: () => [targetAt(new URL('http://127.0.0.1:1'), NODE)],
      logSpecFolder: folder,
    });
    const notYet = await until(
      () => changeOf(late),
      (one) => one?.problem !== null,
    );
    expect(notYet?.problem).toBe(`${NODE} is unreachable: connection refused`);
  });

  it('rejects a body that is not JSON or too large, and a foreign Host header', async () => {
    const { url, levels } = await servers.node();
    const server = await servers.serve({ targets: () => [targetAt(url, NODE)] });
    const form = { 'Content-Type': 'text/plain' };
    const body = JSON.stringify({ spec: 'debug', minutes: 1 });
    await expectProblem(await change(server, body, form), 415, 'body_not_json');
    await expectProblem(await change(server, '{"spec":'), 415, 'body_not_json');
    await expectProblem(await change(server, '"debug"'), 415, 'body_not_json');
    for (const size of [20_000, 2_000_000]) {
      await expectProblem(await change(server, ' '.repeat(size) + body), 413, 'body_too_large');
    }
    // The refusal is logged with the client's address.
    const logged = await until(
      () => Promise.resolve(server.log.filter((line) => line['error.code'] === 'body_too_large')),
      (lines) => lines.length === 2,
    );
    expect(logged.map((line) => line['client.address'])).toEqual(['127.0.0.1', '127.0.0.1']);
    const { response } = await rawRequest(`${server.url}${NODE_PATH}/logspec`, {
      method: 'PUT',
      headers: { Host: 'evil.example', 'Content-Type': 'application/json' },
      body,
    });
    expect(response.statusCode).toBe(421);
    expect(levels.spec).toBe('info');
  });

  it.each([
    ['a page of another site', { Origin: 'https://evil.example', 'Sec-Fetch-Site': 'cross-site' }, 403],
    ['a page of another port of this machine', { Origin: 'http://localhost:8000', 'Sec-Fetch-Site': 'same-site' }, 403],
    ['an older browser, for another site', { Origin: 'https://evil.example' }, 403],
    ['an older browser, for another port', { Origin: 'http://localhost:8000' }, 403],
    ['a page without an origin', { Origin: 'null' }, 403],
    ['the server’s own page', { Origin: 'http://localhost', 'Sec-Fetch-Site': 'same-origin' }, 200],
    ['an older browser, for the server’s own page', { Origin: 'http://localhost' }, 200],
    ['a page behind a proxy with a name of its own', { Origin: 'https://ftl.example' }, 403],
    ['a page behind a proxy that adds no header', { Origin: 'http://192.0.2.1', 'Sec-Fetch-Site': 'same-origin' }, 403],
    ['a program behind a proxy', { 'X-Forwarded-For': '192.0.2.1' }, 403],
    ['a program', {}, 200],
  ])('checks the origin of PUT and DELETE requests from %s', async (_who, origin, status) => {
    const { url, levels } = await servers.node();
    const monitoring = { targets: () => [targetAt(url, NODE)] };
    const server = await servers.serve(monitoring, { allowedHosts: ['ftl.example'] });
    const ask = async (method: string, body?: string): Promise<number | undefined> => {
      const headers = { Host: 'localhost', 'Content-Type': 'application/json', ...origin };
      const options = { method, headers, ...(body === undefined ? {} : { body }) };
      return (await rawRequest(`${server.url}${NODE_PATH}/logspec`, options)).response.statusCode;
    };
    expect(await ask('PUT', '{"spec":"debug","minutes":1}')).toBe(status);
    expect(levels.spec).toBe(status === 200 ? 'debug' : 'info');
    expect(await ask('DELETE')).toBe(status);
    expect(levels.spec).toBe('info');
  });

  it('accepts a change from an operator whose page is behind a proxy with a name of its own', async () => {
    const { url, levels } = await servers.node();
    const server = await servers.serve(
      { targets: () => [targetAt(url, NODE)] },
      { allowedHosts: ['ftl.example'], authorize: () => ({ name: 'ann', role: 'operator' }) },
    );
    const headers = { Host: 'localhost', 'Content-Type': 'application/json', Origin: 'https://ftl.example' };
    const body = '{"spec":"debug","minutes":1}';
    await rawRequest(`${server.url}${NODE_PATH}/logspec`, { method: 'PUT', headers, body });
    expect(levels.spec).toBe('debug');
  });

  it('changes nothing and keeps serving when the client disconnects mid-request', async () => {
    const { url, levels } = await servers.node();
    const server = await servers.serve({ targets: () => [targetAt(url, NODE)] });
    for (const left of ['{"spec":', ' '.repeat(17_000)]) {
      const socket = connect(server.port, '127.0.0.1');
      const head = `PUT ${NODE_PATH}/logspec HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 99999\r\n\r\n`;
      socket.write(head + left, () => socket.resetAndDestroy());
    }
    await until(
      () => Promise.resolve(server.log.filter((line) => line['http.request.method'] === 'PUT')),
      (lines) => lines.length === 2,
    );
    await expectAnswer(await server.get(`${NODE_PATH}/logspec`), LogSpecState);
    expect(levels.spec).toBe('info');
  });

  it('returns 502 with the reason when the node is unreachable', async () => {
    const gone = await servers.node();
    await gone.operations.stop();
    const server = await servers.serve({ targets: () => [targetAt(gone.url, NODE)] });
    for (const answer of [
      await server.get(`${NODE_PATH}/logspec`),
      await change(server, { spec: 'debug', minutes: 1 }),
    ]) {
      expect(answer.headers.get('retry-after')).toBe('5');
      const problem = await expectProblem(answer, 502, 'monitoring_unavailable');
      expect(problem.detail).toBe(`${NODE} is unreachable: connection refused.`);
    }
  });
});
