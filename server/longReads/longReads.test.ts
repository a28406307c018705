import { existsSync, readdirSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { giveWay, hasLowPriority } from '#base/priority.ts';
import { tryOr } from '#base/tryOr.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { expectProblem } from '#test/kit/server/answers.ts';
import { txIdAt, ledgerWithContents } from '#test/kit/server/ledgerWithContents.ts';
import { callTool, mcpOverHttp } from '#test/kit/server/mcpClient.ts';
import { rawRequest, replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import { needs } from '#test/kit/setup/needs.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import { nameOptions } from '#trace/texts/optionNames.ts';
import type { ServerLimits } from '../http/limits.ts';

const ledgerOf = (length: number) =>
  ledgerWithContents(Array.from({ length }, (_, n) => ({ reads: {}, writes: { [`car${n}`]: { Value: n } } })));

afterEach(() => void vi.restoreAllMocks());

async function serverWith(limits: Partial<ServerLimits>, length = 3, wrap?: (store: TraceStore) => TraceStore) {
  const folder = temporaryFolder();
  const storeFile = join(folder.path, 'ftl.db');
  const server = await testServer({ storeFile, limits }, ledgerOf(length), wrap);
  return {
    ...server,
    storeFile,
    async [Symbol.asyncDispose]() {
      await server.stop();
      folder[Symbol.dispose]();
    },
  };
}

const rowsOf = async (response: Response) => (await response.text()).trimEnd().split('\r\n').slice(1);
/** Leaves out the debug entry that each read in a worker has. */
const messagesOf = ({ log }: TestServer) =>
  log
    .filter(({ read }) => read === undefined)
    .map(({ msg }) => String(msg))
    .filter((msg) => msg.includes('worker'));

async function readsIn(server: TestServer, place: 'main' | 'worker' | 'waiting'): Promise<number> {
  const text = await (await server.get('/metrics')).text();
  return Number(new RegExp(`^ftl_server_long_reads{place="${place}"} (\\d+)`, 'm').exec(text)?.[1]);
}

/** A request's search in the main thread never ends by itself. The server's own searches work. */
function endlessSearch(isEndless: (query: TraceQuery) => boolean = hasLowPriority) {
  const state = { running: 0 };
  async function endless(): Promise<never> {
    state.running++;
    try {
      for (;;) {
        await giveWay();
      }
    } finally {
      state.running--;
    }
  }
  const wrap = (store: TraceStore) =>
    replacing({ traces: (query) => (isEndless(query) ? endless() : store.traces(query)) })(store);
  return { state, wrap };
}

const ask = (server: TestServer, path: string, signal: AbortSignal) =>
  fetch(server.url + path, { signal }).catch(() => null);

it('starts no worker while reads are short', async () => {
  await using server = await serverWith({ longReadMs: 60_000 });
  expect(await rowsOf(await server.get('/api/v1/traces.csv'))).toHaveLength(3);
  expect(messagesOf(server)).toEqual([]);
});

it('reads the ledger of a large store in a worker from the first question on', async () => {
  await using server = await serverWith({ longReadMs: 60_000 });
  // SQLite ignores what follows the last page of a file.
  truncateSync(server.storeFile, 100_000_000);
  expect((await server.get('/api/v1/traces')).status).toBe(200);
  expect(messagesOf(server)).toEqual([]);
  expect((await server.get('/api/v1/assets')).status).toBe(200);
  expect(messagesOf(server)).toEqual(['starting worker threads for long reads']);
});

it('sends later reads to a worker once one is long, and stops that one when its client leaves', async () => {
  const { state, wrap } = endlessSearch();
  await using server = await serverWith({ longReadMs: 50 }, 3, wrap);
  const client = new AbortController();
  const long = ask(server, '/api/v1/traces', client.signal);
  await expect.poll(() => messagesOf(server)).toEqual(['starting worker threads for long reads']);

  // Only a worker can answer these, because it has its own connection.
  expect(await rowsOf(await server.get('/api/v1/traces.csv'))).toHaveLength(3);
  const assistant = await mcpOverHttp(`${server.url}/mcp`);
  expect((await callTool(assistant, 'search_traces')).text).toContain(txIdAt(2));
  await assistant.close();

  expect(state.running).toBe(1);
  client.abort();
  await long;
  await expect.poll(() => state.running).toBe(0);
  expect(server.log.filter(({ level }) => level === 50)).toEqual([]);
});

it('refuses a read at once if the queue is full, and still answers lookups', async () => {
  const { wrap } = endlessSearch();
  await using server = await serverWith({ runningReads: 1, waitingReads: 1, readWorkers: 0 }, 3, wrap);
  const client = new AbortController();
  const asked = [1, 2].map(() => ask(server, '/api/v1/traces', client.signal));
  await expect.poll(() => readsIn(server, 'waiting')).toBe(1);

  const refused = await server.get('/api/v1/statistics');
  expect(refused.headers.get('retry-after')).toBe('2');
  await expectProblem(refused, 503, 'busy');
  expect((await server.get(`/api/v1/traces/${txIdAt(1)}/records`)).status).toBe(200);

  client.abort();
  await Promise.all(asked);
  await expect.poll(async () => [await readsIn(server, 'waiting'), await readsIn(server, 'main')]).toEqual([0, 0]);
});

it('streams a file of many pages from a worker, sees later writes, and survives a cancelled download', async () => {
  await using server = await serverWith({ longReadMs: 0 }, 2100);
  const client = new AbortController();
  await fetch(`${server.url}/api/v1/traces.ndjson`, { signal: client.signal });
  client.abort();
  await expect.poll(() => readsIn(server, 'worker')).toBe(0);

  await server.add(ledgerOf(2101));
  const response = await server.get('/api/v1/traces.csv');
  expect(response.headers.get('content-disposition')).toMatch(/^attachment; filename=transactions-.*\.csv$/);
  expect(new Set(await rowsOf(response)).size).toBe(2101);

  const { response: head, text } = await rawRequest(`${server.url}/api/v1/traces.csv`, { method: 'HEAD' });
  expect([head.statusCode, head.headers['content-type'], text]).toEqual([200, 'text/csv; charset=utf-8', '']);
  await expectProblem(await server.get('/api/v1/traces?cursor=nonsense'), 400, 'invalid_request');
  await expectProblem(await server.get('/api/v1/traces.csv?channel=none&strict=true'), 400, 'invalid_request');
});

it('names options in a worker as in the main thread', async () => {
  nameOptions({ '--contents': 'config.contents' });
  onTestFinished(() => nameOptions(undefined));
  await using server = await serverWith({ longReadMs: 0 }, 0);
  const response = await server.get('/api/v1/traces.csv?content=car');
  expect(response.headers.get('ftl-notice')).toContain('config.contents');
});

class Member {
  readonly name = 'ann';
  get visibility() {
    return { organizations: null, channels: ['other'] };
  }
}

it.each([
  ['a getter', new Member()],
  ['a function', Object.assign(new Member(), { greet: () => 'hello' })],
])('keeps in a worker the limits of a principal that has %s', async (_, principal) => {
  using folder = temporaryFolder();
  const options = { storeFile: join(folder.path, 'ftl.db'), limits: { longReadMs: 0 }, authorize: () => principal };
  await using stack = new AsyncDisposableStack();
  const server = stack.adopt(await testServer(options, ledgerOf(3)), (one) => one.stop());
  const response = await server.get('/api/v1/traces.csv');
  expect([response.status, await rowsOf(response)]).toEqual([200, []]);
  expect(messagesOf(server)).toEqual(['starting worker threads for long reads']);
});

/** The processes that any thread of this process has started and not yet collected. */
const children = () =>
  readdirSync('/proc').filter((id) =>
    tryOr(() => readFileSync(`/proc/${id}/status`, 'utf8'), '').includes(`\nPPid:\t${process.pid}\n`),
  );

it("ends and collects a worker's process for questions when the workers stop", needs('linux'), async () => {
  const before = children();
  await using server = await serverWith({ longReadMs: 0 });
  const question = JSON.stringify({ from: { chaincode: 'basic', of: 'calls', name: 'TransferAsset' } });
  expect((await server.get(`/api/v1/query?question=${question}`)).status).toBe(200);
  const started = children().filter((id) => !before.includes(id));
  expect(started).toHaveLength(1);
  await server.stop();
  expect(children()).not.toContain(started[0]);
});

it.for([
  ['the main thread', { readWorkers: 0 }],
  ['a worker', { longReadMs: 0 }],
] as const)(
  'says that the process for questions of %s was killed, and answers the next question',
  needs('linux'),
  async ([, limits]) => {
    const before = children();
    await using server = await serverWith(limits);
    const path = `/api/v1/query?question=${JSON.stringify({ from: { chaincode: 'basic', of: 'calls', name: 'TransferAsset' } })}`;
    const answer = server.get(path);
    // The process is killed long before it has loaded its code.
    const started = await vi.waitUntil(() => children().find((id) => !before.includes(id)), {
      interval: 1,
      timeout: 60_000,
    });
    process.kill(Number(started), 'SIGKILL');
    const { detail, translations } = await expectProblem(await answer, 503, 'interrupted');
    expect(detail).toMatch(/^The process that answers questions has ended unexpectedly.* Ask again/);
    expect(translations?.['zh-CN']).toContain('意外终止');
    expect((await server.get(path)).status).toBe(200);
  },
);

it.each([
  ['ERR_WORKER_OUT_OF_MEMORY', /ran out of memory\. Repeat the request/],
  ['ERR_OTHER', /has ended unexpectedly\. Repeat the request/],
])('tells a running read that its worker has died of %s', async (code, words) => {
  await using server = await serverWith({ longReadMs: 0 });
  // The read waits for the worker, which fails instead of starting.
  vi.spyOn(Worker.prototype, 'postMessage').mockImplementationOnce(function (this: Worker) {
    setImmediate(() => this.emit('error', Object.assign(new Error('/secret/path'), { code })));
  });
  const problem = await expectProblem(await server.get('/api/v1/traces.csv'), 503, 'interrupted');
  expect(problem.detail).toMatch(words);
  expect(JSON.stringify(problem)).not.toContain('secret');
});

it('starts a second worker only while the first is busy, and never for the ledger', async () => {
  const started = vi.spyOn(Worker.prototype, 'postMessage');
  await using server = await serverWith({ longReadMs: 0, readWorkers: 2 }, 1100);
  const threadsAfter = async (path: string, count: number) => {
    const files = await Promise.all(Array.from({ length: count }, async () => rowsOf(await server.get(path))));
    expect(new Set(files.map(({ length }) => length))).toEqual(new Set([1100]));
    return new Set(started.mock.contexts).size;
  };
  expect(await threadsAfter('/api/v1/traces.csv', 1)).toBe(1);
  expect(await threadsAfter('/api/v1/state.csv?chaincode=basic', 3)).toBe(1);
  expect(await threadsAfter('/api/v1/traces.csv', 6)).toBe(2);
});

it.each([
  ['report?quotes=true&from=2020-01&to=2029-12', '"transfers":3'],
  ['report.html?quotes=true&from=2020-01&to=2029-12', 'Assets'],
  ['evidence/missing?chaincode=basic&statement=ann', '"items"'],
])('moves the building of the ledger index to a worker for /%s', async (path, expected) => {
  const { state, wrap } = endlessSearch(({ blocks, sort }) => blocks !== undefined && sort === 'block');
  using folder = temporaryFolder();
  const ledger = ledgerWithContents(
    [1, 2, 3].map((n) => ({ reads: { [`car${n}`]: null }, writes: { [`car${n}`]: { ID: `car${n}`, Owner: 'ann' } } })),
  );
  const evidence = { write: async () => {}, missingBlocks: async () => [] };
  const server = await testServer(
    { storeFile: join(folder.path, 'ftl.db'), limits: { longReadMs: 50 }, evidence },
    ledger,
    wrap,
  );
  try {
    expect(await (await server.get(`/api/v1/${path}`)).text()).toContain(expected);
    expect([state.running, messagesOf(server)]).toEqual([0, ['starting worker threads for long reads']]);
  } finally {
    await server.stop();
  }
});

it('continues in the main thread after a worker has failed', async () => {
  const started = vi.spyOn(Worker.prototype, 'postMessage');
  await using server = await serverWith({ longReadMs: 0 });
  expect(await rowsOf(await server.get('/api/v1/traces.csv'))).toHaveLength(3);
  (started.mock.contexts[0] as Worker).emit('error', new Error('out of memory'));

  await expect.poll(() => messagesOf(server)).toContain('stopped worker threads for long reads');
  expect(await rowsOf(await server.get('/api/v1/traces.csv'))).toHaveLength(3);
  expect(messagesOf(server)).toEqual([
    'starting worker threads for long reads',
    'worker thread for long reads failed, continuing in the main thread',
    'stopped worker threads for long reads',
  ]);
});

it('keeps reads out of the main thread after one has filled the heap of a worker', async () => {
  const started = vi.spyOn(Worker.prototype, 'postMessage');
  await using server = await serverWith({ longReadMs: 0 });
  expect(await rowsOf(await server.get('/api/v1/traces.csv'))).toHaveLength(3);
  const error = Object.assign(new Error('out of memory'), { code: 'ERR_WORKER_OUT_OF_MEMORY' });
  (started.mock.contexts[0] as Worker).emit('error', error);

  await expect.poll(() => messagesOf(server)).toContain('stopped worker threads for long reads');
  expect(await rowsOf(await server.get('/api/v1/traces.csv'))).toHaveLength(3);
  expect(messagesOf(server).slice(1)).toEqual([
    'worker thread for long reads ran out of memory, starting another',
    'stopped worker threads for long reads',
    'starting worker threads for long reads',
  ]);
});

it("closes the workers' connections with the server, so that the store is left as one file", async () => {
  await using server = await serverWith({ longReadMs: 0 });
  await (await server.get('/api/v1/statistics')).text();
  await server.stop();
  expect(existsSync(`${server.storeFile}-wal`)).toBe(false);
});
