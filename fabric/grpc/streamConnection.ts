import {
  type ClientHttp2Session,
  type ClientHttp2Stream,
  connect,
  constants,
  type IncomingHttpHeaders,
} from 'node:http2';
import type { Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { type ConnectionOptions, TLSSocket } from 'node:tls';
import { backoffDelay } from '#base/backoff.ts';
import { formatMillis } from '#base/duration.ts';
import { tryOr } from '#base/tryOr.ts';
import type { ClientStream, ConnectOptions, GrpcClient } from './client.ts';
import { STREAM_WINDOW_BYTES, widenConnectionWindow } from './flowControl.ts';
import { checkShifted, MAX_MESSAGE_BYTES, secureContextOf, sentName, verificationOf } from './grpcClient.ts';
import { type Backlog, Incoming } from './incoming.ts';
import { keyingMaterialOf, type TlsExporter } from './keyingMaterial.ts';
import { framed, MessageReader } from './messageReader.ts';
import { RPC_STATUS, RpcError, type RpcStatus } from './rpcError.ts';
import { certificateHash } from './tlsMaterial.ts';

/** The part of a client that streams need. */
export type StreamClient = Pick<GrpcClient, 'address' | 'certificateHash' | 'ready' | 'close'> & {
  /** Opens a stream on the connection that `ready` has established. The stream ends with the connection. */
  stream(path: string): ClientStream;
  /** The server's certificate (DER); null without TLS or connection. */
  readonly serverCertificate: Uint8Array | null;
};

/** A stream whose caller can frame messages itself, to send many in one write. */
export interface FrameStream extends ClientStream, TlsExporter {
  readonly backlog: Backlog;
  /** @param written called when the connection has taken the chunks. Not called if the stream ends first */
  write(chunks: readonly Uint8Array[], written: () => void): void;
}

/** A client for callers that retry on their own. */
export interface FrameClient extends StreamClient {
  /** Makes one attempt to connect. @throws the error of the socket or the handshake */
  connect(timeoutMs: number): Promise<void>;
  /** Whether the connection can open streams. */
  readonly isOpen: boolean;
  stream(path: string): FrameStream;
}

/** Raises Node's limit: it refuses streams while 10 MB wait to be sent, which one block may exceed. Callers limit what they queue. */
const MAX_SESSION_MEGABYTES = 4096;
const RETRY = { firstMs: 100, maxMs: 1000 };
const STATUS_NAMES = new Map(Object.entries(RPC_STATUS).map(([name, code]) => [String(code), name as RpcStatus]));

/**
 * A connection for streams of many small messages, such as a peer's to a chaincode. It never reconnects: after a failure, the caller
 * creates a new one. A message costs half as much as through the gRPC library, which is made for short calls.
 * @throws RpcError INVALID_ARGUMENT for certificates that cannot be read
 */
export function connectForStreams(options: ConnectOptions): FrameClient {
  return new StreamConnection(options);
}

class StreamConnection implements FrameClient {
  readonly address: string;
  readonly certificateHash: Uint8Array | undefined;
  readonly #options: ConnectOptions;
  readonly #tls: ConnectionOptions | null;
  #session: ClientHttp2Session | null = null;
  #keepalive: NodeJS.Timeout | null = null;
  #closed = false;

  constructor(options: ConnectOptions) {
    this.address = options.address;
    this.#options = options;
    this.#tls = tlsOf(options);
    this.certificateHash = options.clientCertificate && certificateHash(options.clientCertificate.certificate);
  }

  async ready(timeoutMs: number): Promise<void> {
    const until = performance.now() + timeoutMs;
    let cause: unknown = null;
    for (let retry = 0; !this.#closed; retry++) {
      try {
        // Keep the timeout positive, because the process may have been busy or frozen since the deadline was last checked.
        await this.connect(Math.max(1, until - performance.now()));
        return;
      } catch (error) {
        cause = error;
      }
      const wait = backoffDelay(retry, RETRY);
      if (performance.now() + wait >= until) {
        break;
      }
      await delay(wait);
    }
    throw new RpcError('UNAVAILABLE', `no connection to ${this.address} within ${formatMillis(timeoutMs)}`, { cause });
  }

  get isOpen(): boolean {
    return this.#session !== null && !this.#session.destroyed && !this.#session.closed;
  }

  stream(path: string): FrameStream {
    const session = this.#session;
    if (session === null || !this.isOpen) {
      throw new RpcError('UNAVAILABLE', `not connected to ${this.address}`);
    }
    const { serverName, maxMessageBytes = MAX_MESSAGE_BYTES } = this.#options;
    const call = session.request({
      ':method': 'POST',
      ':path': path,
      ...(serverName === undefined ? {} : { ':authority': serverName }),
      'content-type': 'application/grpc',
      te: 'trailers',
    });
    return new Stream(call, maxMessageBytes);
  }

  get serverCertificate(): Uint8Array | null {
    const socket = this.#session?.socket;
    return socket instanceof TLSSocket ? socket.getPeerCertificate().raw : null;
  }

  close(): void {
    this.#closed = true;
    this.#drop();
  }

  /** Resolves when the server has shown that it speaks HTTP/2. */
  async connect(timeoutMs: number): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const session = connect(`${this.#tls === null ? 'http' : 'https'}://${this.address}`, {
      settings: { enablePush: false, initialWindowSize: STREAM_WINDOW_BYTES },
      maxSessionMemory: MAX_SESSION_MEGABYTES,
      ...this.#tls,
    });
    this.#session = session;
    const timer = setTimeout(() => reject(new Error('the server does not respond')), timeoutMs);
    session.on('error', reject);
    session.on('close', () => reject(new Error('the connection was closed')));
    let socket: Socket | undefined;
    session.once('connect', (_, connected) => {
      socket = connected;
      widenConnectionWindow(session);
    });
    session.once('remoteSettings', () => resolve());
    try {
      await promise;
      checkShifted(socket as Socket, this.#options);
    } catch (error) {
      this.#drop();
      throw error;
    } finally {
      clearTimeout(timer);
    }
    this.#keepAlive(session);
  }

  #keepAlive(session: ClientHttp2Session): void {
    const { keepalive } = this.#options;
    if (keepalive === undefined) {
      return;
    }
    this.#keepalive = setInterval(() => {
      const late = setTimeout(() => session.destroy(), keepalive.timeoutMs);
      late.unref();
      if (session.destroyed || !session.ping(() => clearTimeout(late))) {
        clearTimeout(late);
      }
    }, keepalive.intervalMs);
    this.#keepalive.unref();
    session.once('close', () => clearInterval(this.#keepalive ?? undefined));
  }

  #drop(): void {
    this.#session?.destroy();
    this.#session = null;
  }
}

class Stream implements FrameStream {
  readonly #call: ClientHttp2Stream;
  readonly #incoming: Incoming;
  #ended = false;
  #cancelled = false;
  #room: PromiseWithResolvers<void> | null = null;
  #http = 0;
  #status: { readonly code: string; readonly details: string } | null = null;
  #broken: RpcError | null = null;

  constructor(call: ClientHttp2Stream, maxMessageBytes: number) {
    this.#call = call;
    this.#incoming = new Incoming(call);
    const reader = new MessageReader(
      { maxBytes: maxMessageBytes },
      {
        onMessage: (message, compressed) => {
          if (compressed) {
            throw new RpcError('INTERNAL', 'received a compressed message although compression was not requested');
          }
          this.#incoming.push(message);
        },
      },
    );
    call.on('data', (bytes: Buffer) => {
      if (this.#broken !== null) {
        return;
      }
      try {
        reader.push(bytes);
      } catch (error) {
        this.#broken = error as RpcError;
        call.close(constants.NGHTTP2_CANCEL);
      }
    });
    call.on('response', (headers) => {
      this.#http = headers[':status'] ?? 0;
      this.#note(headers);
    });
    call.on('trailers', (headers) => this.#note(headers));
    // The server has ended the call, so the client's side of the stream closes too.
    call.on('end', () => call.close(constants.NGHTTP2_NO_ERROR));
    call.on('error', () => {});
    call.on('drain', () => this.#resume());
    call.once('close', () => {
      this.#ended = true;
      this.#incoming.finish(this.#broken ?? this.#outcome(call.rstCode));
      // Callers of `send` no longer have to wait.
      this.#resume();
    });
  }

  get backlog(): Backlog {
    return this.#incoming;
  }

  async send(message: Uint8Array): Promise<void> {
    if (this.#isGone) {
      return;
    }
    const [first, rest] = framed(message);
    let room = this.#call.write(first);
    if (rest !== undefined) {
      room = this.#call.write(rest);
    }
    if (!room) {
      // All callers that wait for room share one promise.
      this.#room ??= Promise.withResolvers();
      await this.#room.promise;
    }
  }

  write(chunks: readonly Uint8Array[], written: () => void): void {
    if (this.#isGone) {
      return;
    }
    const done = (error?: Error | null): void => {
      // Check the stream too, because Node also reports success for data that it discards after a reset.
      if ((error ?? null) === null && !this.#call.destroyed && !this.#call.closed) {
        written();
      }
    };
    this.#call.cork();
    for (const [index, chunk] of chunks.entries()) {
      this.#call.write(chunk, index === chunks.length - 1 ? done : undefined);
    }
    this.#call.uncork();
  }

  exportKeyingMaterial(length: number, label: string, context: Uint8Array): Uint8Array | null {
    const { session } = this.#call;
    return session === undefined || session.destroyed ? null : keyingMaterialOf(session.socket, length, label, context);
  }

  end(): void {
    if (!this.#ended) {
      this.#call.end();
    }
  }

  cancel(): void {
    this.#cancelled = true;
    this.#call.close(constants.NGHTTP2_CANCEL);
  }

  [Symbol.asyncIterator](): AsyncIterator<Uint8Array> {
    return this.#incoming[Symbol.asyncIterator]();
  }

  get #isGone(): boolean {
    return this.#ended || this.#call.destroyed || this.#call.writableEnded;
  }

  #resume(): void {
    this.#room?.resolve();
    this.#room = null;
  }

  #note({ 'grpc-status': code, 'grpc-message': details }: IncomingHttpHeaders): void {
    if (typeof code === 'string') {
      this.#status = { code, details: typeof details === 'string' ? decoded(details) : '' };
    }
  }

  /** The error that ended the call; null for OK. */
  #outcome(reset: number | undefined): RpcError | null {
    if (this.#status !== null) {
      const { code, details } = this.#status;
      return code === '0' ? null : new RpcError(STATUS_NAMES.get(code) ?? 'UNKNOWN', details);
    }
    if (this.#cancelled) {
      return new RpcError('CANCELLED', 'Cancelled on client');
    }
    if (this.#http !== 0 && this.#http !== constants.HTTP_STATUS_OK) {
      return new RpcError(HTTP_STATUSES[this.#http] ?? 'UNKNOWN', `Received HTTP status code ${this.#http}`);
    }
    return reset === constants.NGHTTP2_ENHANCE_YOUR_CALM
      ? new RpcError('RESOURCE_EXHAUSTED', 'Bandwidth exhausted or memory limit exceeded')
      : new RpcError('UNAVAILABLE', 'Connection dropped');
  }
}

/** gRPC's status for HTTP responses that are not gRPC (doc/http-grpc-status-mapping.md). */
const HTTP_STATUSES: Readonly<Record<number, RpcStatus>> = {
  400: 'INTERNAL',
  401: 'UNAUTHENTICATED',
  403: 'PERMISSION_DENIED',
  404: 'UNIMPLEMENTED',
  429: 'UNAVAILABLE',
  502: 'UNAVAILABLE',
  503: 'UNAVAILABLE',
  504: 'UNAVAILABLE',
};

function decoded(details: string): string {
  return tryOr(() => decodeURIComponent(details), details);
}

/** @throws RpcError INVALID_ARGUMENT */
function tlsOf(options: ConnectOptions): ConnectionOptions | null {
  const secureContext = secureContextOf(options);
  return secureContext && { secureContext, servername: sentName(options), ...verificationOf(options) };
}
