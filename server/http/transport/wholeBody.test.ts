import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { ServerOptions } from '#server/httpServer.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { rawBytes, replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { sampleRecords } from '#test/kit/server/sampleRecords.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';

async function serverWith(options: Partial<ServerOptions>, methods?: Partial<TraceStore>): Promise<TestServer> {
  const server = await testServer(options, sampleRecords(), methods && replacing(methods));
  onTestFinished(() => server.stop());
  return server;
}

/** Asks as nginx does by default. */
async function overHttp10({ url }: TestServer, path: string) {
  const { port, host } = new URL(url);
  const answer = await rawBytes(Number(port), `GET ${path} HTTP/1.0\r\nHost: ${host}\r\nAccept-Encoding: gzip\r\n\r\n`);
  const end = answer.indexOf('\r\n\r\n');
  const head = answer.slice(0, end);
  return {
    head,
    status: Number(head.split(' ')[1]),
    length: Number(/^Content-Length: (\d+)/im.exec(head)?.[1]),
    body: answer.slice(end + 4),
  };
}

test.each([
  ['the main thread', { readWorkers: 0 }],
  ['a worker', { longReadMs: 0 }],
])('gives an export of %s its length over HTTP/1.0, and the same bytes as over HTTP/1.1', async (_place, limits) => {
  const folder = temporaryFolder();
  onTestFinished(folder.remove);
  const server = await serverWith({ storeFile: join(folder.path, 'ftl.db'), limits });
  for (const path of ['/api/v1/traces.csv', '/api/v1/traces.ndjson']) {
    const expected = Buffer.from(await (await server.get(path)).arrayBuffer());
    expect(await overHttp10(server, path)).toMatchObject({
      status: 200,
      length: expected.length,
      body: expected.toString(),
    });
  }
});

test('answers with an error over HTTP/1.0 if the store fails during an export', async () => {
  const { items } = await (await serverWith({})).store.traces({ limit: 1 });
  let pages = 0;
  const traces = async () => (++pages > 1 ? Promise.reject(new Error('the disk is gone')) : { items, next: 'more' });
  const { status, head } = await overHttp10(await serverWith({}, { traces }), '/api/v1/traces.csv');
  expect([status, pages]).toEqual([500, 2]);
  expect(head).not.toContain('attachment');
});

test('refuses an export that is too large for HTTP/1.0, names the remedy, and frees its memory', async () => {
  const small = await serverWith({});
  const [first] = (await small.store.traces({ limit: 1 })).items;
  const items = [{ ...first!, function: 'x'.repeat(1_000_000) }];
  const endless = await serverWith({}, { traces: async () => ({ items, next: 'more' }) });
  expect(await overHttp10(endless, '/api/v1/traces.ndjson')).toMatchObject({
    status: 505,
    body: expect.stringContaining('proxy_http_version 1.1'),
  });
  const large = await serverWith({}, { traces: async () => ({ items: [...items, ...items], next: null }) });
  expect((await overHttp10(large, '/api/v1/traces.ndjson')).length).toBeGreaterThan(2_000_000);
});
