import { connect, type Socket } from 'node:net';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { SUMMARY_EXAMPLE } from '../traces/examples.ts';
import { StoreError } from '#store/errors.ts';
import { LiveBlock, LiveGap } from './schemas.ts';
import { TraceSummary } from '../traces/schemas.ts';
import type { ServerOptions } from '../httpServer.ts';
import { expectProblem } from '#test/kit/server/answers.ts';
import { EventReader } from '#test/kit/server/eventStream.ts';
import { rawRequest, replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import {
  BLOCK,
  CHANNEL,
  committedBlock,
  endorsed,
  OTHER_CHANNEL,
  sampleRecords,
} from '#test/kit/server/sampleRecords.ts';

const stops: (() => Promise<unknown>)[] = [];
afterEach(async () => {
  for (const stop of stops.splice(0).toReversed()) {
    await stop();
  }
});

async function running(options: Partial<ServerOptions> = {}, ...rest: [records?: never[]]): Promise<TestServer> {
  const server = await testServer({ ...options, live: { pollMs: 10, ...options.live } }, ...rest);
  stops.push(() => server.stop());
  return server;
}

async function listen(server: TestServer, headers: Record<string, string> = {}, query = ''): Promise<EventReader> {
  const reader = await EventReader.open(`${server.url}/api/v1/live${query}`, headers);
  stops.push(() => reader.close());
  return reader;
}

/** Starts a server that polls every `pollMs`. It calls `onLook` before each poll, and `onFound` with the number of traces found. */
async function looking(
  pollMs: number,
  onLook: () => void,
  onFound: (traces: number) => void = () => undefined,
): Promise<TestServer> {
  const server = await testServer({ live: { pollMs } }, [], (store) =>
    replacing({
      changes: async (revision, options) => {
        onLook();
        const changes = await store.changes(revision, options);
        onFound(changes.traces.length);
        return changes;
      },
    })(store),
  );
  stops.push(() => server.stop());
  return server;
}

const txId = (number: number): string => number.toString(16).padStart(64, '0');

/** Reads events until the wanted trace arrives, and returns the IDs of all traces received. */
async function until(reader: EventReader, wanted: string): Promise<string[]> {
  const seen: string[] = [];
  for (;;) {
    const event = await reader.next();
    if (event === null) {
      throw new Error(`The stream ended before ${wanted}.`);
    }
    if (event.event !== 'trace') {
      continue;
    }
    seen.push(TraceSummary.parse(event.data).txId);
    if (seen.at(-1) === wanted) {
      return seen;
    }
  }
}

/** Reads a value from the server's own metrics. */
async function metric(server: TestServer, name: string): Promise<number> {
  const text = await (await server.get('/metrics')).text();
  const line = text.split('\n').find((one) => one.startsWith(`${name} `) || one.startsWith(`${name}{`));
  return Number(line?.split(' ').at(-1) ?? 0);
}

describe('GET /api/v1/live', () => {
  it('starts at the current revision, and sends new traces with the revision as event ID', async () => {
    const server = await running();
    const reader = await listen(server);
    expect(reader.response.headers.get('content-type')).toBe('text/event-stream; charset=utf-8');
    expect(reader.response.headers.get('cache-control')).toBe('no-store, no-transform');
    expect(reader.response.headers.get('content-encoding')).toBeNull();
    const start = await server.store.revision();
    expect(await reader.nextBlock()).toEqual({ retry: '2000', id: String(start) });
    await server.add(endorsed(txId(1), CHANNEL, '30'));
    expect(await until(reader, txId(1))).toEqual([txId(1)]);
    expect(Number(reader.lastId)).toBeGreaterThan(start);
  });

  it('serves all listeners from one poll of the store', async () => {
    const found: number[] = [];
    const server = await looking(
      10,
      () => undefined,
      (traces) => {
        if (traces > 0) {
          found.push(traces);
        }
      },
    );
    const readers = await Promise.all(Array.from({ length: 8 }, () => listen(server)));
    for (const reader of readers) {
      await reader.nextBlock();
    }
    await server.add(endorsed(txId(1), CHANNEL, '30'));
    const seen = await Promise.all(readers.map((reader) => until(reader, txId(1))));
    expect(seen).toEqual(readers.map(() => [txId(1)]));
    expect(found).toEqual([1]);
    expect(await metric(server, 'ftl_server_live_events_total{event="trace"}')).toBe(1);
  });

  it('does not poll the store while there are no listeners', async () => {
    let looks = 0;
    const server = await looking(5, () => (looks += 1));
    const reader = await listen(server);
    await reader.nextBlock();
    await vi.waitUntil(() => looks >= 2, { timeout: 10_000 });
    await reader.close();
    while ((await metric(server, 'ftl_server_live_listeners')) > 0) {}
    // The poll that was scheduled when the last listener left fires before this timer. No further poll may follow it.
    await new Promise((resolve) => setTimeout(resolve, 50));
    const after = looks;
    await new Promise((resolve) => setTimeout(resolve, 50));
    expect(looks).toBe(after);
    const back = await listen(server);
    await back.nextBlock();
    await server.add(endorsed(txId(1), CHANNEL, '30'));
    await until(back, txId(1));
  });

  it('resumes after Last-Event-ID without losing anything', async () => {
    const server = await running();
    const first = await listen(server);
    await first.nextBlock();
    await server.add(endorsed(txId(1), CHANNEL, '30'));
    await until(first, txId(1));
    const seenUpTo = first.lastId ?? '';
    await first.close();
    for (const number of [2, 3, 4]) {
      await server.add(endorsed(txId(number), CHANNEL, '31'));
    }
    // A browser reconnects with its original URL, so the header must take precedence over `after`.
    const second = await listen(server, { 'Last-Event-ID': seenUpTo }, '?after=0');
    expect(await until(second, txId(4))).toEqual([txId(2), txId(3), txId(4)]);
    await server.add(endorsed(txId(5), CHANNEL, '32'));
    expect(await until(second, txId(5))).toEqual([txId(5)]);
  });

  it('replays all traces and blocks in batches with after=0', async () => {
    const server = await running({ live: { batch: 3 } }, []);
    const records = sampleRecords();
    for (const record of records) {
      await server.add([record]);
    }
    const reader = await listen(server, {}, '?after=0');
    const blocks: unknown[] = [];
    const traces = new Set<string>();
    const all = (await server.store.traces({})).items.length;
    while (traces.size < all || blocks.length < 2) {
      const event = await reader.next();
      if (event?.event === 'block') {
        blocks.push(LiveBlock.parse(event.data));
      } else if (event?.event === 'trace') {
        const trace = TraceSummary.parse(event.data);
        traces.add(`${trace.channel} ${trace.txId}`);
      }
    }
    expect(traces.size).toBe(all);
  });

  it('sends a gap event when the replay limit is exceeded, then continues with new traces', async () => {
    const server = await running({ live: { batch: 2, maxReplay: 4 } }, []);
    for (let number = 1; number <= 20; number++) {
      await server.add(endorsed(txId(number), CHANNEL, '30'));
    }
    const reader = await listen(server, { 'Last-Event-ID': '0' });
    let sent = 0;
    let event = await reader.next();
    for (; event?.event === 'trace'; event = await reader.next()) {
      sent += 1;
    }
    expect(sent).toBe(4);
    expect(event?.event).toBe('gap');
    const gap = LiveGap.parse(event?.data);
    expect(gap).toMatchObject({ reason: 'too_far_behind', to: await server.store.revision() });
    expect(event?.id).toBe(String(gap.to));
    await server.add(endorsed(txId(21), CHANNEL, '31'));
    expect(await until(reader, txId(21))).toEqual([txId(21)]);
  });

  it('sends a gap event when Last-Event-ID is an unknown revision', async () => {
    const server = await running();
    const reader = await listen(server, { 'Last-Event-ID': '999999999' });
    const event = await reader.next();
    expect(event).toMatchObject({ event: 'gap', data: { from: 999_999_999, reason: 'unknown_revision' } });
    await server.add(endorsed(txId(1), CHANNEL, '30'));
    await until(reader, txId(1));
  });

  it('keeps an idle stream open with heartbeat comments', async () => {
    const server = await running({ live: { heartbeatMs: 10 } });
    const reader = await listen(server);
    await reader.nextBlock();
    expect(await reader.nextBlock()).toEqual({ '': 'heartbeat' });
  });

  it('recovers after store failures, and logs the outage once', async () => {
    let failing = false;
    const server = await looking(5, () => {
      if (failing) {
        throw new Error('disk is away');
      }
    });
    const reader = await listen(server);
    await reader.nextBlock();
    failing = true;
    await server.add(endorsed(txId(1), CHANNEL, '30'));
    while ((await metric(server, 'ftl_server_live_poll_errors_total')) < 3) {}
    failing = false;
    expect(await until(reader, txId(1))).toEqual([txId(1)]);
    expect(server.log.filter(({ msg }) => String(msg).includes('cannot read the store'))).toHaveLength(1);
  });

  it('returns 503 above maxListeners, and accepts a listener once another leaves', async () => {
    const server = await running({ live: { maxListeners: 2 } });
    const first = await listen(server);
    await listen(server);
    const response = await server.get('/api/v1/live');
    expect(response.headers.get('retry-after')).toBe('10');
    await expectProblem(response, 503, 'too_many_listeners');
    await first.close();
    while ((await metric(server, 'ftl_server_live_listeners')) > 1) {}
    expect((await listen(server)).response.status).toBe(200);
  });

  it.each(['x', '-1', '1.5', '99999999999999999999'])('rejects the Last-Event-ID %s', async (id) => {
    const server = await running();
    const problem = await expectProblem(
      await server.get('/api/v1/live', { 'Last-Event-ID': id }),
      400,
      'invalid_request',
    );
    expect(problem.issues?.[0]?.path).toBe('Last-Event-ID');
    await expectProblem(await server.get('/api/v1/live?after=-1'), 400, 'invalid_request');
  });

  it('returns 503 instead of opening a stream when the store cannot be read', async () => {
    const server = await testServer();
    await server.store.close();
    const response = await server.get('/api/v1/live');
    expect(response.headers.get('retry-after')).toBe('5');
    await expectProblem(response, 503, 'store_unavailable');
    await server.close();
  });

  it('answers HEAD without opening a stream', async () => {
    const server = await running();
    const { response } = await rawRequest(`${server.url}/api/v1/live`, { method: 'HEAD' });
    expect([response.statusCode, response.headers['content-type']]).toEqual([200, 'text/event-stream; charset=utf-8']);
    expect(await metric(server, 'ftl_server_live_listeners')).toBe(0);
  });
});

describe('a stream with a query', () => {
  it('sends matching traces, and an unmatched event when one stops matching', async () => {
    const server = await running();
    // The test uses a new channel, because in the sample's channel a new block also changes the transactions that were never ordered.
    const channel = 'newchannel';
    const reader = await listen(server, {}, `?channel=${channel}&code=NONE&events=trace`);
    await reader.nextBlock();
    const next = async () => {
      const event = await reader.next();
      const trace = TraceSummary.parse(event?.data);
      return [event?.event, trace.txId, trace.code];
    };
    await server.add(endorsed(txId(1), OTHER_CHANNEL, '30'));
    await server.add(endorsed(txId(2), channel, '31'));
    expect(await next()).toEqual(['trace', txId(2), null]);
    await server.add(committedBlock([txId(2)], channel, BLOCK + 1, '32'));
    expect(await next()).toEqual(['unmatched', txId(2), 'VALID']);
  });

  it('rejects an invalid query with the same problem as the search', async () => {
    const server = await running();
    for (const query of [
      'state=vald',
      'channel=mychanel&strict=true',
      'participant=peer9&strict=true',
      'block=',
      'from=today',
    ]) {
      const [live, search] = await Promise.all([
        expectProblem(await server.get(`/api/v1/live?${query}`), 400, 'invalid_request'),
        expectProblem(await server.get(`/api/v1/traces?${query}`), 400, 'invalid_request'),
      ]);
      expect(live).toEqual(search);
    }
  });
});

describe('change notices', () => {
  it('sends a notice when the stream opens and whenever the statistics or the health change', async () => {
    const server = await running({ live: { noticeMs: 20 } });
    const reader = await listen(server, {}, '?events=statistics,health');
    const next = async () => String((await reader.next())?.event);
    expect([await next(), await next()].toSorted()).toEqual(['health', 'statistics']);
    await server.add(endorsed(txId(1), CHANNEL, '30'));
    expect(await next()).toBe('statistics');
    await server.store.close();
    expect([await next(), await next()].toSorted()).toEqual(['health', 'statistics']);
  });

  it('asks for a round before it looks for a change', async () => {
    const unread: ReturnType<typeof endorsed>[] = [];
    const round = {
      request: async (): Promise<void> => void (await Promise.all(unread.splice(0).map((one) => server.add(one)))),
    };
    const server: TestServer = await running({ round, live: { noticeMs: 20 } });
    const reader = await listen(server, {}, '?events=statistics');
    expect((await reader.next())?.event).toBe('statistics');
    unread.push(endorsed(txId(1), CHANNEL, '30'));
    expect((await reader.next())?.event).toBe('statistics');
  });

  it('reports a store that hangs, while other notices wait for it, and its recovery', async () => {
    let answer = Promise.resolve(1);
    const options = { live: { noticeMs: 5, storeMs: 5 }, limits: { healthMs: 5 } };
    const server = await testServer(options, [], replacing({ revision: () => answer }));
    stops.push(() => server.stop());
    await listen(server, {}, '?events=statistics');
    const reader = await listen(server, {}, '?events=store');
    const next = async () => (await reader.next())?.data;
    expect(await next()).toEqual({ responds: true });
    const hanging = Promise.withResolvers<number>();
    answer = hanging.promise;
    expect(await next()).toEqual({ responds: false, reason: 'timeout' });
    hanging.resolve(1);
    expect(await next()).toEqual({ responds: true });
  });

  it('reports a store that refuses reads as failing, and not as slow', async () => {
    let isRefusing = false;
    const revision = async () => (isRefusing ? Promise.reject(new StoreError('cannot_open', 'refused')) : 1);
    const server = await testServer({ live: { storeMs: 5 } }, [], replacing({ revision }));
    stops.push(() => server.stop());
    const reader = await listen(server, {}, '?events=store');
    expect((await reader.next())?.data).toEqual({ responds: true });
    isRefusing = true;
    expect((await reader.next())?.data).toEqual({ responds: false, reason: 'error' });
  });

  it('sends no notices to listeners that did not subscribe to them', async () => {
    const server = await running({ live: { noticeMs: 5 } });
    const reader = await listen(server);
    const other = await listen(server, {}, '?events=nodes,alerts,metrics');
    const seen = [await other.next(), await other.next(), await other.next()];
    expect(seen.map((event) => String(event?.event)).toSorted()).toEqual(['alerts', 'metrics', 'nodes']);
    await server.add(endorsed(txId(1), CHANNEL, '30'));
    expect((await reader.next())?.event).toBe('trace');
  });
});

describe('a slow reader', () => {
  it('bounds the buffer of a slow reader, then skips to the latest revision with a gap event', async () => {
    // Each change has half a megabyte, so that the operating system's buffers fill quickly.
    const weight = 512 * 1024;
    let revision = 1;
    const changed = { ...SUMMARY_EXAMPLE, participants: ['x'.repeat(weight)] };
    const server = await testServer(
      { live: { pollMs: 5, maxBufferedBytes: 64 * 1024 } },
      [],
      replacing({
        revision: async () => revision,
        changes: async (after) => ({
          revision,
          blocks: [],
          traces: after < revision ? [{ ...changed, txId: txId(revision) }] : [],
        }),
      }),
    );
    stops.push(() => server.stop());
    const slow = await slowSocket(server.port);
    stops.push(async () => slow.destroy());
    const fast = await listen(server);
    while ((await metric(server, 'ftl_server_live_listeners')) < 2) {}
    const changes = 60;
    for (; revision <= changes; ) {
      revision += 1;
      // The fast reader still gets every change.
      expect(await until(fast, txId(revision))).toEqual([txId(revision)]);
    }
    // Now the slow reader reads. It gets the buffered events, then the gap event, then the next change.
    const text = readAll(slow);
    await text.until('event: gap\ndata: ');
    expect(text.length()).toBeLessThan((changes * weight) / 2);
    const gap = LiveGap.parse(JSON.parse(await text.until('\n')));
    expect(gap.reason).toBe('slow_reader');
    expect(gap.to).toBe(revision);
    expect(await metric(server, 'ftl_server_live_gaps_total')).toBe(1);
    revision += 1;
    await text.until(txId(revision));
  });
});

/** Requests the stream, and then never reads from the socket. */
async function slowSocket(port: number): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect({ port, host: '127.0.0.1' }, () => {
      socket.pause();
      socket.write(`GET /api/v1/live HTTP/1.1\r\nHost: localhost:${port}\r\n\r\n`);
      resolve(socket);
    });
    socket.on('error', reject);
  });
}

/** Collects the socket's data. `until` waits for a text, and returns everything received before it. */
function readAll(socket: Socket): { length(): number; until(words: string): Promise<string> } {
  let text = '';
  let length = 0;
  let wake: (() => void) | undefined;
  socket.setEncoding('utf8');
  socket.on('data', (part: string) => {
    length += part.length;
    text += part;
    wake?.();
  });
  socket.resume();
  return {
    length: () => length,
    async until(words) {
      for (;;) {
        const at = text.indexOf(words);
        if (at >= 0) {
          const before = text.slice(0, at);
          text = text.slice(at + words.length);
          return before;
        }
        await new Promise<void>((resolve) => (wake = resolve));
      }
    },
  };
}
