import { randomUUID } from 'node:crypto';
import { createServer as createHttpServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { TLSSocket } from 'node:tls';
import { checkServerTls } from '#fabric/grpc/tlsMaterial.ts';
import { HttpListener, listenOn } from './httpListener.ts';
import { createTlsServer, type HttpsTls } from './tlsServer.ts';

export interface OperationsServerOptions {
  readonly host: string;
  /** 0 for any free port. */
  readonly port: number;
  /** Null for plain HTTP. */
  readonly tls: HttpsTls | null;
}

export interface Route {
  /** With TLS, only clients with a certificate have access. */
  readonly secure: boolean;
  /** Handles a request. If it throws, the response has status 500. */
  readonly handle: (request: IncomingMessage, response: ServerResponse) => Promise<void> | void;
}

/** By path. */
export type Routes = Readonly<Record<string, Route>>;

/** The read timeout, the same as in Fabric's server. */
const READ_MS = 10_000;
/** Characters that a response header may repeat from the request. */
const REQUEST_ID = /^[\x21-\x7e]{1,256}$/;

/**
 * HTTP server of the operations service (Fabric, `fabhttp`). With TLS, a client may present a certificate. If it has no chain to one of the
 * root CAs, the connection is closed. Clients without a certificate can use everything that is not `secure`.
 */
export class OperationsServer extends HttpListener {
  /** @throws GrpcServerError `address_in_use`, `bad_address`, and for certificates that cannot be used */
  static async listen(
    options: OperationsServerOptions,
    modules: { readonly routes: Routes; readonly onUnauthorized?: (url: string, address: string) => void },
  ): Promise<OperationsServer> {
    const { tls } = options;
    const routes = new Map(Object.entries(modules.routes));
    const listener = (request: IncomingMessage, response: ServerResponse): void => {
      response.setHeader('X-Request-Id', requestId(request));
      const route = routes.get((request.url ?? '').replace(/\?.*$/s, ''));
      if (route === undefined) {
        response.writeHead(404, { 'Content-Type': 'text/plain; charset=utf-8' }).end('404 page not found\n');
      } else if (route.secure && tls !== null && !isAuthorized(request)) {
        modules.onUnauthorized?.(request.url ?? '', request.socket.remoteAddress ?? '');
        response.writeHead(401).end();
      } else {
        void answer(route, request, response);
      }
    };
    const limits = {
      requestTimeout: READ_MS,
      headersTimeout: READ_MS,
      keepAliveTimeout: READ_MS,
      connectionsCheckingInterval: READ_MS / 2,
    };
    const server = tls === null ? createHttpServer(limits, listener) : httpsServer(tls, limits, listener);
    await listenOn(server, options, 'operations service');
    // Ignore errors in accepting a connection, for example because of too many open files.
    server.on('error', () => {});
    return new OperationsServer(server);
  }
}

/** Escapes a character as Go does, so that browsers do not interpret any part of the JSON as HTML. */
function escapedAsGo(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** Sends JSON like Go's encoders; `line` adds a line feed. */
export function sendJson(response: ServerResponse, status: number, value: object, line = false): void {
  const text = JSON.stringify(value).replaceAll(/[<>&\u2028\u2029]/g, escapedAsGo);
  const body = Buffer.from(line ? `${text}\n` : text);
  response.writeHead(status, { 'Content-Type': 'application/json', 'Content-Length': body.length }).end(body);
}

async function answer(route: Route, request: IncomingMessage, response: ServerResponse): Promise<void> {
  try {
    await route.handle(request, response);
  } catch {
    if (!response.headersSent) {
      response.writeHead(500);
    }
    response.end();
  }
}

function requestId(request: IncomingMessage): string {
  const given = request.headers['x-request-id'];
  return typeof given === 'string' && REQUEST_ID.test(given) ? given : randomUUID();
}

function isAuthorized({ socket }: IncomingMessage): boolean {
  return socket instanceof TLSSocket && socket.authorized;
}

function httpsServer(
  tls: HttpsTls,
  limits: object,
  listener: (request: IncomingMessage, response: ServerResponse) => void,
): Server {
  checkServerTls(tls, 'operations TLS');
  const server = createTlsServer(tls, listener, limits);
  server.on('secureConnection', (socket: TLSSocket) => {
    // Node accepts a connection with an untrusted certificate; Go does not.
    if (!socket.authorized && socket.getPeerX509Certificate() !== undefined) {
      socket.destroy();
    }
  });
  return server;
}
