import { afterAll, beforeAll, expect, it } from 'vitest';
import { replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';

/** Each path of the test server answers only when it is told to. */
let server: TestServer;
let waiting: (() => void)[] = [];

beforeAll(async () => {
  server = await testServer(
    { trustedProxies: ['127.0.0.1'], limits: { clientRequestRate: 20, clientConcurrentRequests: 2 } },
    [],
    replacing({ nodes: () => new Promise((resolve) => waiting.push(() => resolve([]))) }),
  );
});
afterAll(async () => server.stop());

const from = async (client: string, path = '/version'): Promise<Response> =>
  server.get(path, { 'X-Forwarded-For': client });

it('rate-limits one client without affecting others', async () => {
  const answers = await Promise.all(Array.from({ length: 60 }, () => from('192.0.2.1')));
  const refused = answers.find(({ status }) => status === 429);
  expect(refused?.headers.get('retry-after')).toBe('1');
  expect(await refused?.json()).toMatchObject({ code: 'too_many_requests' });
  expect((await from('192.0.2.2')).status).toBe(200);
});

it('does not rate-limit the liveness probe, which can share its address with other clients', async () => {
  const answers = await Promise.all(Array.from({ length: 60 }, () => from('192.0.2.3', '/livez')));
  expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200]));
});

it('does not rate-limit requests from loopback', async () => {
  const answers = await Promise.all(Array.from({ length: 60 }, () => server.get('/version')));
  expect(answers.every(({ status }) => status === 200)).toBe(true);
});

it('limits the concurrent requests of a client', async () => {
  waiting = [];
  const running = [from('2001:db8::1', '/api/v1/nodes'), from('2001:db8::2', '/api/v1/nodes')];
  await expect.poll(() => waiting).toHaveLength(2);
  expect((await from('2001:db8::3', '/api/v1/channels')).status).toBe(429);
  expect((await from('192.0.2.2', '/api/v1/channels')).status).toBe(200);
  for (const answer of waiting) {
    answer();
  }
  expect((await Promise.all(running)).map(({ status }) => status)).toEqual([200, 200]);
  expect((await from('2001:db8::3', '/api/v1/channels')).status).toBe(200);
});

it('logs the client address from X-Forwarded-For of a trusted proxy', async () => {
  await from('192.0.2.77');
  expect(server.log.some((line) => line['client.address'] === '192.0.2.77')).toBe(true);
});

it('ignores X-Forwarded-For from an untrusted sender', async () => {
  const direct = await testServer();
  await direct.get('/version', { 'X-Forwarded-For': '192.0.2.1' });
  await direct.stop();
  expect(direct.log.find(({ msg }) => msg === 'request')).toMatchObject({ 'client.address': '127.0.0.1' });
});
