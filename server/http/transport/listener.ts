import { once } from 'node:events';
import { createServer as createHttpServer, type RequestListener, type Server as HttpServer } from 'node:http';
import { createServer as createHttpsServer, type Server as HttpsServer } from 'node:https';
import type { Socket } from 'node:net';
import type { SecureContextOptions } from 'node:tls';
import { defineTexts } from '#trace/texts/templates.ts';
import type { ServerLimits } from '../limits.ts';
import { ApiProblem, PROBLEM_TYPE, type ProblemCode, problemDocument } from '../problems.ts';
import type { KeyPair } from './serverCertificate.ts';

const TEXTS = defineTexts('listener', {
  useHttps: ['Use an address that begins with https://.', '请使用以 https:// 开头的地址。'],
});

/** TLS 1.3, and the suites of TLS 1.2 with forward secrecy and authenticated encryption. */
const SECURITY: SecureContextOptions = {
  minVersion: 'TLSv1.2',
  ciphers: [
    'TLS_AES_128_GCM_SHA256',
    'TLS_AES_256_GCM_SHA384',
    'TLS_CHACHA20_POLY1305_SHA256',
    'ECDHE-ECDSA-AES128-GCM-SHA256',
    'ECDHE-RSA-AES128-GCM-SHA256',
    'ECDHE-ECDSA-AES256-GCM-SHA384',
    'ECDHE-RSA-AES256-GCM-SHA384',
    'ECDHE-ECDSA-CHACHA20-POLY1305',
    'ECDHE-RSA-CHACHA20-POLY1305',
  ].join(':'),
};

export interface ListenerTls {
  /** Null for plain HTTP. */
  readonly pair: KeyPair | null;
  /** CA certificates (PEM) of the client certificates to ask for. If there are none, clients are not asked. */
  readonly clientAuthorities: readonly string[];
}

/** An HTTP server, or an HTTPS server if there is a certificate, with the limits of FTL. */
export class Listener {
  readonly server: HttpServer | HttpsServer;
  readonly #security: SecureContextOptions;
  readonly #sockets = new Set<Socket>();

  constructor(app: RequestListener, limits: ServerLimits, { pair, clientAuthorities }: ListenerTls) {
    this.#security = clientAuthorities.length === 0 ? SECURITY : { ...SECURITY, ca: [...clientAuthorities] };
    const options = {
      maxHeaderSize: limits.headerBytes,
      headersTimeout: limits.headersMs,
      requestTimeout: limits.requestMs,
      // How often Node checks for requests that exceed the timeouts.
      connectionsCheckingInterval: Math.min(limits.headersMs / 2, 5000),
    };
    this.server =
      pair === null
        ? createHttpServer(options, app)
        : createHttpsServer(
            {
              ...options,
              ...this.#security,
              ...pair,
              handshakeTimeout: limits.headersMs,
              // Clients without a certificate can sign in another way. A certificate is validated only when it is used to sign in.
              requestCert: clientAuthorities.length > 0,
              rejectUnauthorized: false,
            },
            app,
          );
    this.server.timeout = limits.idleMs;
    this.server.maxConnections = limits.connections;
    this.server.on('connection', (socket: Socket) => {
      this.#sockets.add(socket);
      socket.once('close', () => this.#sockets.delete(socket));
    });
    this.server.on('clientError', (error: NodeJS.ErrnoException, socket: Socket) => {
      if (error.code === 'ERR_SSL_HTTP_REQUEST') {
        this.#refusePlainHttp(socket);
      } else {
        refuseConnection(error, socket);
      }
    });
  }

  /** Uses the certificate for new connections. Open ones keep theirs. */
  usePair(pair: KeyPair): void {
    (this.server as HttpsServer).setSecureContext({ ...this.#security, ...pair });
  }

  /** Waits for running requests, then closes all connections. */
  async close(drainMs: number): Promise<void> {
    const { server } = this;
    const closed = once(server, 'close');
    server.close();
    // Close idle connections repeatedly, because `close` misses connections that become idle after their running request.
    const sweep = setInterval(() => server.closeIdleConnections(), 25);
    const deadline = setTimeout(() => {
      // This includes sockets in the TLS handshake, which `closeAllConnections` leaves open.
      for (const socket of this.#sockets) {
        socket.destroy();
      }
    }, drainMs);
    await closed;
    clearInterval(sweep);
    clearTimeout(deadline);
  }

  /** Responds on the underlying TCP connection, because the failed TLS socket cannot send anything that the client understands. */
  #refusePlainHttp({ remoteAddress, remotePort }: Socket): void {
    const plain = [...this.#sockets].find(
      (socket) => socket.remotePort === remotePort && socket.remoteAddress === remoteAddress,
    );
    plain?.end(
      answerTo(
        new ApiProblem('https_required', {
          detail: TEXTS.useHttps(),
        }),
      ),
    );
  }
}

const PARSE_PROBLEMS: Readonly<Record<string, ProblemCode>> = {
  HPE_HEADER_OVERFLOW: 'headers_too_large',
  ERR_HTTP_REQUEST_TIMEOUT: 'request_timeout',
};

/** Responds to requests that Node rejects before they reach the application: malformed, too large or too slow. */
function refuseConnection(error: NodeJS.ErrnoException, socket: Socket): void {
  if (!socket.writable || error.code === 'ECONNRESET') {
    return void socket.destroy();
  }
  socket.end(answerTo(new ApiProblem(PARSE_PROBLEMS[error.code ?? ''] ?? 'invalid_request')));
}

function answerTo(problem: ApiProblem): string {
  const body = JSON.stringify(problemDocument(problem));
  return `HTTP/1.1 ${problem.status} Refused\r\nContent-Type: ${PROBLEM_TYPE}\r\nContent-Length: ${Buffer.byteLength(body)}\r\nConnection: close\r\n\r\n${body}`;
}
