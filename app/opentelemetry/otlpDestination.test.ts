import { once } from 'node:events';
import { createServer } from 'node:http';
import { createServer as createHttp2Server } from 'node:http2';
import type { AddressInfo, Server } from 'node:net';
import { status } from '@grpc/grpc-js';
import { afterAll, afterEach, expect, test } from 'vitest';
import { encodeResponse } from '#collector/otlp/encoding.ts';
import { recordSpans } from '#test/kit/collector/otlpRig.ts';
import { grpcReceiver } from '#test/kit/opentelemetry/otlpReceiver.ts';
import type { OtlpExport } from '../config/readOtlpExport.ts';
import { openDestination, type SpanDestination } from './otlpDestination.ts';

let response: string | Buffer = '';
let httpStatus = 200;
const server = createServer((request, answer) => {
  request.resume().on('end', () => answer.writeHead(httpStatus).end(response));
});
const http2 = createHttp2Server();
const warnings: string[] = [];
let destination: SpanDestination;

afterEach(async () => {
  [response, httpStatus] = ['', 200];
  await destination.close();
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
  http2.close();
});

async function openDestinationOn(listening: Server, protocol: OtlpExport['protocol']): Promise<string> {
  if (!listening.listening) {
    await once(listening.listen(0, '127.0.0.1'), 'listening');
  }
  const url = `http://127.0.0.1:${(listening.address() as AddressInfo).port}/v1/traces`;
  await open(url, protocol);
  return url;
}

async function open(url: string, protocol: OtlpExport['protocol']): Promise<void> {
  warnings.length = 0;
  destination = await openDestination({ url, protocol, compression: 'none', headers: {}, tls: {} }, (message) =>
    warnings.push(message),
  );
}

const someSpans = (count: number) =>
  recordSpans((tracer) => {
    for (let at = 0; at < count; at++) {
      tracer.startSpan('one').end();
    }
  });

test('an error masks a port and a path that might be a password, even if the response repeats them', async () => {
  const { origin } = new URL(await openDestinationOn(server, 'http/protobuf'));
  await destination.close();
  await open(`${origin}/x@host`, 'http/protobuf');
  [response, httpStatus] = ['Cannot POST /x@host', 404];
  await expect(destination.send(await someSpans(1))).rejects.toThrow(
    'Cannot send spans to http://127.0.0.1:***/***@host: 404 Not Found (Cannot POST /***@host)',
  );
});

test('spans are not sent if a web page responds instead of a collector', async () => {
  const url = await openDestinationOn(server, 'http/protobuf');
  const spans = await recordSpans((tracer) => tracer.startSpan('one').end());
  response = '<!doctype html><title>Traces</title>';
  await expect(destination.send(spans)).rejects.toMatchObject({
    code: 'failed',
    message: `Cannot send spans to ${url}: the response is a web page, not OTLP`,
  });
  response = '';
  await destination.send(spans);
  expect(warnings).toEqual([]);
});

test.each([
  ['http/protobuf', 'grpc', http2],
  ['grpc', 'http/protobuf', server],
] as const)('the error for %s on the port of the other protocol names %s', async (protocol, other, listening) => {
  await openDestinationOn(listening, protocol);
  const spans = await recordSpans((tracer) => tracer.startSpan('one').end());
  await expect(destination.send(spans)).rejects.toThrow(`set otlpExportProtocol to ${other}`);
});

test.each([
  ['nginx', '<html>\r\n<head><title>400 The plain HTTP request was sent to HTTPS port</title></head>\r\n<body>'],
  ['Go', 'Client sent an HTTP request to an HTTPS server.\n'],
])('the error for http:// on a TLS port of %s says to write https://', async (_server, body) => {
  await openDestinationOn(server, 'http/protobuf');
  [httpStatus, response] = [400, body];
  await expect(destination.send(await someSpans(1))).rejects.toThrow(
    /400 Bad Request \([\w .]+ HTTPS [\w.]+\)\. The destination uses TLS: write https:\/\/ in otlpExport$/,
  );
});

test.each([
  [413, 'too_large'],
  [400, 'rejected'],
  [500, 'rejected'],
  [401, 'failed'],
])('HTTP status %i counts as %s', async (answered, code) => {
  await openDestinationOn(server, 'http/protobuf');
  httpStatus = answered;
  await expect(destination.send(await someSpans(1))).rejects.toMatchObject({ code });
});

test('a partial success counts as a rejection if all spans were rejected, and as a warning otherwise', async () => {
  await openDestinationOn(server, 'http/protobuf');
  response = encodeResponse({ of: 'spans', rejected: 2, message: 'too old' }, 'protobuf');
  await expect(destination.send(await someSpans(2))).rejects.toMatchObject({ code: 'rejected' });
  await destination.send(await someSpans(3));
  expect(warnings).toEqual([expect.stringContaining('too old')]);
});

test('RESOURCE_EXHAUSTED counts as too large for the size limit of a gRPC server, but not for a rate limit', async () => {
  await using receiver = await grpcReceiver({ maxBytes: 1000 });
  await open(receiver.url, 'grpc');
  await expect(destination.send(await someSpans(50))).rejects.toMatchObject({ code: 'too_large' });
  receiver.refuse({ code: status.RESOURCE_EXHAUSTED, details: 'RATE_LIMITED: ingestion rate limit exceeded' });
  await expect(destination.send(await someSpans(1))).rejects.toMatchObject({ code: 'failed' });
});

test.each(['{"error":"please log in"}', 'default backend - nothing here', 'OK', '[]'])(
  'status 200 with the body %s counts as failed, and the error quotes it',
  async (body) => {
    const url = await openDestinationOn(server, 'http/protobuf');
    response = body;
    await expect(destination.send(await someSpans(1))).rejects.toMatchObject({
      code: 'failed',
      message: `Cannot send spans to ${url}: the response is not OTLP (${body})`,
    });
  },
);

test.each(['', '\n', '\n\0', '{}', '{}\n', '{"partialSuccess":{}}', '{"partial_success":null}'])(
  'status 200 with the body %j counts as sent, without a warning',
  async (body) => {
    await openDestinationOn(server, 'http/protobuf');
    response = body;
    await destination.send(await someSpans(1));
    expect(warnings).toEqual([]);
  },
);

test('a partial success in JSON counts like one in protobuf', async () => {
  await openDestinationOn(server, 'http/protobuf');
  response = '{"partialSuccess": {"rejectedSpans": "2", "errorMessage": "too old"}}';
  await expect(destination.send(await someSpans(2))).rejects.toMatchObject({ code: 'rejected' });
  await destination.send(await someSpans(3));
  expect(warnings).toEqual([response]);
});
