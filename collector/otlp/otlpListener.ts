import { createServer, type Server } from 'node:http';
import { createServer as createHttp2Server, type Http2Server, type ServerHttp2Session } from 'node:http2';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import { textOfError } from '#base/errorText.ts';
import { CollectorError } from '../errors.ts';
import type { AnyRequest, AnyResponse } from './exchange.ts';
import { separateHttp2 } from './firstBytes.ts';
import { type InputListen, type InputTls, tlsOptionsOf } from '../inputServer.ts';

export interface OtlpListenerOptions {
  readonly maxConnections: number;
  readonly bodyMs: number;
}

export interface OtlpListenerModules {
  readonly answer: (request: AnyRequest, response: AnyResponse) => void;
  readonly onRefused: (reason: string, why: string, peer?: string) => void;
}

const HEADERS_MS = 20_000;
/** The idle timeout is far above the five seconds between an SDK's requests, so that no SDK uses a connection that is being closed. */
const IDLE_MS = 5 * 60_000;
/** Time for the last responses to arrive. */
const LEAVE_MS = 1000;
/** The flow-control window. With HTTP/2's default of 64 KiB, a large request from a distant site would take many round trips. */
const WINDOW_BYTES = 1024 * 1024;

/** One port for OTLP/HTTP and OTLP/gRPC, so that applications can use either protocol with the same address. */
export class OtlpListener {
  readonly #listen: InputListen;
  readonly #modules: OtlpListenerModules;
  readonly #http1: Server;
  readonly #http2: Http2Server;
  readonly #sockets = new Set<Socket>();
  readonly #sessions = new Set<ServerHttp2Session>();
  #closed: Promise<void> | undefined;

  /** @throws CollectorError `otlp_listen` if the certificate or key is invalid */
  constructor(listen: InputListen, options: OtlpListenerOptions, modules: OtlpListenerModules) {
    this.#listen = listen;
    this.#modules = modules;
    this.#http2 = this.#createHttp2();
    const timeouts = {
      headersTimeout: HEADERS_MS,
      requestTimeout: HEADERS_MS + options.bodyMs,
      keepAliveTimeout: IDLE_MS,
    };
    this.#http1 = listen.tls === null ? createServer(timeouts) : this.#createTls(listen.tls, timeouts);
    this.#http1.maxConnections = options.maxConnections;
    this.#http1.on('drop', () => modules.onRefused('too_many', 'too many connections'));
    this.#http1.on('request', (request, response) => {
      response.once('finish', () => this.#closed && this.#http1.closeIdleConnections());
      modules.answer(request, response);
    });
    separateHttp2(this.#http1, listen.tls === null ? 'connection' : 'secureConnection', {
      http2: this.#http2,
      onTls: ({ remoteAddress }) =>
        modules.onRefused(
          'tls',
          'the sender uses TLS, but this address does not. Use http:// in OTEL_EXPORTER_OTLP_ENDPOINT',
          remoteAddress,
        ),
    });
    this.#http1.on('connection', (socket: Socket) => {
      this.#sockets.add(socket);
      socket.once('close', () => this.#sockets.delete(socket));
    });
  }

  get address(): { readonly host: string; readonly port: number; readonly tls: boolean } {
    const { host, port, tls } = this.#listen;
    const bound = this.#http1.address() as AddressInfo | null;
    return { host, port: bound?.port ?? port, tls: tls !== null };
  }

  get connections(): number {
    return this.#sockets.size;
  }

  /** @throws CollectorError `otlp_listen` if the address is not available */
  async start(): Promise<void> {
    const { host, port } = this.#listen;
    const listening = Promise.withResolvers<void>();
    this.#http1.once('error', listening.reject);
    this.#http1.listen({ host, port }, () => listening.resolve());
    try {
      await listening.promise;
    } catch (error) {
      throw new CollectorError('otlp_listen', `cannot listen for OTLP on ${host}:${port}: ${textOfError(error)}`, {
        cause: error,
      });
    }
  }

  /** Accepts no more connections, and closes each connection after its requests in progress. */
  stopAccepting(): void {
    this.#closed = new Promise((resolve) => {
      this.#http1.close(() => resolve());
    });
    for (const session of this.#sessions) {
      session.close();
    }
  }

  /** Closes all connections after the last responses. */
  async close(): Promise<void> {
    const timer = setTimeout(() => {
      for (const socket of this.#sockets) {
        socket.destroy();
      }
    }, LEAVE_MS);
    await this.#closed;
    clearTimeout(timer);
  }

  #createHttp2(): Http2Server {
    const server = createHttp2Server({ settings: { initialWindowSize: WINDOW_BYTES } });
    server.on('session', (session) => {
      this.#sessions.add(session);
      session.once('close', () => this.#sessions.delete(session));
      session.setTimeout(IDLE_MS, () => session.close());
      session.setLocalWindowSize(2 * WINDOW_BYTES);
    });
    server.on('request', this.#modules.answer);
    return server;
  }

  #createTls(tls: InputTls, timeouts: object): Server {
    try {
      const server = createTlsServer({ ...timeouts, ...tlsOptionsOf(tls), ALPNProtocols: ['h2', 'http/1.1'] });
      server.on('tlsClientError', (error, socket) => {
        this.#modules.onRefused('tls', explainTls(error, tls.clientCa !== undefined), socket.remoteAddress);
        socket.destroy();
      });
      return server;
    } catch (error) {
      throw new CollectorError('otlp_listen', `invalid certificate or key for OTLP: ${textOfError(error)}`, {
        cause: error,
      });
    }
  }
}

function explainTls(error: Error, mutual: boolean): string {
  const code = 'code' in error ? String(error.code) : '';
  if (code === 'ERR_SSL_HTTP_REQUEST' || code === 'ERR_SSL_WRONG_VERSION_NUMBER') {
    return 'the sender does not use TLS. Use https:// in OTEL_EXPORTER_OTLP_ENDPOINT';
  }
  if (mutual && code === 'ERR_SSL_PEER_DID_NOT_RETURN_A_CERTIFICATE') {
    return 'the sender has no client certificate. Set OTEL_EXPORTER_OTLP_CLIENT_CERTIFICATE and OTEL_EXPORTER_OTLP_CLIENT_KEY';
  }
  return `TLS handshake failed: ${error.message}`;
}
