import { afterAll, beforeAll, expect, it } from 'vitest';
import { rawBytes, rawRequest, type TestServer, testServer } from '#test/kit/server/runningServer.ts';

let server: TestServer;
beforeAll(async () => void (server = await testServer({ allowedHosts: ['ftl.example'] })));
afterAll(() => server.stop());

async function sessionWith(headers: Record<string, string>): Promise<unknown> {
  return JSON.parse((await rawRequest(`${server.url}/api/v1/session`, { headers })).text);
}

it.each([{}, { Host: 'localhost:3850' }, { Host: '[::1]' }, { Origin: 'http://127.0.0.1:5173' }])(
  'makes a client on this machine an operator without sign-in: %j',
  async (headers) => {
    expect(await sessionWith(headers)).toMatchObject({ role: 'operator', signIn: { isOpenToOthers: false } });
  },
);

it.each([
  { Forwarded: 'for=192.0.2.1' },
  { 'X-Forwarded-For': '127.0.0.1' },
  { 'X-Forwarded-Host': 'ftl.example' },
  { 'X-Forwarded-Proto': 'https' },
  { Via: '1.1 proxy' },
  { 'X-Real-IP': '192.0.2.1' },
  { 'CF-Connecting-IP': '192.0.2.1' },
  { Host: 'ftl.example' },
  { Origin: 'https://ftl.example' },
  { Origin: 'null' },
])('makes the client of a proxy only a reader, and warns that the page is open: %j', async (headers) => {
  const session = await sessionWith(headers);
  expect(session).toMatchObject({ role: 'reader', signIn: { isOpenToOthers: true } });
  expect(session).not.toHaveProperty('rawLogs');
});

it("recognises nginx's bare proxy_pass by its HTTP version", async () => {
  const answer = await rawBytes(server.port, 'GET /api/v1/session HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n');
  expect(answer).toContain('"role":"reader"');
});

it('tells the client of a proxy why it may not act, and what to do', async () => {
  const { response, text } = await rawRequest(`${server.url}/api/v1/evidence.zip?txId=abcdef12`, {
    headers: { Via: '1.1 proxy' },
  });
  expect(response.statusCode).toBe(403);
  expect(text).toMatch(/not through a proxy.*ftl user add/);
});
