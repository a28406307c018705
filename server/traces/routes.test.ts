import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { SpanList } from '#trace/spans/span.ts';
import { exampleSpan, traceId } from '#store/conformance/exampleSpans.ts';
import { StoreError } from '#store/errors.ts';
import type { Trace as TraceDocument } from '#trace/trace.ts';
import { expectAnswer, expectProblem } from '#test/kit/server/answers.ts';
import { replacing, type TestServer, testServer } from '#test/kit/server/runningServer.ts';
import {
  CHANNEL,
  COMPLETE,
  endorsed,
  IN_BOTH,
  OTHER_CHANNEL,
  PEERS,
  PENDING,
  SHORTENED,
  TWINS,
} from '#test/kit/server/sampleRecords.ts';
import { TRACE_EXAMPLE } from './examples.ts';
import { RecordList, Trace, TraceFile, TraceList } from './schemas.ts';

let server: TestServer;
beforeAll(async () => {
  server = await testServer();
});
afterAll(() => server.stop());

/** The ID and state of each trace that is found. */
async function found(query: string): Promise<string[]> {
  const { items } = await expectAnswer(await server.get(`/api/v1/traces?${query}`), TraceList);
  return items.map(({ txId, state }) => `${txId} ${state}`).toSorted();
}

describe('GET /api/v1/traces', () => {
  it('lists all traces, and filters them by channel and validation code', async () => {
    const all = await expectAnswer(await server.get('/api/v1/traces'), TraceList);
    expect(all.items.map((trace) => trace.txId)).toEqual(expect.arrayContaining([COMPLETE, PENDING, ...TWINS]));
    const valid = await expectAnswer(await server.get(`/api/v1/traces?channel=${CHANNEL}&code=VALID`), TraceList);
    expect(valid.items.map((trace) => trace.txId).toSorted()).toEqual([COMPLETE, IN_BOTH].toSorted());
    expect(valid.next).toBeNull();
  });

  it('stops early only with partial=true, and says how far it has searched', async () => {
    const ids = Array.from({ length: 3 }, (_, n) => `${n}`.padEnd(64, 'e'));
    const long = await testServer(
      {},
      ids.flatMap((id) => endorsed(id, CHANNEL, '10')),
      replacing({
        partialTraces: async () => ({ items: [], next: 'rest', searchedTo: 1_000_000 }),
        partialCount: async () => ({ count: 2, isStopped: true }),
      }),
    );
    onTestFinished(() => long.stop());
    const ask = async (more: string) =>
      expectAnswer(await long.get(`/api/v1/traces?text=eeeee&count=true${more}`), TraceList);
    expect(await ask('')).toMatchObject({ next: null, total: { count: 3, isExact: true } });
    expect(await ask('&partial=true')).toMatchObject({
      next: 'rest',
      searchedTo: { startedAt: '1970-01-01T00:00:01.000000Z' },
      total: { count: 0, isExact: false },
    });
    expect((await ask('&partial=true&cursor=rest')).total).toEqual({ count: 2, isExact: false });
  });

  it('treats eight digits as an ID prefix if an ID begins with them, and otherwise matches them anywhere', async () => {
    const ids = ['12345678a', 'ff12345678a'].map((start) => start.padEnd(64, '0'));
    const own = await testServer(
      {},
      ids.flatMap((id) => endorsed(id, CHANNEL, '10')),
    );
    onTestFinished(() => own.stop());
    const ask = async (text: string) =>
      (await expectAnswer(await own.get(`/api/v1/traces?text=${text}&partial=true`), TraceList)).items
        .map(({ txId }) => txId)
        .toSorted();
    expect([await ask('12345678A'), await ask('2345678a')]).toEqual([[ids[0]], ids]);
  });

  it('filters by state, and matches any of several states', async () => {
    const valid = await found('state=valid');
    expect(valid).toContain(`${COMPLETE} valid`);
    const all = await found('');
    expect(valid.length).toBeLessThan(all.length);
    const states = new Set(all.map((one) => one.split(' ')[1]));
    for (const joined of [`state=${[...states].join(',')}`, [...states].map((one) => `state=${one}`).join('&')]) {
      expect(await found(joined)).toEqual(all);
    }
    expect(await found('state=invalid,rejected')).toEqual([]);
    expect(await found('state=failed')).toEqual([]);
    expect(await found('not.state=failed')).toEqual(all);
  });

  it('pages through all traces without duplicates', async () => {
    const all = await expectAnswer(await server.get('/api/v1/traces'), TraceList);
    const seen: string[] = [];
    let cursor: string | null = null;
    do {
      const query: string = cursor === null ? '' : `&cursor=${encodeURIComponent(cursor)}`;
      const page = await expectAnswer(await server.get(`/api/v1/traces?limit=2${query}`), TraceList);
      expect(page.items.length).toBeLessThanOrEqual(2);
      seen.push(...page.items.map((trace) => `${trace.channel} ${trace.txId}`));
      cursor = page.next;
    } while (cursor !== null);
    expect(seen.toSorted()).toEqual(all.items.map((trace) => `${trace.channel} ${trace.txId}`).toSorted());
  });

  it.each([
    ['limit=0', ['limit']],
    ['limit=1001', ['limit']],
    ['limit=ten', ['limit']],
    ['block=', ['block']],
    ['block=-1', ['block']],
    ['from=yesterday', ['from']],
    ['finding=bad_luck', ['finding']],
    ['sort=colour&order=up', ['sort', 'order']],
    ['block=1&block=2', ['block']],
    ['chanel=a', ['chanel']],
    ['__proto__=a', ['__proto__']],
    [`text=${'x'.repeat(257)}`, ['text']],
  ])('refuses ?%s and names the parameter', async (query, paths) => {
    const problem = await expectProblem(await server.get(`/api/v1/traces?${query}`), 400, 'invalid_request');
    expect(problem.issues?.map((issue) => issue.path)).toEqual(paths);
  });

  it('rejects an invalid cursor', async () => {
    const problem = await expectProblem(await server.get('/api/v1/traces?cursor=made-up'), 400, 'invalid_request');
    expect(problem.detail).toMatch(/cursor/i);
  });

  it('passes times to the store in UTC with full precision', async () => {
    const asked: unknown[] = [];
    const other = await testServer(
      {},
      [],
      replacing({
        traces: async (query) => {
          asked.push(query);
          return { items: [], next: null };
        },
      }),
    );
    await other.get(`/api/v1/traces?from=${encodeURIComponent('2026-11-21T01:30:00.123456+02:00')}&minDurationUs=5`);
    expect(asked).toEqual([{ from: '2026-11-20T23:30:00.123456Z', minDurationUs: 5 }]);
    await other.stop();
  });
});

describe('GET /api/v1/traces/:txId', () => {
  it('returns the application spans of a transaction, and includes them in the trace file', async () => {
    const span = exampleSpan({ trace: traceId('a'), id: 1, txId: PENDING });
    await server.add([span]);
    const spans = await expectAnswer(await server.get(`/api/v1/traces/${PENDING}/spans`), SpanList);
    expect(spans).toMatchObject({ items: [{ record: span.id, name: 'span 1', service: 'shop' }], truncated: false });
    const file = await expectAnswer(await server.get(`/api/v1/traces/${PENDING}?records=true`), TraceFile);
    expect(file.spans).toEqual(spans);
    const others = await expectAnswer(await server.get(`/api/v1/traces/${COMPLETE}/spans`), SpanList);
    expect(others).toEqual({ items: [], truncated: false });
    await expectProblem(await server.get(`/api/v1/traces/${'9'.repeat(64)}/spans`), 404, 'trace_not_found');
  });

  it('returns a self-contained trace file with records=true', async () => {
    const trace = await expectAnswer(await server.get(`/api/v1/traces/${COMPLETE}`), Trace);
    const { items } = await expectAnswer(await server.get(`/api/v1/traces/${COMPLETE}/records`), RecordList);
    const file = await expectAnswer(await server.get(`/api/v1/traces/${COMPLETE}?records=true`), TraceFile);
    expect(file).toEqual({ ...trace, format: 1, records: items });
    expect(items.length).toBeGreaterThan(0);
  });

  it('returns the same trace for a full ID and a prefix', async () => {
    const trace = await expectAnswer(await server.get(`/api/v1/traces/${COMPLETE}`), Trace);
    expect(trace).toMatchObject({ channel: CHANNEL, txId: COMPLETE, code: 'VALID', missing: [] });
    expect(trace.commits).toHaveLength(PEERS.length);
    for (const asked of [COMPLETE.slice(0, 8), COMPLETE.slice(0, 20), COMPLETE.toUpperCase()]) {
      expect(await expectAnswer(await server.get(`/api/v1/traces/${asked}`), Trace)).toEqual(trace);
    }
  });

  it('names the candidates of an ambiguous prefix', async () => {
    const problem = await expectProblem(await server.get('/api/v1/traces/abcdef12'), 409, 'ambiguous_trace');
    expect(problem.candidates?.toSorted((a, b) => (a.txId < b.txId ? -1 : 1))).toEqual(
      TWINS.toSorted().map((txId) => ({ channel: CHANNEL, txId })),
    );
    const one = await expectAnswer(await server.get(`/api/v1/traces/${TWINS[1].slice(0, 16)}`), Trace);
    expect(one.txId).toBe(TWINS[1]);
  });

  it.each([
    [10, /^10 transactions match/],
    [11, /^More than 10 transactions match/],
  ])('lists at most 10 candidates when %i transactions match a prefix', async (count, told) => {
    const many = Array.from({ length: count }, (_, at) => `0badc0de${String(at).padStart(56, '0')}`);
    const other = await testServer(
      {},
      many.flatMap((txId) => endorsed(txId, CHANNEL, '20')),
    );
    const problem = await expectProblem(await other.get('/api/v1/traces/0badc0de'), 409, 'ambiguous_trace');
    expect(problem.candidates).toHaveLength(10);
    expect(problem.detail).toMatch(told);
    await other.stop();
  });

  it('matches an ID that is not a hash case-sensitively', async () => {
    const ids = ['Payment-1', 'Payment-12'];
    const other = await testServer(
      {},
      ids.flatMap((txId) => endorsed(txId, CHANNEL, '20')),
    );
    for (const txId of ids) {
      const trace = await expectAnswer(await other.get(`/api/v1/traces/${txId}`), Trace);
      expect(trace.txId).toBe(txId);
    }
    await expectProblem(await other.get('/api/v1/traces/payment-1'), 404, 'trace_not_found');
    await expectProblem(await other.get('/api/v1/traces/Payment-'), 409, 'ambiguous_trace');
    await other.stop();
  });

  it('returns 409 with both channels when an ID exists in two channels', async () => {
    const problem = await expectProblem(await server.get(`/api/v1/traces/${IN_BOTH}`), 409, 'ambiguous_trace');
    expect(problem.candidates?.map((key) => key.channel).toSorted()).toEqual([CHANNEL, OTHER_CHANNEL]);
    for (const channel of [CHANNEL, OTHER_CHANNEL]) {
      const trace = await expectAnswer(await server.get(`/api/v1/traces/${IN_BOTH}?channel=${channel}`), Trace);
      expect(trace.channel).toBe(channel);
    }
    await expectProblem(await server.get(`/api/v1/traces/${IN_BOTH}?channel=nochannel`), 404, 'trace_not_found');
  });

  it('finds a trace by its full ID when the logs contain only a prefix', async () => {
    const trace = await expectAnswer(await server.get(`/api/v1/traces/${SHORTENED}`), Trace);
    expect(trace).toMatchObject({ txId: SHORTENED, txIdPrefix: SHORTENED.slice(0, 8), channel: CHANNEL });
    await expectAnswer(await server.get(`/api/v1/traces/${SHORTENED}?channel=${CHANNEL}`), Trace);
    await expectProblem(
      await server.get(`/api/v1/traces/${SHORTENED}?channel=${OTHER_CHANNEL}`),
      404,
      'trace_not_found',
    );
    const exact = await expectAnswer(await server.get(`/api/v1/traces/${SHORTENED.slice(0, 8)}?exact=true`), Trace);
    expect(exact.txIdPrefix).toBe(SHORTENED.slice(0, 8));
    await expectProblem(await server.get(`/api/v1/traces/${COMPLETE.slice(0, 8)}?exact=true`), 404, 'trace_not_found');
  });

  it('returns the trace of a proposal without a channel, selected with channel=-', async () => {
    const joined = '0a'.repeat(32);
    const other = await testServer({}, endorsed(joined, '', '20'));
    const trace = await expectAnswer(await other.get(`/api/v1/traces/${joined}`), Trace);
    expect(trace).toMatchObject({ channel: '', txId: joined });
    for (const asked of [joined, joined.slice(0, 8)]) {
      expect(await expectAnswer(await other.get(`/api/v1/traces/${asked}?channel=-`), Trace)).toEqual(trace);
    }
    const { items } = await expectAnswer(await other.get(`/api/v1/traces/${joined}/records?channel=-`), RecordList);
    expect(items).toHaveLength(2);
    const listed = await expectAnswer(await other.get('/api/v1/traces?channel=-'), TraceList);
    expect(listed.items.map(({ txId }) => txId)).toEqual([joined]);
    await other.stop();
    await expectProblem(await server.get(`/api/v1/traces/${COMPLETE}?channel=-`), 404, 'trace_not_found');
  });

  it.each(['9'.repeat(64), '99999999', 'no-such-id'])('returns 404 for the unknown ID %s', async (asked) => {
    const problem = await expectProblem(await server.get(`/api/v1/traces/${asked}`), 404, 'trace_not_found');
    expect(problem.candidates).toBeUndefined();
  });

  it.each([
    [COMPLETE.slice(0, 7), ['txId']],
    ['abc', ['txId']],
    ['x'.repeat(257), ['txId']],
    [`${COMPLETE}?channel=`, ['channel']],
    [`${COMPLETE}?verbose=1`, ['verbose']],
    [`${COMPLETE}?exact=yes`, ['exact']],
  ])('refuses %s', async (asked, paths) => {
    const problem = await expectProblem(await server.get(`/api/v1/traces/${asked}`), 400, 'invalid_request');
    expect(problem.issues?.map((issue) => issue.path)).toEqual(paths);
  });

  it('rejects a URL that cannot be decoded', async () => {
    const problem = await expectProblem(await server.get('/api/v1/traces/%E0%A4%A'), 400, 'invalid_request');
    expect(problem.detail).toBe('The URL cannot be decoded.');
  });

  it('sends an ETag for a complete trace, and returns 304 when it matches', async () => {
    const first = await server.get(`/api/v1/traces/${COMPLETE}`);
    const etag = first.headers.get('etag') ?? '';
    expect(etag).toMatch(/^W\/"[\w-]{27}"$/);
    expect(first.headers.get('cache-control')).toBe('private, no-cache');
    expect(first.headers.get('vary')).toContain('Accept-Encoding');
    const again = await server.get(`/api/v1/traces/${COMPLETE}`, { 'If-None-Match': etag });
    expect([again.status, await again.text()]).toEqual([304, '']);
    const other = await server.get(`/api/v1/traces/${COMPLETE}`, { 'If-None-Match': 'W/"other"' });
    expect(other.status).toBe(200);
    await other.text();
  });

  it('sends no-store and no ETag for an incomplete trace', async () => {
    const pending = await server.get(`/api/v1/traces/${PENDING}`);
    expect([pending.headers.get('etag'), pending.headers.get('cache-control')]).toEqual([null, 'no-store']);
    expect((await expectAnswer(pending, Trace)).code).toBeNull();
  });

  it.each<[string, Partial<TraceDocument>, boolean]>([
    ['is valid', {}, true],
    ['may still change by time alone', { settlesAt: '2026-11-21T00:20:50.000000Z' }, false],
    ['has an unknown outcome', { state: 'unknown', code: null }, false],
    ['lacks a peer', { missing: [`Org2MSP/${PEERS[1]}`] }, false],
    ['is a query', { state: 'query', code: null, block: null, commits: [] }, true],
    ['was rejected and may be sent again', { state: 'rejected', code: null, block: null, commits: [] }, false],
  ])('sends an ETag only if the trace is final (case: a trace that %s)', async (_, fields, isKept) => {
    const trace = { ...TRACE_EXAMPLE, missing: [], ...fields };
    const other = await testServer({}, undefined, replacing({ trace: async () => trace }));
    const answer = await other.get(`/api/v1/traces/${COMPLETE}`);
    expect(answer.headers.get('etag') !== null).toBe(isKept);
    await answer.text();
    await other.stop();
  });

  it('compresses a large response with gzip', async () => {
    const zipped = await server.get(`/api/v1/traces/${COMPLETE}`, { 'Accept-Encoding': 'gzip' });
    expect(zipped.headers.get('content-encoding')).toBe('gzip');
    await expectAnswer(zipped, Trace);
  });
});

describe('GET /api/v1/traces/:txId/records', () => {
  it('returns the records as they were written', async () => {
    const { items } = await expectAnswer(await server.get(`/api/v1/traces/${PENDING}/records`), RecordList);
    const sent = endorsed(PENDING, CHANNEL, '15');
    expect(items).toEqual(sent);
    await expectAnswer(await server.get(`/api/v1/traces/${SHORTENED}/records`), RecordList);
  });

  it('returns 404, 409 or 400 for an unknown, ambiguous or too short ID', async () => {
    for (const channel of ['', `?channel=${CHANNEL}`]) {
      const unknown = await server.get(`/api/v1/traces/${'9'.repeat(64)}/records${channel}`);
      await expectProblem(unknown, 404, 'trace_not_found');
    }
    const problem = await expectProblem(await server.get('/api/v1/traces/abcdef12/records'), 409, 'ambiguous_trace');
    expect(problem.candidates).toHaveLength(2);
    await expectProblem(await server.get('/api/v1/traces/abcdef1/records'), 400, 'invalid_request');
  });
});

describe('store failures', () => {
  it('returns 503 without details when the store cannot be read', async () => {
    const other = await testServer();
    await other.store.close();
    const problem = await expectProblem(await other.get(`/api/v1/traces/${COMPLETE}`), 503, 'store_unavailable');
    expect(problem.detail).toBeUndefined();
    expect(other.log.some((line) => line['msg'] === 'request failed' && JSON.stringify(line).includes('closed'))).toBe(
      true,
    );
    await other.close();
  });

  it('returns 500 without the cause when the store throws an unexpected error', async () => {
    const other = await testServer(
      {},
      [],
      replacing({ traces: () => Promise.reject(new TypeError('secret at /home/somebody')) }),
    );
    const text = await (await other.get('/api/v1/traces')).text();
    expect(JSON.parse(text)).toMatchObject({ status: 500, code: 'internal' });
    expect(text).not.toContain('secret');
    await other.stop();
  });

  it('returns 404 when retention deletes the trace during the request', async () => {
    const other = await testServer({}, undefined, replacing({ trace: async () => null }));
    const problem = await expectProblem(await other.get(`/api/v1/traces/${COMPLETE}`), 404, 'trace_not_found');
    expect(problem.candidates).toBeUndefined();
    await other.stop();
  });

  it('returns 400 with the store’s message when it rejects a query', async () => {
    const other = await testServer(
      {},
      [],
      replacing({
        traces: async () => {
          throw new StoreError('invalid_query', 'The cursor belongs to another query.');
        },
      }),
    );
    const problem = await expectProblem(await other.get('/api/v1/traces?cursor=x'), 400, 'invalid_request');
    expect(problem.detail).toBe('The cursor belongs to another query.');
    await other.stop();
  });
});
