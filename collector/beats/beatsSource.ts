import { once } from 'node:events';
import { type AddressInfo, createServer as createTcpServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import type { Registry } from 'prom-client';
import { textOfError } from '#base/errorText.ts';
import { CollectorError } from '../errors.ts';
import type { DeadLetters } from '../pipeline/deadLetters.ts';
import { BeatsConnection, type HeldBytes } from './beatsConnection.ts';
import type { BeatsOptions } from './beatsOptions.ts';
import { BeatsStreams, type BeatsStreamsModules } from './beatsStreams.ts';
import { RejectionLog } from '../rejectionLog.ts';
import type { Source } from '../source.ts';
import { type BeatsMetrics, createBeatsMetrics } from './metrics.ts';
import { Peer } from './peer.ts';
import { tlsOptionsOf } from '../inputServer.ts';

export interface BeatsSourceModules extends Omit<BeatsStreamsModules, 'onRepeated'> {
  readonly deadLetters: DeadLetters;
  readonly registry: Registry;
  /** Maximum line length in bytes. */
  readonly maxLineBytes: number;
}

export interface BeatsStatus {
  readonly host: string;
  readonly port: number;
  readonly tls: boolean;
  readonly connections: number;
  /** The number of received events that are not acknowledged yet. */
  readonly waiting: number;
}

/** The Beats input: receives logs from Filebeat and Logstash over the lumberjack protocol. See docs/operate/ship-logs.md. */
export class BeatsSource implements Source {
  readonly carries = 'logs';
  readonly #options: BeatsOptions;
  readonly #modules: BeatsSourceModules;
  readonly #metrics: BeatsMetrics;
  readonly #streams: BeatsStreams;
  readonly #server: Server;
  readonly #rejections: RejectionLog;
  readonly #connections = new Set<BeatsConnection>();
  /** All sockets, including those in the TLS handshake. */
  readonly #sockets = new Set<Socket>();
  /** By remote address. */
  readonly #peers = new Map<string, Peer>();
  readonly #held: HeldBytes = { bytes: 0 };
  #address: AddressInfo | null = null;
  #stopped: Promise<void> | undefined;

  constructor(options: BeatsOptions, modules: BeatsSourceModules) {
    this.#options = options;
    this.#modules = modules;
    this.#metrics = createBeatsMetrics(modules.registry, {
      connections: () => this.#connections.size,
      waiting: () => this.#waiting(),
    });
    this.#streams = new BeatsStreams(
      { orderMs: options.orderMs, maxLineBytes: modules.maxLineBytes },
      { ...modules, onRepeated: () => this.#metrics.repeated.inc() },
    );
    this.#rejections = new RejectionLog(modules.logger);
    this.#server = this.#createServer();
    this.#server.maxConnections = options.maxConnections;
    this.#server.on('connection', (socket: Socket) => {
      this.#sockets.add(socket);
      socket.once('close', () => this.#sockets.delete(socket));
    });
    this.#server.on('drop', () => this.#refuse('too_many', 'too many connections'));
  }

  /** @throws CollectorError `beats_listen` if the address is not available or the certificate is invalid */
  async start(): Promise<void> {
    const { host, port, tls } = this.#options;
    this.#server.listen({ host, port });
    try {
      await once(this.#server, 'listening');
    } catch (error) {
      throw new CollectorError('beats_listen', `cannot listen for Beats on ${host}:${port}: ${textOfError(error)}`, {
        cause: error,
      });
    }
    this.#server.on('error', (error) => this.#modules.logger.error({ err: error }, 'Beats input failed'));
    this.#address = this.#server.address() as AddressInfo;
    const mode = tls === null ? 'none' : tls.clientCa === undefined ? 'server' : 'mutual';
    this.#modules.logger.info({ ...this.#address, tls: mode }, 'Beats input is listening');
    // Do not wait for this call, so that the input also starts while the store is unavailable.
    void this.#streams.resumeHolding();
  }

  get streams(): BeatsStreams {
    return this.#streams;
  }

  /** Whether all received events are acknowledged. */
  get caughtUp(): boolean {
    return this.#waiting() === 0;
  }

  status(): BeatsStatus {
    const { host, tls } = this.#options;
    return {
      host,
      port: this.#address?.port ?? 0,
      tls: tls !== null,
      connections: this.#connections.size,
      waiting: this.#waiting(),
    };
  }

  /** Stops accepting events, acknowledges the received ones when they are stored, and closes all connections. */
  stop(): Promise<void> {
    return (this.#stopped ??= this.#stop());
  }

  async #stop(): Promise<void> {
    const closed = new Promise<void>((resolve) => {
      this.#server.close(() => resolve());
    });
    await Promise.all([...this.#connections].map((connection) => connection.stop()));
    this.#streams.discardHeld();
    for (const socket of this.#sockets) {
      socket.destroy();
    }
    await closed;
  }

  #createServer(): Server {
    const { tls } = this.#options;
    if (tls === null) {
      return createTcpServer({ allowHalfOpen: true }, (socket) => this.#accept(socket));
    }
    try {
      const server = createTlsServer({ ...tlsOptionsOf(tls), allowHalfOpen: true }, (socket) => this.#accept(socket));
      server.on('tlsClientError', (error, socket) => {
        this.#refuse('tls', explainTls(error, tls.clientCa !== undefined), socket.remoteAddress);
        socket.destroy();
      });
      return server;
    } catch (error) {
      const message = `invalid certificate or key for the Beats input: ${textOfError(error)}`;
      throw new CollectorError('beats_listen', message, { cause: error });
    }
  }

  #accept(socket: Socket): void {
    if (this.#stopped !== undefined) {
      socket.destroy();
      return;
    }
    const address = socket.remoteAddress ?? 'unknown';
    const peer = this.#peers.get(address) ?? new Peer();
    this.#peers.set(address, peer);
    this.#metrics.accepted.inc();
    const connection = new BeatsConnection(socket, this.#options, {
      ...this.#modules,
      streams: this.#streams,
      metrics: this.#metrics,
      rejections: this.#rejections,
      held: this.#held,
      peer,
      onClosed: () => {
        this.#connections.delete(connection);
        peer.delete(connection);
        if (peer.size === 0) {
          this.#peers.delete(address);
        }
      },
    });
    this.#connections.add(connection);
    peer.add(connection);
    this.#modules.logger.debug({ peer: connection.name }, 'sender connected');
  }

  #refuse(reason: string, why: string, peer = 'unknown'): void {
    this.#metrics.refused.inc({ reason });
    this.#rejections.log(peer, reason, 'rejected sender connection', { reason: why });
  }

  #waiting(): number {
    return this.#connections.values().reduce((sum, { waiting }) => sum + waiting, 0);
  }
}

function explainTls(error: Error, mutual: boolean): string {
  const code = 'code' in error ? String(error.code) : '';
  if (code === 'ERR_SSL_HTTP_REQUEST' || code === 'ERR_SSL_WRONG_VERSION_NUMBER') {
    return 'the sender does not use TLS (see its output.logstash.ssl)';
  }
  if (mutual && code === 'ERR_SSL_PEER_DID_NOT_RETURN_A_CERTIFICATE') {
    return 'the sender has no client certificate (see its output.logstash.ssl.certificate)';
  }
  return `TLS handshake failed: ${error.message}`;
}
