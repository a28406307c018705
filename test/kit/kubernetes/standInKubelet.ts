import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import { createRequire } from 'node:module';
import { type AddressInfo, connect, createServer as createRelay, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Issued } from '#fabric/crypto/issueCertificates.ts';

interface Tunnel extends NodeJS.EventEmitter {
  send(data: Buffer): void;
  close(): void;
}

/** The package has no types. */
const { WebSocketServer } = createRequire(import.meta.url)('ws') as {
  WebSocketServer: new (options: object) => NodeJS.EventEmitter;
};

/** The log of one run of a container. */
export class RunLog {
  readonly #lines: string[] = [];
  readonly #followers = new Set<ServerResponse>();
  #ending: string | null = null;

  /** Lines that are written at once get the same time. */
  write(texts: readonly string[]): void {
    const time = new Date().toISOString().replace('Z', '000000Z');
    const lines = texts.map((text) => `${time} ${text}\n`);
    this.#lines.push(...lines);
    this.#followers.forEach((response) => response.write(lines.join('')));
  }

  /** Stops sending lines to the open requests, as when a kubelet misses a log rotation. */
  stall(): void {
    this.#followers.clear();
  }

  end(ending = ''): void {
    this.#ending = ending;
    this.#followers.forEach((response) => response.end(ending));
    this.#followers.clear();
  }

  serve(query: URLSearchParams, response: ServerResponse): void {
    const since = query.get('sinceTime')?.slice(0, 19) ?? '';
    response.flushHeaders();
    response.write(query.get('tailLines') === '0' ? '' : this.#lines.filter((line) => line >= since).join(''));
    if (query.get('follow') === 'true' && this.#ending === null) {
      this.#followers.add(response);
      response.once('close', () => this.#followers.delete(response));
    } else {
      response.end(this.#ending ?? '');
    }
  }
}

/** Answers the API server's requests for logs and forwarded ports. It runs no container. */
export class StandInKubelet implements Disposable {
  /** The logs of each `NAMESPACE/POD/CONTAINER`, with the latest run last. */
  readonly logs = new Map<string, RunLog[]>();
  /** Ports of 127.0.0.1, by `NAMESPACE/POD:PORT`. Any other port of a pod is closed. */
  readonly ports = new Map<string, number>();
  readonly #server: Server;
  readonly #sockets = new Set<Duplex>();
  readonly #relay = createRelay((socket) => this.#pass(socket));
  /** The callbacks that wait for the end of a pause; null while it is not paused. */
  #held: (() => void)[] | null = null;

  constructor({ keyPem: key, certificatePem: cert }: Issued) {
    const server = createServer({ key, cert }, (request, response) => this.#serveLog(request, response));
    this.#server = server.on('connection', (socket) => this.#sockets.add(socket));
    new WebSocketServer({ server, handleProtocols: () => 'v4.channel.k8s.io' }).on(
      'connection',
      (tunnel: Tunnel, request: IncomingMessage) => this.#forward(tunnel, request),
    );
  }

  async listen(): Promise<number> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    await once(this.#relay.listen(0, '127.0.0.1'), 'listening');
    return (this.#relay.address() as AddressInfo).port;
  }

  /** Behaves like a stopped process: connections are accepted and stay open, but no data is sent. */
  pause(): void {
    this.#held ??= [];
  }

  resume(): void {
    const held = this.#held ?? [];
    this.#held = null;
    held.forEach((step) => step());
  }

  [Symbol.dispose](): void {
    this.#server.close();
    this.#relay.close();
    this.#sockets.forEach((socket) => socket.destroy());
  }

  #pass(outer: Socket): void {
    const inner = connect((this.#server.address() as AddressInfo).port, '127.0.0.1');
    const run = (step: () => void) => (this.#held === null ? step() : void this.#held.push(step));
    for (const [from, to] of [
      [outer, inner],
      [inner, outer],
    ] as const) {
      this.#sockets.add(from);
      from
        .setNoDelay()
        .on('data', (data) => run(() => to.write(data)))
        .on('error', () => from.destroy())
        .on('close', () => run(() => to.end()));
    }
  }

  #serveLog(request: IncomingMessage, response: ServerResponse): void {
    const { subject, query } = parse(request);
    const log = this.logs.get(subject)?.at(query.get('previous') === 'true' ? -2 : -1);
    if (log === undefined) {
      response.writeHead(400).end(`container ${subject} not found`);
    } else {
      log.serve(query, response);
    }
  }

  /** The first byte of a message is its channel: 0 for data, 1 for errors. Each channel begins with the port. */
  #forward(tunnel: Tunnel, request: IncomingMessage): void {
    const { subject, query } = parse(request);
    const port = Number(query.get('port'));
    const send = (channel: number, data: Buffer) => tunnel.send(Buffer.concat([Buffer.of(channel), data]));
    [0, 1].forEach((channel) => send(channel, Buffer.of(port % 256, Math.floor(port / 256))));
    tunnel.on('error', () => tunnel.close());
    const target = this.ports.get(`${subject}:${port}`);
    if (target === undefined) {
      send(1, Buffer.from(`error forwarding port ${port}: connection refused`));
      tunnel.close();
      return;
    }
    const socket = connect(target, '127.0.0.1')
      .on('data', (data: Buffer) => send(0, data))
      .on('error', ({ message }) => send(1, Buffer.from(message)))
      .on('close', () => tunnel.close());
    tunnel.on('message', (message: Buffer) => socket.write(message.subarray(1))).on('close', () => socket.destroy());
  }
}

function parse({ url = '' }: IncomingMessage) {
  const [path = '', query] = url.split('?');
  return { subject: path.split('/').slice(2).join('/'), query: new URLSearchParams(query) };
}
