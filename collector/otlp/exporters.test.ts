import { type ChannelCredentials, Client, credentials, status } from '@grpc/grpc-js';
import { context, SpanKind, SpanStatusCode, trace, type Tracer } from '@opentelemetry/api';
import { ExportResultCode } from '@opentelemetry/core';
import { OTLPTraceExporter as GrpcExporter } from '@opentelemetry/exporter-trace-otlp-grpc';
import { OTLPTraceExporter as JsonExporter } from '@opentelemetry/exporter-trace-otlp-http';
import { OTLPTraceExporter as ProtobufExporter } from '@opentelemetry/exporter-trace-otlp-proto';
import { CompressionAlgorithm } from '@opentelemetry/otlp-exporter-base';
import { ProtobufTraceSerializer } from '@opentelemetry/otlp-transformer';
import type { ReadableSpan, SpanExporter } from '@opentelemetry/sdk-trace';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { OtlpRig, recordSpans, send } from '#test/kit/collector/otlpRig.ts';
import { tlsMaterial } from '#test/kit/organization/tlsMaterial.ts';
import type { RecordStore } from '../pipeline/storeWriter.ts';

const txId = 'ab'.repeat(32);
const key = { channel: 'mychannel', txId };
const START = Date.UTC(2026, 0, 1, 12);
/** After a failed handshake, the SDK retries until this timeout. */
const timeoutMillis = 500;
const SUCCESS = { code: ExportResultCode.SUCCESS };

let rig: OtlpRig;
beforeEach(() => {
  rig = new OtlpRig();
});
afterEach(() => rig.remove());

const exporters: Readonly<Record<string, (address: string, headers?: Record<string, string>) => SpanExporter>> = {
  gRPC: (address) => new GrpcExporter({ url: `http://${address}` }),
  'gRPC with gzip': (address) => new GrpcExporter({ url: `http://${address}`, compression: CompressionAlgorithm.GZIP }),
  protobuf: (address, headers = {}) => new ProtobufExporter({ url: `http://${address}/v1/traces`, headers }),
  'protobuf with gzip': (address) =>
    new ProtobufExporter({ url: `http://${address}/v1/traces`, compression: CompressionAlgorithm.GZIP }),
  JSON: (address) => new JsonExporter({ url: `http://${address}/v1/traces` }),
};

/** A click in a shop that leads to a transaction. */
function order(tracer: Tracer): void {
  const click = tracer.startSpan('POST /orders', {
    kind: SpanKind.SERVER,
    startTime: START,
    attributes: { 'http.route': '/orders', 'url.full': 'https://ann:secret@shop/orders?token=1#x', items: [1, 2] },
  });
  const inside = trace.setSpan(context.active(), click);
  const submit = tracer.startSpan(
    'submit',
    { kind: SpanKind.CLIENT, startTime: [START / 1000, 5_250_000], links: [{ context: click.spanContext() }] },
    inside,
  );
  submit.setAttributes({ 'fabric.transaction.id': txId, 'fabric.channel': 'mychannel', amount: 12.5, urgent: true });
  submit.addEvent('retry', { attempt: 2 }, START + 10);
  submit.setStatus({ code: SpanStatusCode.ERROR, message: 'MVCC_READ_CONFLICT' });
  submit.end(START + 20);
  click.end(START + 25);
}

const application = { scope: 'shop', resource: { 'host.name': 'shop-1' } };

it.each(Object.entries(exporters))('%s: spans are stored with their transaction', async (_, exporterFor) => {
  await rig.start();
  const spans = await recordSpans(order, application);
  expect(await send(exporterFor(rig.address), spans)).toEqual(SUCCESS);
  const [submit, click] = spans.map((span) => span.spanContext());
  const common = {
    record: expect.any(String),
    traceId: click?.traceId,
    service: 'shop',
    resource: { 'host.name': 'shop-1' },
  };
  expect(await rig.store.spans(key)).toEqual({
    truncated: false,
    items: [
      {
        ...common,
        spanId: click?.spanId,
        parentId: null,
        name: 'POST /orders',
        kind: 'server',
        status: 'unset',
        startedAt: '2026-01-01T12:00:00.000000Z',
        durationUs: 25_000,
        attributes: { 'http.route': '/orders', 'url.full': 'https://shop/orders', items: '[1,2]' },
        events: [],
        links: [],
      },
      {
        ...common,
        ...key,
        spanId: submit?.spanId,
        parentId: click?.spanId,
        name: 'submit',
        kind: 'client',
        status: 'error',
        error: 'MVCC_READ_CONFLICT',
        startedAt: '2026-01-01T12:00:00.005250Z',
        durationUs: 14_750,
        attributes: { 'fabric.transaction.id': txId, 'fabric.channel': 'mychannel', amount: 12.5, urgent: true },
        events: [{ at: '2026-01-01T12:00:00.010000Z', name: 'retry', attributes: { attempt: 2 } }],
        links: [{ traceId: click?.traceId, spanId: click?.spanId }],
      },
    ],
  });
});

it('spans that FTL sent itself, and that a Collector returns, are not stored', async () => {
  await rig.start();
  const spans = await recordSpans(order, { scope: 'fabric-ftl' });
  expect(await send(exporters.protobuf!(rig.address), spans)).toEqual(SUCCESS);
  expect((await rig.store.info()).records).toBe(0);
  expect(await rig.metric('own_spans_total')).toEqual({ '': 2 });
});

describe('an acknowledgement', () => {
  let spans: ReadableSpan[];
  beforeEach(async () => {
    spans = await recordSpans(order);
  });

  it('responds only when the store has the spans, also while FTL stops', async () => {
    const gate = Promise.withResolvers<void>();
    const writing = Promise.withResolvers<void>();
    await rig.start(
      {},
      withAppend(async () => {
        writing.resolve();
        await gate.promise;
      }),
    );
    let answers = 0;
    const sent = [exporters.gRPC!, exporters.protobuf!].map(async (exporterFor) => {
      const result = await send(exporterFor(rig.address), spans);
      answers++;
      return result;
    });
    await writing.promise;
    while (rig.status.waiting < 2) {
      await new Promise(setImmediate);
    }
    expect(rig.status.connections).toBe(2);
    const stopped = rig.stop();
    expect(answers).toBe(0);
    gate.resolve();
    expect(await Promise.all(sent)).toEqual([SUCCESS, SUCCESS]);
    await stopped;
    await rig.start();
    expect((await rig.store.info()).records).toBe(2);
  });

  it('a slow response makes the application send the spans again, and they are stored once', async () => {
    let isDown = true;
    await rig.start(
      { answerMs: 50 },
      withAppend(() => {
        if (isDown) {
          throw new Error('down');
        }
      }),
    );
    // The SDK repeats requests only over HTTP.
    const repeated = send(exporters.protobuf!(rig.address), spans);
    expect(await send(exporters.gRPC!(rig.address), spans)).toMatchObject({ error: { code: status.UNAVAILABLE } });
    while ((await rig.metric('refused_total')).busy !== 2) {
      await new Promise(setImmediate);
    }
    isDown = false;
    expect(await repeated).toEqual(SUCCESS);
    expect((await rig.store.info()).records).toBe(2);
  });

  it('loses no acknowledged span when FTL restarts', async () => {
    await rig.start();
    const exporter = exporters.protobuf!(rig.address);
    const again = exporters.gRPC!(rig.address);
    for (const one of [exporter, again]) {
      await new Promise((resolve) => {
        one.export(spans.slice(0, 1), resolve);
      });
    }
    await rig.stop();
    await rig.start();
    expect(await send(exporter, spans)).toEqual(SUCCESS);
    expect(await send(again, spans)).toEqual(SUCCESS);
    expect((await rig.store.info()).records).toBe(2);
  });
});

function withAppend(before: () => void | Promise<void>): (store: RecordStore) => RecordStore {
  return (store) => ({
    refresh: (how) => store.refresh(how),
    checkpoints: (prefix) => store.checkpoints(prefix),
    append: async (records, checkpoints) => {
      await before();
      return store.append(records, checkpoints);
    },
  });
}

it('with TLS, both protocols need a certificate of the CA', async () => {
  const { ca, server, client } = tlsMaterial();
  await rig.start({ listen: [{ host: '127.0.0.1', port: 0, tls: { ...server, clientCa: ca } }] });
  const spans = await recordSpans(order);
  const overHttp = (scheme: string, httpAgentOptions: object) =>
    send(new ProtobufExporter({ url: `${scheme}://${rig.address}/v1/traces`, httpAgentOptions, timeoutMillis }), spans);
  const root = Buffer.from(ca);
  expect(await overHttp('https', { ca, ...client })).toEqual(SUCCESS);
  const trusted = credentials.createSsl(root, Buffer.from(client.key), Buffer.from(client.cert));
  expect(await exportOverTls(rig.address, trusted, spans)).toBe(status.OK);

  expect(await overHttp('https', { ca })).toMatchObject({ code: ExportResultCode.FAILED });
  expect(await overHttp('http', {})).toMatchObject({ code: ExportResultCode.FAILED });
  expect(await exportOverTls(rig.address, credentials.createSsl(root), spans)).toBe(status.UNAVAILABLE);
  expect((await rig.store.info()).records).toBe(2);
  expect((await rig.metric('refused_total')).tls).toBeGreaterThanOrEqual(3);
});

const same = (bytes: Buffer): Buffer => bytes;

/** The exporter has no option for the name in the certificate, and Node accepts no IP address for it. */
function exportOverTls(address: string, tls: ChannelCredentials, spans: ReadableSpan[]): Promise<status> {
  const client = new Client(address, tls, { 'grpc.ssl_target_name_override': 'localhost' });
  const request = Buffer.from(ProtobufTraceSerializer.serializeRequest(spans) ?? []);
  return new Promise((resolve) => {
    const method = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';
    client.makeUnaryRequest(method, same, same, request, (error) => {
      client.close();
      resolve(error?.code ?? status.OK);
    });
  });
}
