import { type IncomingMessage, request } from 'node:http';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { until } from '#test/kit/until.ts';
import { blockRecords, txIdOf } from '#store/conformance/exampleRecords.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { TraceList } from './schemas.ts';

/** More than a page of the store. */
const COUNT = 1200;
const records = Array.from({ length: COUNT / 100 }, (_, number) =>
  blockRecords({
    number: number + 1,
    txs: Object.fromEntries(
      Array.from({ length: 100 }, (_one, n) => [
        txIdOf(`${number}a${n}b`),
        n % 10 === 0 ? 'MVCC_READ_CONFLICT' : 'VALID',
      ]),
    ),
  }),
).flat();

let server: TestServer;
beforeAll(async () => {
  server = await testServer({}, records);
});
afterAll(() => server.stop());

test('exports exactly the search results, in the same order, as CSV and NDJSON', async () => {
  const query = 'not.code=VALID&sort=block&order=asc';
  const list = await expectAnswer(await server.get(`/api/v1/traces?${query}&limit=1000&count=true`), TraceList);
  expect(list.total).toEqual({ count: COUNT / 10, isExact: true });
  const ids = list.items.map(({ txId }) => txId);

  const csv = await server.get(`/api/v1/traces.csv?${query}`);
  expect(csv.headers.get('content-type')).toBe('text/csv; charset=utf-8');
  expect(csv.headers.get('content-disposition')).toMatch(/^attachment; filename="?transactions-\d{8}T\d{6}Z\.csv"?$/);
  const bytes = Buffer.from(await csv.arrayBuffer());
  expect([...bytes.subarray(0, 3)]).toEqual([0xef, 0xbb, 0xbf]);
  const rows = bytes.toString().trimEnd().split('\r\n').slice(1);
  expect(rows.map((row) => row.split(',')[1])).toEqual(ids);

  const lines = (await (await server.get(`/api/v1/traces.ndjson?${query}`)).text()).trimEnd().split('\n');
  expect(lines.map((line) => JSON.parse(line) as unknown)).toEqual(list.items);
});

test('puts the time in the requested time zone into the file name', async () => {
  const csv = await server.get('/api/v1/traces.csv?timeZone=Asia/Kathmandu');
  expect(csv.headers.get('content-disposition')).toMatch(/transactions-\d{8}T\d{6}\+0545\.csv/);
  const problem = await expectProblem(await server.get('/api/v1/traces.csv?timeZone=Mars'), 400, 'invalid_request');
  expect(problem.detail).toContain('Europe/Berlin');
});

test('exports all transactions, and rejects the limit parameter', async () => {
  const lines = (await (await server.get('/api/v1/traces.ndjson')).text()).trimEnd().split('\n');
  expect(new Set(lines).size).toBe(COUNT);
  await expectProblem(await server.get('/api/v1/traces.csv?limit=10'), 400, 'invalid_request');
});

test('rejects an export with an unknown organisation and strict=true', async () => {
  const problem = await expectProblem(
    await server.get('/api/v1/traces.csv?startedBy=Org9MSP&strict=true'),
    400,
    'invalid_request',
  );
  expect(problem.detail).toContain('Org9MSP');
});

test('aborts the download when the store fails during an export', async () => {
  let pages = 0;
  const wrap = replacing({
    async traces(this: TraceStore, query) {
      if (++pages > 1) {
        throw new Error('the disk is gone');
      }
      return server.store.traces(query);
    },
  });
  const failing = await testServer({}, [], wrap);
  await expect(failing.get('/api/v1/traces.csv').then((response) => response.text())).rejects.toThrow(
    /fetch failed|terminated/,
  );
  expect(pages).toBe(2);
  await failing.stop();
});

test('stops reading the store once the client disconnects', async () => {
  let pages = 0;
  const { items } = await server.store.traces({ limit: 1000 });
  const endless = replacing({
    async traces() {
      pages++;
      return { items, next: 'more' };
    },
  });
  const slow = await testServer({}, [], endless);
  const asked = request(`${slow.url}/api/v1/traces.ndjson`).end();
  const response = await new Promise<IncomingMessage>((resolve) => {
    asked.once('response', resolve);
  });
  response.pause();
  // The client does not read, so backpressure soon stops the server from reading the store.
  let before = 0;
  await until(async () => {
    const stands = pages > 0 && pages === before;
    before = pages;
    await new Promise((resolve) => {
      setTimeout(resolve, 500);
    });
    return stands;
  });
  asked.on('error', () => {});
  asked.destroy();
  await slow.stop();
  expect(pages).toBeLessThanOrEqual(before + 1);
  expect(slow.log.filter(({ level }) => Number(level) >= 50)).toEqual([]);
});
