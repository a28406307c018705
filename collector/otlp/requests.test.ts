import { once } from 'node:events';
import { connect } from 'node:net';
import { gzipSync } from 'node:zlib';
import { ProtobufTraceSerializer } from '@opentelemetry/otlp-transformer';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { OtlpRig, recordSpans } from '#test/kit/collector/otlpRig.ts';

const JSON_TYPE = { 'content-type': 'application/json' };
const MAX_BYTES = 100_000;
const SECRET = 'a-token-of-some-length';

const rig = new OtlpRig();
let request: Uint8Array;
beforeAll(async () => {
  const spans = await recordSpans((tracer) => {
    for (let n = 0; n < 10; n++) {
      tracer.startSpan(`span ${n}`, { attributes: { text: 'x'.repeat(100) } }).end();
    }
  });
  request = ProtobufTraceSerializer.serializeRequest(spans)!;
  await rig.start({ maxRequestBytes: MAX_BYTES, maxSpans: 12 });
});
afterAll(() => rig.remove());

const span = (more: object = {}) => ({
  traceId: '5B8EFFF798038103D269B633813FC60C',
  spanId: 'EEE19B7EC3C1B174',
  name: 'GET /',
  startTimeUnixNano: '1544712660000000000',
  endTimeUnixNano: '1544712661000000000',
  ...more,
});
const nested = (depth: number): object =>
  depth === 0 ? { intValue: 1 } : { arrayValue: { values: [nested(depth - 1)] } };
const json = (...spans: object[]) => JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans }] }] });

describe('a request that cannot be used is refused, and the next one is accepted', () => {
  it.each<[string, () => Parameters<OtlpRig['post']>, number, string]>([
    ['cut protobuf', () => [request.subarray(0, -50)], 400, 'bad_data'],
    ['random bytes', () => [Buffer.from('ffffffffffffffffffff', 'hex')], 400, 'bad_data'],
    ['JSON as protobuf', () => [json(span())], 400, 'bad_data'],
    ['protobuf as JSON', () => [request, JSON_TYPE], 400, 'bad_data'],
    ['JSON of another form', () => ['{"resourceSpans":{"spans":1}}', JSON_TYPE], 400, 'bad_data'],
    ['a JSON list', () => ['[]', JSON_TYPE], 400, 'bad_data'],
    [
      'a deeply nested attribute',
      () => [json(span({ attributes: [{ key: 'a', value: nested(500) }] })), JSON_TYPE],
      400,
      'bad_data',
    ],
    ['bad gzip', () => [request, { 'content-encoding': 'gzip' }], 400, 'bad_data'],
    ['cut gzip', () => [gzipSync(request).subarray(0, -9), { 'content-encoding': 'gzip' }], 400, 'bad_data'],
    ['another compression', () => [request, { 'content-encoding': 'br' }], 415, 'unsupported_encoding'],
    ['no OTLP content type', () => [request, { 'content-type': 'text/plain' }], 415, 'unsupported_type'],
    ['another path', () => [request, {}, '/'], 404, 'unknown_path'],
    ['a page of another site', () => [json(span()), { ...JSON_TYPE, origin: 'https://a.b' }], 403, 'foreign_origin'],
    ['a large body', () => [Buffer.alloc(4 * MAX_BYTES)], 413, 'too_large'],
    [
      'a body that is large after decompression',
      () => [gzipSync(Buffer.alloc(50 * MAX_BYTES)), { 'content-encoding': 'gzip' }],
      413,
      'too_large',
    ],
  ])('%s', async (_, args, status, code) => {
    const before = (await rig.metric('refused_total'))[code] ?? 0;
    const refused = await rig.post(...args());
    expect(refused.status).toBe(status);
    // A `google.rpc.Status` in the encoding of the request.
    expect(await refused.text()).toMatch(/[A-Z]\w+ .+ \w+/);
    expect((await rig.metric('refused_total'))[code]).toBe(before + 1);
    const accepted = await rig.post(request);
    expect([accepted.status, ProtobufTraceSerializer.deserializeResponse(await accepted.bytes())]).toEqual([200, {}]);
  });
});

it('spans without an ID or a time are rejected, and the others of the request are stored', async () => {
  const { records } = await rig.store.info();
  const response = await rig.post(
    json(
      span(),
      span({ traceId: '0'.repeat(32) }),
      span({ traceId: '5B8EFFF798038103D269B633813FC60' }),
      span({ spanId: undefined }),
      span({ spanId: 'EEE19B7EC3C1B17x' }),
      span({ startTimeUnixNano: '0' }),
    ),
    JSON_TYPE,
  );
  expect([response.status, await response.json()]).toEqual([
    200,
    {
      partialSuccess: {
        rejectedSpans: '5',
        errorMessage:
          'FTL does not store these spans: 2 with no valid trace ID; 2 with no valid span ID; 1 with no start time',
      },
    },
  ]);
  expect(await rig.metric('spans_rejected_total')).toEqual({ trace_id: 2, span_id: 2, start_time: 1 });
  expect((await rig.store.info()).records).toBe(records + 1);
});

const during = (start: number, end = start) =>
  span({ name: `at ${start}`, startTimeUnixNano: `${start}000000`, endTimeUnixNano: `${end}000000` });

it('spans with an implausible time become dead letters, and old spans are stored', async () => {
  const { records } = await rig.store.info();
  const [now, day] = [Date.now(), 86_400_000];
  const inOtherUnits = [1e-3, 1, 1e3].map((factor) => span({ startTimeUnixNano: String(Math.floor(now * factor)) }));
  const implausible = [...inOtherUnits, during(now + 2 * day), during(now, now + 2 * day)];
  const response = await rig.post(json(...implausible, during(Date.UTC(2017, 6)), during(now + day / 2)), JSON_TYPE);
  expect(await response.json()).toEqual({
    partialSuccess: {
      rejectedSpans: '5',
      errorMessage: expect.stringMatching(/3 with a start before 2015.*nanoseconds.*; 2 with a time more than a day/),
    },
  });
  expect(await rig.metric('spans_rejected_total')).toMatchObject({ too_early: 3, too_late: 2 });
  expect(await rig.registry.metrics()).toContain('dead_letters_total{code="implausible_span"} 5');
  expect((await rig.store.info()).records).toBe(records + 2);
});

it('more spans than a request may have are rejected', async () => {
  const spans = Array.from({ length: 15 }, (_, n) => span({ name: `one of many: ${n}` }));
  const response = await rig.post(json(...spans), JSON_TYPE);
  expect(await response.json()).toMatchObject({ partialSuccess: { rejectedSpans: '3' } });
});

it.each([
  ['protobuf', {}, ''],
  ['JSON', JSON_TYPE, '{}'],
])('an empty request, metrics and logs in %s succeed, so that applications log no errors', async (_, headers, body) => {
  for (const path of ['/v1/traces', '/v1/metrics', '/v1/logs']) {
    const response = await rig.post(body, headers, path);
    expect([response.status, await response.text()]).toEqual([200, body]);
  }
});

describe('with a token and allowed origins', () => {
  const guarded = new OtlpRig();
  const origin = 'https://shop.example.com';
  beforeAll(() => guarded.start({ token: SECRET, allowedOrigins: [origin] }));
  afterAll(() => guarded.remove());

  const statusOf = async (headers: Record<string, string>) => (await guarded.post(request, headers)).status;

  it('only senders with the token are accepted', async () => {
    expect(await statusOf({})).toBe(401);
    expect(await statusOf({ authorization: `Bearer ${SECRET}x` })).toBe(401);
    expect(await statusOf({ authorization: `Bearer ${SECRET}` })).toBe(200);
    expect(await statusOf({ authorization: `bearer ${SECRET}` })).toBe(200);
  });

  it('tells a browser that an allowed page may send spans, and that other pages may not', async () => {
    const ask = (from: string) =>
      fetch(`http://${guarded.address}/v1/traces`, {
        method: 'OPTIONS',
        headers: {
          origin: from,
          'access-control-request-method': 'POST',
          'access-control-request-headers': 'authorization,content-type',
        },
      });
    const allowed = await ask(origin);
    expect([allowed.status, Object.fromEntries(allowed.headers)]).toMatchObject([
      204,
      {
        'access-control-allow-origin': origin,
        'access-control-allow-methods': 'POST',
        'access-control-allow-headers': 'authorization,content-type',
      },
    ]);
    const refused = await ask('https://other.example.com');
    expect([refused.status, refused.headers.has('access-control-allow-origin')]).toEqual([403, false]);
    const sent = await guarded.post(json(span()), { ...JSON_TYPE, origin, authorization: `Bearer ${SECRET}` });
    expect([sent.status, sent.headers.get('access-control-allow-origin')]).toEqual([200, origin]);
  });
});

it('connections that end early, or that begin with something else, are closed', async () => {
  const { connections } = rig.status;
  for (const text of ['', 'P', 'PO', '\u0016\u0003\u0001', 'hello\r\n\r\n', 'PRI * HTTP/2.0\r\n\r\nxx\r\n\r\n']) {
    const socket = connect(Number(rig.address.split(':')[1]), '127.0.0.1');
    socket.end(text, 'latin1');
    socket.resume();
    await once(socket, 'close');
  }
  while (rig.status.connections > connections) {
    await new Promise(setImmediate);
  }
  expect((await rig.metric('refused_total')).tls).toBe(1);
  expect((await rig.post(request)).status).toBe(200);
});
