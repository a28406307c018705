import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { Client, credentials, Metadata, status } from '@grpc/grpc-js';
import { JsonLogsSerializer, ProtobufLogsSerializer } from '@opentelemetry/otlp-transformer';
import { resourceFromAttributes } from '@opentelemetry/resources';
import { pino } from 'pino';
import { Registry } from 'prom-client';
import { afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { MemoryRecords } from '#test/kit/collector/memoryRecords.ts';
import { OtlpRig } from '#test/kit/collector/otlpRig.ts';
import { vectorPath } from '#test/kit/setup/vectorPath.ts';
import { temporaryFolder } from '#test/kit/temporaryFolder.ts';
import { until } from '#test/kit/until.ts';
import { HEARTBEAT_PREFIX } from '#trace/checkpoints/heartbeats.ts';
import { startCollector } from '../collector.ts';
import { isLocalOnly } from './otlpOptions.ts';
import type { TraceRecord } from '#trace/record/record.ts';

type Body = Parameters<typeof JsonLogsSerializer.serializeRequest>[0][number]['body'];
type Line = readonly [file: string, body: Body];

const FILES = ['peer0.org1.log', 'orderer1.log'];
const LOGS = FILES.map((file) =>
  gunzipSync(readFileSync(vectorPath('fabric-incidents/logs', `${file}.gz`)))
    .toString()
    .split('\n', 600),
);
/** Three requests, each with lines of both nodes. */
const BATCHES = [0, 200, 400].map((from) =>
  FILES.flatMap((file, n) => LOGS[n]!.slice(from, from + 200).map((text): Line => [file, text])),
);
const PATIENT = { answerMs: 600_000 };
const resource = resourceFromAttributes({ 'host.name': 'one' });
const instrumentationScope = { name: '' };

/** Encoded by OpenTelemetry's SDK, with the attribute of the filelog receiver. */
const requestOf = (lines: readonly Line[], serializer = ProtobufLogsSerializer): Uint8Array =>
  serializer.serializeRequest(
    lines.map(([file, body]) => ({
      resource,
      instrumentationScope,
      body,
      attributes: { 'log.file.name': file },
      hrTime: [0, 0],
      hrTimeObserved: [1_800_000_000, 0],
      droppedAttributesCount: 0,
    })),
  )!;

const fromFiles = new MemoryRecords();
let rig: OtlpRig;

beforeAll(async () => {
  using folder = temporaryFolder();
  FILES.forEach((file, n) => writeFileSync(join(folder.path, file), `${LOGS[n]!.join('\n')}\n`));
  const modules = { store: fromFiles, registry: new Registry(), logger: pino({ level: 'silent' }) };
  const collector = await startCollector({ logs: [folder.path] }, modules);
  await collector.untilCaughtUp();
  await collector.stop();
});
beforeEach(() => void (rig = new OtlpRig()));
afterEach(() => rig.remove());

const post = async (body: Uint8Array, headers = {}) =>
  (await rig.post(body, { connection: 'close', ...headers }, '/v1/logs')).status;
const stored = async () => (await rig.store.exportRecords(null, { limit: 5000 })).records;
const linesRead = async () => (await rig.registry.getSingleMetric('ftl_collector_lines_total')!.get()).values[0]!.value;

async function expectRecordsOfFiles(): Promise<void> {
  expect(fromFiles.records.size).toBeGreaterThan(50);
  expect(Object.fromEntries((await stored()).map((one) => [one.id, one]))).toEqual(
    Object.fromEntries(fromFiles.records),
  );
}

/** Calls FTL with the gRPC library that OpenTelemetry's exporters use. Resolves with the status code and the response. */
async function callGrpc(message: Uint8Array, token?: string) {
  const client = new Client(rig.address, credentials.createInsecure());
  const metadata = new Metadata();
  if (token !== undefined) {
    metadata.set('authorization', `Bearer ${token}`);
  }
  const answer = await new Promise((resolve) => {
    client.makeUnaryRequest(
      '/opentelemetry.proto.collector.logs.v1.LogsService/Export',
      (bytes: Uint8Array) => Buffer.from(bytes),
      (bytes) => ProtobufLogsSerializer.deserializeResponse(bytes),
      message,
      metadata,
      (error, response) => resolve({ code: error?.code ?? status.OK, ...response }),
    );
  });
  client.close();
  return answer;
}

test('logs in protobuf, in JSON and over gRPC give the records of their files, and a heartbeat', async () => {
  await rig.start(PATIENT);
  expect(await post(requestOf(BATCHES[0]!))).toBe(200);
  expect(await post(requestOf(BATCHES[1]!, JsonLogsSerializer), { 'content-type': 'application/json' })).toBe(200);
  expect(await callGrpc(requestOf(BATCHES[2]!))).toEqual({ code: status.OK });
  await expectRecordsOfFiles();
  await until(async () => (await rig.store.checkpoints(HEARTBEAT_PREFIX)).size > 0);
});

test('does not decode a repeated request again, also after a restart', async () => {
  await rig.start(PATIENT);
  for (const batch of BATCHES) {
    await post(requestOf(batch));
    await post(requestOf(batch));
    await rig.stop();
    await rig.start(PATIENT);
    expect([await post(requestOf(batch)), await linesRead()]).toEqual([200, 0]);
  }
  await expectRecordsOfFiles();
});

test('acknowledges neither a request nor its repetition until the lines are stored', async () => {
  const recovered = Promise.withResolvers<void>();
  await rig.start({ answerMs: 200 }, (store) => ({
    checkpoints: (prefix) => store.checkpoints(prefix),
    refresh: (how) => store.refresh(how),
    append: (...batch) => recovered.promise.then(() => store.append(...batch)),
  }));
  const request = requestOf(BATCHES.flat());
  const statuses = [await post(request), await post(request)];
  recovered.resolve();
  expect(statuses).toEqual([503, 503]);
  await until(async () => (await post(request)) === 200);
  await expectRecordsOfFiles();
});

test('discards the logs of applications before they are decoded', async () => {
  await rig.start(PATIENT);
  const texts = [
    'order 7 paid',
    '{"level":"error","msg":"no stock"}',
    '{"cut',
    '2026-12-25 22:08:55.585 ERROR no stock',
  ];
  expect(await post(requestOf(texts.map((text) => ['shop.log', text])))).toBe(200);
  expect([await linesRead(), await rig.metric('discarded_lines_total')]).toEqual([0, { '': texts.length }]);
});

test('refuses a damaged request without reading a part of it', async () => {
  await rig.start(PATIENT);
  expect([await post(requestOf(BATCHES[0]!).subarray(0, -9)), await linesRead()]).toEqual([400, 0]);
});

test('refuses logs without the logs token if browser origins are allowed, even if the request has no origin', async () => {
  const origin = 'https://shop.example.com';
  await rig.start({ ...PATIENT, allowedOrigins: [origin] });
  const request = requestOf(BATCHES[0]!);
  expect([await post(request, { origin }), await post(request), await linesRead()]).toEqual([403, 403, 0]);
});

test('refuses logs without the logs token if a local proxy has passed them on', async () => {
  await rig.start(PATIENT);
  expect([await post(requestOf(BATCHES[0]!), { 'x-forwarded-for': '192.0.2.1' }), await linesRead()]).toEqual([403, 0]);
});

test.each([
  [{}, 403],
  [{ logsToken: 'shipper' }, 403],
  [{ allowAnonymousSenders: true }, 200],
])('answers spans that a proxy passes on without a token, given %j, with %i', async (options, expected) => {
  await rig.start({ ...PATIENT, ...options });
  expect((await rig.post(new Uint8Array(), { connection: 'close', via: '1.1 proxy' })).status).toBe(expected);
});

test('needs the token for logs if one address is open to other machines', () => {
  const listen = ['127.0.0.1', '0.0.0.0'].map((host) => ({ host, port: 4318, tls: null }));
  expect(isLocalOnly({ listen, allowedOrigins: [] })).toBe(false);
});

const postAs = (token: string) => post(requestOf(BATCHES.flat()), { authorization: `Bearer ${token}` });

test('accepts logs with the logs token, but not with the application token', async () => {
  await rig.start({ ...PATIENT, token: 'application', logsToken: 'shipper' });
  expect([await postAs('other'), await postAs('application'), await linesRead()]).toEqual([401, 403, 0]);
  expect(await postAs('shipper')).toBe(200);
  await expectRecordsOfFiles();
});

test('refuses logs with a wrong or missing token if only logs have a token, over HTTP and gRPC', async () => {
  await rig.start({ ...PATIENT, logsToken: 'shipper' });
  const request = requestOf(BATCHES[0]!);
  expect([await postAs('other'), await post(request)]).toEqual([401, 401]);
  expect([await callGrpc(request, 'other'), await linesRead()]).toEqual([{ code: status.UNAUTHENTICATED }, 0]);
  expect(await callGrpc(request, 'shipper')).toEqual({ code: status.OK });
});

test('tells the sender how many log records it has rejected and why, in protobuf, in JSON and over gRPC', async () => {
  await rig.start(PATIENT);
  const lines: Line[] = [
    ...BATCHES[0]!,
    [FILES[0]!, ''],
    [FILES[0]!, 7],
    ['shop.log', 'order 7\npaid'],
    ['shop.log', { order: 7 }],
  ];
  const errorMessage = expect.stringMatching(/1 with neither text nor a map.*2 with no line of a Fabric node/);
  const partialSuccess = { rejectedLogRecords: 3, errorMessage };
  const inProtobuf = await rig.post(requestOf(lines), {}, '/v1/logs');
  expect(ProtobufLogsSerializer.deserializeResponse(await inProtobuf.bytes())).toEqual({ partialSuccess });
  const inJson = await rig.post(
    requestOf(lines, JsonLogsSerializer),
    { 'content-type': 'application/json' },
    '/v1/logs',
  );
  expect(await inJson.json()).toEqual({ partialSuccess: { rejectedLogRecords: '3', errorMessage } });
  expect(await callGrpc(requestOf(lines))).toEqual({ code: status.OK, partialSuccess });
});

test.each([
  ['bytes', (line: string) => Buffer.from(line)],
  ['a map of Docker or Fluent Bit', (line: string) => ({ log: `${line}\n`, stream: 'stderr' })],
  ['a map of the journal', (line: string) => ({ MESSAGE: line, PRIORITY: '6' })],
])('reads lines whose body is %s', async (_, bodyOf) => {
  await rig.start(PATIENT);
  const lines = BATCHES.flat().map(([file, line]): Line => [file, bodyOf(line as string)]);
  expect(await callGrpc(requestOf(lines))).toEqual({ code: status.OK });
  const [read, expected] = [await stored(), [...fromFiles.records.values()]].map(
    (all) => new Set(all.map(({ record }) => record)),
  );
  expect(read).toEqual(expected);
});

test('reads a log in Fabric’s JSON format whose lines the sender has parsed', async () => {
  const lines = readFileSync(vectorPath('field-cases/json-rewritten/as-written.json.log'), 'utf8').trim().split('\n');
  const recordsOf = async (bodies: readonly Body[]) => {
    await rig.start(PATIENT);
    expect(await callGrpc(requestOf(bodies.map((body) => ['peer0.log', body])))).toEqual({ code: status.OK });
    const records = new Set((await stored()).map(({ record }) => record));
    await rig.remove();
    rig = new OtlpRig();
    return records;
  };
  const expected = await recordsOf(lines);
  expect(expected.size).toBe(3);
  expect(await recordsOf(lines.map((line) => JSON.parse(line) as Body))).toEqual(expected);
  await rig.start(PATIENT);
});

const TIME = '2026-12-25T22:08:55.585000000Z';
const podFile = (node: number) => `/var/log/pods/fabric_node-${node}_49cc7c1f/fabric/0.log`;
const dockerFile = (node: number) => `/var/lib/docker/containers/${node}abc/${node}abc-json.log`;
const attributesOf = (all: Record<string, string>) =>
  Object.entries(all).map(([key, stringValue]) => ({ key, value: { stringValue } }));

test.each([
  ['trimmed, as by default', (node: number) => `/var/log/${FILES[node]}`, (line: string) => line.trim()],
  ['from the container operator', podFile, (line: string) => line.trimEnd()],
  ['as containerd wrote them', podFile, (line: string) => `${TIME} stderr F ${line}`.trim()],
  [
    'as Docker wrote them',
    dockerFile,
    (line: string) => JSON.stringify({ log: `${line}\n`, stream: 'stderr', time: TIME }),
  ],
])('reads the lines of filelog %s, also if k8sattributes learns of the pod late', async (_, fileOf, bodyOf) => {
  await rig.start(PATIENT);
  for (const from of [0, 200, 400]) {
    const resourceLogs = LOGS.map((lines, node) => {
      const isKnown = fileOf === podFile && from === 400;
      const pod = { 'k8s.pod.name': `node-${node}`, 'container.id': `${node}abc`, 'service.name': 'fabric' };
      const attributes = attributesOf({ 'log.file.path': fileOf(node) });
      const logRecords = lines
        .slice(from, from + 200)
        .map((line) => ({ body: { stringValue: bodyOf(line) }, attributes }));
      return { resource: { attributes: attributesOf(isKnown ? pod : {}) }, scopeLogs: [{ logRecords }] };
    });
    expect(await post(Buffer.from(JSON.stringify({ resourceLogs })), { 'content-type': 'application/json' })).toBe(200);
  }
  // A peer dumps its settings and its operations address as YAML, whose structure is lost without the indentation.
  const readable = (record: TraceRecord) =>
    bodyOf('  key').includes('  key') || record['service.type'] !== 'fabric-peer'
      ? record
      : {
          ...record,
          ftl: {
            ...record.ftl,
            settings: undefined,
            settings_rules: undefined,
            ...(record.ftl.trait?.name === 'operations' && { trait: undefined }),
          },
        };
  // Compare the records without their IDs, which depend on trailing spaces.
  const [read, expected] = [await stored(), [...fromFiles.records.values()]].map(
    (all) => new Set(all.map(({ record }) => readable(record))),
  );
  expect(read).toEqual(expected);
});
