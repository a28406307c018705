import { X509Certificate } from 'node:crypto';
import { isIP, type Socket } from 'node:net';
import {
  checkServerIdentity,
  type ConnectionOptions,
  createSecureContext,
  type SecureContext,
  type TLSSocket,
} from 'node:tls';
import * as grpc from '@grpc/grpc-js';
import { hostOf } from '#base/address.ts';
import { formatMillis } from '#base/duration.ts';
import type { CallOptions, ClientStream, ConnectOptions, GrpcClient } from './client.ts';
import { Incoming } from './incoming.ts';
import { STREAM_WINDOW_BYTES } from './flowControl.ts';
import { closeSocketsOnDestroy } from './closeSocketsOnDestroy.ts';
import { RPC_STATUS, RpcError, type RpcStatus } from './rpcError.ts';
import { wasValid } from './timeShift.ts';
import { certificateHash } from './tlsMaterial.ts';

/** Maximum size of one message, as Fabric's. */
export const MAX_MESSAGE_BYTES = 100 * 1024 * 1024;
/** The text that the library adds to the reason of a failed connection. */
const CONNECTION_WORDS = /^No connection established\. Last error: (?:Error: )?/;
const NO_NOTE = /\.? Resolution note: *$/;
const STATUS_NAMES = new Map(Object.entries(RPC_STATUS).map(([name, code]) => [code as number, name as RpcStatus]));

/**
 * Creates a client for a gRPC server. It sends nothing before the first call.
 * @throws RpcError INVALID_ARGUMENT for certificates that cannot be read
 */
export function connect(options: ConnectOptions): GrpcClient {
  return new Connection(options);
}

class Connection implements GrpcClient {
  readonly address: string;
  readonly certificateHash: Uint8Array | undefined;
  readonly #client: grpc.Client;

  constructor(options: ConnectOptions) {
    const { serverName, keepalive, clientCertificate } = options;
    this.address = options.address;
    this.certificateHash = clientCertificate && certificateHash(clientCertificate.certificate);
    const credentials = closeSocketsOnDestroy(credentialsOf(options), (socket) => {
      checkShifted(socket, options);
      options.onConnected?.();
    });
    this.#client = new grpc.Client(options.address, credentials, {
      'grpc.max_receive_message_length': options.maxMessageBytes ?? MAX_MESSAGE_BYTES,
      'grpc.max_send_message_length': options.maxMessageBytes ?? MAX_MESSAGE_BYTES,
      // Reconnect soon: short outages are common on laptops, and the default backoff of up to two minutes is too long for them.
      'grpc.initial_reconnect_backoff_ms': 100,
      'grpc.max_reconnect_backoff_ms': 5000,
      'grpc-node.flow_control_window': STREAM_WINDOW_BYTES,
      'grpc.use_local_subchannel_pool': 1,
      'grpc.enable_channelz': 0,
      'grpc.enable_http_proxy': options.ignoresProxy === true ? 0 : 1,
      // Without this option, the library queries DNS for the service configuration of every host name.
      'grpc.service_config_disable_resolution': 1,
      ...(serverName === undefined ? {} : { 'grpc.default_authority': serverName }),
      ...(options.tlsRoots === null ? {} : { 'grpc.ssl_target_name_override': sentName(options) }),
      ...(keepalive === undefined
        ? {}
        : { 'grpc.keepalive_time_ms': keepalive.intervalMs, 'grpc.keepalive_timeout_ms': keepalive.timeoutMs }),
    });
  }

  unary(path: string, request: Uint8Array, options: CallOptions = {}): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      if (options.signal?.aborted === true) {
        reject(options.signal.reason);
        return;
      }
      const call = this.#client.makeUnaryRequest(
        path,
        asBuffer,
        asIs,
        request,
        metadataOf(options),
        deadlineOf(options),
        (error, response) => {
          options.signal?.removeEventListener('abort', cancel);
          if (error === null && response !== undefined) {
            resolve(response);
          } else {
            reject(options.signal?.aborted === true ? options.signal.reason : rpcError(error as grpc.ServiceError));
          }
        },
      );
      const cancel = (): void => call.cancel();
      options.signal?.addEventListener('abort', cancel, { once: true });
    });
  }

  stream(path: string, options: CallOptions = {}): ClientStream {
    const call = this.#client.makeBidiStreamRequest(path, asBuffer, asIs, metadataOf(options), deadlineOf(options));
    return new Stream(call, options.signal);
  }

  async ready(timeoutMs: number, { failFast = false } = {}): Promise<void> {
    const { READY, SHUTDOWN, TRANSIENT_FAILURE } = grpc.connectivityState;
    const channel = this.#client.getChannel();
    const deadline = Date.now() + timeoutMs;
    for (let state = channel.getConnectivityState(true); state !== READY; state = channel.getConnectivityState(true)) {
      if (failFast && state === TRANSIENT_FAILURE) {
        throw new RpcError('UNAVAILABLE', `no connection to ${this.address}: it was refused, or its handshake failed`);
      }
      const cause =
        state === SHUTDOWN
          ? new Error('the connection is closed')
          : await new Promise<Error | undefined>((resolve) => channel.watchConnectivityState(state, deadline, resolve));
      if (cause !== undefined) {
        throw new RpcError('UNAVAILABLE', `no connection to ${this.address} within ${formatMillis(timeoutMs)}`, {
          cause,
        });
      }
    }
  }

  close(): void {
    this.#client.close();
  }
}

class Stream implements ClientStream {
  readonly #call: grpc.ClientDuplexStream<Uint8Array, Uint8Array>;
  readonly #incoming: Incoming;
  #ended = false;
  #room: Promise<void> | null = null;

  constructor(call: grpc.ClientDuplexStream<Uint8Array, Uint8Array>, signal: AbortSignal | undefined) {
    this.#call = call;
    let error: RpcError | null = null;
    this.#incoming = new Incoming(call);
    call.on('data', (message: Uint8Array) => this.#incoming.push(message));
    // Wait for `end`, because the status arrives with the last message, before all messages were read.
    call.on('end', () => this.#incoming.end(() => error));
    const cancel = (): void => {
      call.cancel();
      this.#incoming.finish(signal?.reason);
    };
    call.on('error', () => {});
    call.on('status', (status) => {
      this.#ended = true;
      signal?.removeEventListener('abort', cancel);
      error = status.code === grpc.status.OK ? null : rpcError(status);
      // Callers of `send` no longer have to wait.
      call.emit('drain');
    });
    if (signal?.aborted === true) {
      cancel();
    } else {
      signal?.addEventListener('abort', cancel, { once: true });
    }
  }

  async send(message: Uint8Array): Promise<void> {
    if (!this.#ended && !this.#call.write(message)) {
      // All callers that wait for room share one promise.
      this.#room ??= new Promise<void>((resolve) => {
        this.#call.once('drain', () => {
          this.#room = null;
          resolve();
        });
      });
      await this.#room;
    }
  }

  end(): void {
    if (!this.#ended) {
      this.#call.end();
    }
  }

  cancel(): void {
    this.#call.cancel();
  }

  [Symbol.asyncIterator](): AsyncIterator<Uint8Array> {
    return this.#incoming[Symbol.asyncIterator]();
  }
}

function rpcError({
  code,
  details,
  metadata,
}: Omit<grpc.StatusObject, 'metadata'> & Partial<grpc.StatusObject>): RpcError {
  const [statusDetails] = metadata?.get('grpc-status-details-bin') ?? [];
  const message = details.replace(CONNECTION_WORDS, '').replace(NO_NOTE, '');
  return new RpcError(
    STATUS_NAMES.get(code) ?? 'UNKNOWN',
    message,
    statusDetails instanceof Uint8Array ? { statusDetails } : {},
  );
}

/** Name that the server's certificate must have. */
export function expectedName({ address, serverName }: ConnectOptions): string {
  return serverName ?? hostOf(address).replace(/^\[(.*)\]$/, '$1');
}

/** Name that the TLS handshake sends. It is never an IP address, because TLS does not allow one there (RFC 6066). */
export function sentName(options: ConnectOptions): string {
  const name = expectedName(options);
  return isIP(name) === 0 ? name : 'localhost';
}

function credentialsOf(options: ConnectOptions): grpc.ChannelCredentials {
  const context = secureContextOf(options);
  return context === null
    ? grpc.credentials.createInsecure()
    : grpc.credentials.createFromSecureContext(context, verificationOf(options));
}

/** With a time shift, the handshake accepts every server, so `checkShifted` must be called after it. */
export function verificationOf(options: ConnectOptions): {
  readonly checkServerIdentity: ReturnType<typeof serverCheck>;
  readonly rejectUnauthorized?: boolean;
} {
  return { checkServerIdentity: serverCheck(options), ...(isShifted(options) && { rejectUnauthorized: false }) };
}

/** Call it after the handshake and before the first request. Does nothing without a time shift. @throws why the server is refused */
export function checkShifted(socket: Socket, options: ConnectOptions): void {
  const secured = socket as TLSSocket;
  if (!isShifted(options) || secured.authorized) {
    return;
  }
  const code = String(secured.authorizationError);
  const error = wasValid(secured, 'server', [options.tlsRoots as string], options.timeShiftMs as number)
    ? serverCheck(options)('', secured.getPeerCertificate())
    : Object.assign(new Error(`the server's certificate is refused in spite of TLSHandshakeTimeShift: ${code}`), {
        code,
      });
  if (error !== undefined) {
    socket.destroy();
    throw error;
  }
}

function isShifted({ tlsRoots, timeShiftMs = 0 }: ConnectOptions): boolean {
  return tlsRoots !== null && timeShiftMs > 0;
}

/** Null without TLS. @throws RpcError INVALID_ARGUMENT */
export function secureContextOf({ tlsRoots, clientCertificate }: ConnectOptions): SecureContext | null {
  if (tlsRoots === null) {
    return null;
  }
  try {
    return createSecureContext({
      ca: pem(tlsRoots),
      // As in Go, an intermediate CA can be trusted without its root.
      allowPartialTrustChain: true,
      ...(clientCertificate !== undefined && {
        key: pem(clientCertificate.key),
        cert: pem(clientCertificate.certificate),
      }),
    });
  } catch (cause) {
    throw new RpcError('INVALID_ARGUMENT', 'cannot read the TLS certificates or the key', { cause });
  }
}

/** Checks the server's certificate against the expected name, regardless of the name that was sent, and against a pinned key. */
function serverCheck(options: ConnectOptions): NonNullable<ConnectionOptions['checkServerIdentity']> {
  const { address, serverPublicKey } = options;
  const hasKey = (der: Buffer): boolean =>
    serverPublicKey === undefined ||
    new X509Certificate(der).publicKey.export({ type: 'spki', format: 'der' }).equals(serverPublicKey);
  return (_, shown) =>
    checkServerIdentity(expectedName(options), shown) ??
    (hasKey(shown.raw)
      ? undefined
      : new Error(`public key of server certificate presented by ${address} doesn't match the expected public key`));
}

export function pem(bytes: string | Uint8Array): Buffer {
  return Buffer.from(bytes as string);
}

function metadataOf({ metadata }: CallOptions): grpc.Metadata {
  const made = new grpc.Metadata();
  for (const [name, value] of Object.entries(metadata ?? {})) {
    made.set(name, value);
  }
  return made;
}

function deadlineOf({ timeoutMs }: CallOptions): grpc.CallOptions {
  return timeoutMs === undefined ? {} : { deadline: Date.now() + timeoutMs };
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function asIs(bytes: Buffer): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
