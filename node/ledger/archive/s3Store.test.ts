import { hash } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { BACKGROUND_CLOCK, type Clock } from '#base/clock.ts';
import { VirtualClock } from '#test/kit/gossip/virtualClock.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { until } from '#test/kit/until.ts';
import { S3Store } from './s3Store.ts';

type Answer = (response: ServerResponse) => unknown;

const NO_PAUSES: Clock = { now: Date.now, after: (_, run) => BACKGROUND_CLOCK.after(0, run) };
const answer =
  (status: number, body: string): Answer =>
  (response) =>
    response.writeHead(status).end(body);
const error = (status: number, code: string): Answer =>
  answer(status, `<Error><Code>${code}</Code><Message>No</Message></Error>`);

/** A client of a server that gives these answers in turn, and then repeats the last. */
async function storeThatGets(answers: readonly Answer[], clock = NO_PAUSES) {
  const requests: { range: string | undefined; body: string }[] = [];
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      const count = requests.push({ range: request.headers.range, body });
      return (answers[count - 1] ?? answers.at(-1))?.(response);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const store = new S3Store(
    {
      endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      region: 'us-east-1',
      bucket: 'ledgers',
      prefix: '',
      pathStyle: true,
      credentials: { accessKeyId: 'key', secretAccessKey: 'not-a-real-secret' },
      tlsRoots: [],
      localBytes: 0,
      fileBytes: 0,
      timeoutMs: 60_000,
      catchUp: true,
    },
    clock,
  );
  onTestFinished(() => {
    store.close();
    server.close().closeAllConnections();
  });
  return { store, requests };
}

it.each<[string, Answer]>([
  ['500 InternalError', error(500, 'InternalError')],
  ['503 SlowDown', error(503, 'SlowDown')],
  ['400 RequestTimeout', error(400, 'RequestTimeout')],
  ['409 ConditionalRequestConflict', error(409, 'ConditionalRequestConflict')],
  ['429 without a body', answer(429, '')],
  ["a proxy's page with 502", answer(502, '<html><body><hr>Bad Gateway</body>')],
  ['a closed connection', (response) => response.destroy()],
])('lists, reads and uploads the whole file again after %s', async (_, fault) => {
  const bodies = ['<ListBucketResult/>', 'blocks', ''];
  const { store, requests } = await storeThatGets(bodies.flatMap((body) => [fault, answer(200, body)]));
  using folder = temporaryFolder();
  const path = join(folder.path, 'file');
  writeFileSync(path, 'blocks');
  expect(await store.list('')).toEqual([]);
  expect(await text(store.get('a'))).toBe('blocks');
  await store.create('a', { path, size: 6, sha256: hash('sha256', 'blocks') });
  expect(requests.slice(4).map(({ body }) => body)).toEqual(['blocks', 'blocks']);
});

it.each([
  [undefined, 'bytes=3-'],
  [{ offset: 10, length: 6 }, 'bytes=13-15'],
])('resumes an interrupted download of range %j with %s', async (range, rest) => {
  let broken: ServerResponse | undefined;
  const { store, requests } = await storeThatGets([
    (response) => (broken = response.writeHead(200, { 'content-length': 6 })).write('blo'),
    answer(206, 'cks'),
  ]);
  let read = '';
  for await (const chunk of store.get('a', range)) {
    read += Buffer.from(chunk).toString();
    broken?.destroy();
  }
  expect([read, requests[1]?.range]).toEqual(['blocks', rest]);
});

it.each([
  [503, 'SlowDown', 4],
  [501, 'NotImplemented', 1],
  [403, 'AccessDenied', 1],
  [404, 'NoSuchKey', 1],
])('reports a persistent error %i %s after %i attempts', async (status, code, attempts) => {
  const { store, requests } = await storeThatGets([error(status, code)]);
  await expect(buffer(store.get('a'))).rejects.toThrow(`${code} (status ${status})`);
  expect(requests).toHaveLength(attempts);
});

it('stops waiting for the next retry when the store is closed', async () => {
  const clock = new VirtualClock();
  const { store, requests } = await storeThatGets([error(503, 'SlowDown')], clock);
  const probe = store.probe('');
  await until(() => clock.pending === 1);
  store.close();
  await expect(probe).rejects.toThrow('is closed');
  expect([requests.length, clock.pending]).toEqual([1, 0]);
});
