import { connect } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { txIdAt } from '#test/kit/server/ledgerWithContents.ts';
import { type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { LARGE_EXPORT, largeLedger, stalledDownload } from '#test/kit/server/stalledDownload.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { ServerOptions } from '../../options.ts';
import { LIMITS } from '../limits.ts';

const folder = temporaryFolder();
const storeFile = join(folder.path, 'ftl.db');
beforeAll(async () => (await testServer({ storeFile }, largeLedger())).stop());
afterAll(folder.remove);

async function serverWith({ limits, ...options }: Partial<ServerOptions>): Promise<TestServer> {
  const server = await testServer(
    {
      storeFile,
      authorize: ({ headers }) => ({ name: String(headers['x-user']), contents: true }),
      // The timeout of idle connections would free the places too, but minutes later.
      limits: { idleMs: 0, ...limits },
      ...options,
    },
    [],
  );
  onTestFinished(() => server.stop());
  return server;
}

const stall = ({ url }: TestServer, user: string, path: string = LARGE_EXPORT.path) =>
  stalledDownload(url + path, { headers: { 'x-user': user } });
const search = async (server: TestServer) => (await server.get('/api/v1/traces?limit=1')).status;

async function inFlight(server: TestServer): Promise<number> {
  const text = await (await server.get('/metrics')).text();
  return Number(/^ftl_server_http_requests_in_flight (\d+)/m.exec(text)?.[1]);
}

it.each([
  ['the main thread', { readWorkers: 0 }],
  ['a worker', { longReadMs: 0 }],
])('answers a search beside sixteen stalled downloads in %s, which can still be finished', async (_place, limits) => {
  const server = await serverWith({ limits });
  const downloads = await Promise.all(
    Array.from({ length: LIMITS.runningReads }, (_, n) => stall(server, `user${n % 2}`)),
  );
  expect(await search(server)).toBe(200);
  expect([await downloads[0]!.resume(), await downloads[15]!.resume()]).toEqual([LARGE_EXPORT.rows, LARGE_EXPORT.rows]);
});

it('does not count a stalled download as a concurrent request', async () => {
  const server = await serverWith({ limits: { concurrentRequests: 1, readWorkers: 0 } });
  const download = await stall(server, 'ann');
  await expect.poll(() => search(server)).toBe(200);
  expect(await download.resume()).toBe(LARGE_EXPORT.rows);
  await expect.poll(() => inFlight(server)).toBe(0);
});

it('cuts off a download of the account with the most stalled ones if there are too many', async () => {
  const server = await serverWith({ limits: { slowResponses: 3, stalledMs: 0, runningReads: 1, readWorkers: 0 } });
  const downloads = [];
  for (const user of ['ann', 'ben', 'ben', 'cem']) {
    downloads.push(await stall(server, user));
  }
  expect(await search(server)).toBe(200);
  const [ann, ben, benAgain, cem] = await Promise.all(downloads.map(({ resume }) => resume()));
  const { rows } = LARGE_EXPORT;
  expect([ann, new Set([ben, benAgain]), cem]).toEqual([rows, new Set(['cut off', rows]), rows]);
  expect(server.log.filter(({ msg }) => String(msg).includes('slow downloads'))).toMatchObject([{ account: 'ben' }]);
});

it('exports evidence beside stalled downloads of evidence', async () => {
  const parts = Array.from<Buffer>({ length: 32 }).fill(Buffer.alloc(1_000_000));
  const server = await serverWith({
    evidence: { write: (_request, output) => pipeline(parts, output()), missingBlocks: async () => [] },
  });
  const path = `/api/v1/evidence.zip?txId=${txIdAt(1)}`;
  expect([(await stall(server, 'ann', path)).status, (await stall(server, 'ann', path)).status]).toEqual([200, 200]);
  await expect.poll(async () => (await stall(server, 'ben', path)).status).toBe(200);
});

it('frees the places of pipelined requests whose connection closes before their turn', async () => {
  const server = await serverWith({ limits: { slowResponses: 0, stalledMs: Infinity } });
  const socket = connect(server.port, '127.0.0.1');
  socket.write(
    ['live', 'channels', 'nodes'].map((path) => `GET /api/v1/${path} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n`).join(''),
  );
  await expect.poll(() => inFlight(server)).toBe(2);
  socket.destroy();
  await expect.poll(() => inFlight(server)).toBe(0);
});
