import type { IncomingMessage, ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { type handleUnaryCall, type Metadata, Server, ServerCredentials, type StatusObject } from '@grpc/grpc-js';
import { standIn } from '../server/standIn.ts';
import type { PemPair } from '../organization/tlsMaterial.ts';
import { decodeExportRequest, type ReceivedSpan } from './exportRequest.ts';

/** An endpoint that accepts OTLP, and keeps what it received. */
export interface OtlpReceiver extends AsyncDisposable {
  readonly url: string;
  readonly spans: ReceivedSpan[];
  /** Headers or metadata of the last request. */
  readonly headers: () => Readonly<Record<string, unknown>>;
  /** Sets the status of all further responses. The receiver accepts no spans unless it is 200. */
  respond(status: number): void;
  /** Responds with 400 to requests with spans of this trace. */
  reject(traceId: string): void;
}

/** @param tls server certificate, and the authority of the client certificates that are then required */
export async function httpReceiver(tls?: { readonly ca: string; readonly server: PemPair }): Promise<OtlpReceiver> {
  const spans: ReceivedSpan[] = [];
  let headers: Readonly<Record<string, unknown>> = {};
  let code = 200;
  const rejected = new Set<string>();
  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const body = await buffer(request).catch(() => null);
    // A sender that stops cancels its request, and then nothing was received.
    if (body === null) {
      return;
    }
    headers = request.headers;
    const isRight = request.method === 'POST' && request.url === '/v1/traces';
    const sent = isRight ? decodeExportRequest(headers['content-encoding'] === 'gzip' ? gunzipSync(body) : body) : [];
    const status = sent.some(({ traceId }) => rejected.has(traceId)) ? 400 : code;
    if (status === 200) {
      spans.push(...sent);
    }
    response.writeHead(isRight ? status : 404, { 'Content-Type': 'application/x-protobuf' }).end();
  };
  const server = await standIn(
    (request, response) => void answer(request, response),
    tls === undefined ? undefined : { ...tls.server, ca: tls.ca, requestCert: true, rejectUnauthorized: true },
  );
  return {
    url: server.url.origin,
    spans,
    headers: () => headers,
    respond: (next) => (code = next),
    reject: (traceId) => void rejected.add(traceId),
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}

const EXPORT = '/opentelemetry.proto.collector.trace.v1.TraceService/Export';
const asBytes = (message: Buffer): Buffer => message;

export interface GrpcReceiver extends Omit<OtlpReceiver, 'respond' | 'reject'> {
  /** Responds with this error from now on. */
  refuse(error: Partial<StatusObject>): void;
}

/** @param limits.maxBytes the maximum size of a message */
export async function grpcReceiver({ maxBytes = 4 * 1024 * 1024 } = {}): Promise<GrpcReceiver> {
  let refusal: Partial<StatusObject> | null = null;
  const spans: ReceivedSpan[] = [];
  let metadata: Metadata | null = null;
  const server = new Server({ 'grpc.max_receive_message_length': maxBytes });
  const method = { path: EXPORT, requestStream: false, responseStream: false } as const;
  const codec = {
    requestSerialize: asBytes,
    requestDeserialize: asBytes,
    responseSerialize: asBytes,
    responseDeserialize: asBytes,
  };
  const accept: handleUnaryCall<Buffer, Buffer> = (call, respond) => {
    ({ metadata } = call);
    spans.push(...(refusal === null ? decodeExportRequest(call.request) : []));
    respond(refusal, Buffer.alloc(0));
  };
  server.addService({ export: { ...method, ...codec } }, { export: accept });
  const port = await new Promise<number>((resolve, reject) =>
    server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (error, bound) =>
      error === null ? resolve(bound) : reject(error),
    ),
  );
  return {
    url: `http://127.0.0.1:${port}`,
    spans,
    headers: () => metadata?.getMap() ?? {},
    refuse: (error) => (refusal = error),
    async [Symbol.asyncDispose]() {
      server.forceShutdown();
    },
  };
}
