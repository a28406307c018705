import type { ClusterSettings } from '#node/settings/clusterSettings.ts';
import { DAY_MS, MINUTE_MS } from '#base/timeUnits.ts';
import type { Certificate } from '#fabric/crypto/certificate.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { ConnectOptions } from '#fabric/grpc/client.ts';
import { MAX_MESSAGE_BYTES } from '#fabric/grpc/grpcClient.ts';
import type { GrpcService } from '#fabric/grpc/service.ts';
import type { FrameStream } from '#fabric/grpc/streamConnection.ts';
import type { LogSink } from '#base/logSink.ts';
import { BftChannel } from './bftChannel.ts';
import type { BftChannelCluster, BftClusterHandler, BftMember } from './bftCluster.ts';
import type { ChannelCluster, Cluster, ClusterHandler, OrdererDialer, StreamKind } from './cluster.ts';
import { ClusterLog } from './clusterLog.ts';
import type { ClusterMetrics } from './clusterMetrics.ts';
import { clusterNodeService } from './clusterNodeService.ts';
import { clusterService } from './clusterService.ts';
import { EgressStream } from './egressStream.ts';
import { keyOf, type Link, MemberChannel } from './memberChannel.ts';
import { MemberConnection, type OpenedStream } from './memberConnection.ts';

/** Ping less often than the minute that Fabric's servers demand, because they disconnect clients whose timers fire a moment early. */
const KEEPALIVE = { intervalMs: 65_000, timeoutMs: 20_000 };
const STEP = '/orderer.Cluster/Step';
const NODE_STEP = '/orderer.ClusterNodeService/Step';

export interface ClusterOptions extends Omit<ClusterSettings, 'listener' | 'clientCertificate' | 'replication'> {
  readonly clientCertificate: NonNullable<ConnectOptions['clientCertificate']> | null;
  readonly replication: Partial<ClusterSettings['replication']>;
  readonly maxReceiveBytes: number;
  readonly maxSendBytes: number;
  /** `General.Authentication.TimeWindow`. */
  readonly timeWindowMs: number;
}

/** Fabric's defaults. */
export const CLUSTER_DEFAULTS = {
  clientCertificate: null,
  rootCas: [],
  timeShiftMs: 0,
  dialTimeoutMs: 5000,
  rpcTimeoutMs: 7000,
  sendBufferSize: 100,
  expiryWarningMs: 7 * DAY_MS,
  replication: { pullTimeoutMs: 5000, retryTimeoutMs: 5000 },
  maxReceiveBytes: MAX_MESSAGE_BYTES,
  maxSendBytes: MAX_MESSAGE_BYTES,
  timeWindowMs: 15 * MINUTE_MS,
} as const satisfies Omit<ClusterOptions, 'tls'>;

export interface ClusterModules {
  readonly metrics?: ClusterMetrics;
  readonly log?: Pick<LogSink, 'info' | 'warn'>;
  /** Clock, which tests replace. */
  readonly now?: () => number;
}

/** How to reach a member. */
interface Route {
  readonly endpoint: string;
  /** What the server is checked against. Routes with the same endpoint and trust share a connection. */
  readonly trust: string;
  readonly options: () => ConnectOptions;
  readonly open: (connection: MemberConnection) => Promise<OpenedStream>;
}

/** Both ends of `orderer.Cluster` and `orderer.ClusterNodeService`. Channels share one connection to each other orderer. */
export class GrpcCluster implements Cluster {
  readonly services: readonly GrpcService[];
  readonly missingSetting: string | null;
  readonly dialer: OrdererDialer;
  readonly #options: ClusterOptions;
  readonly #metrics: ClusterMetrics | null;
  readonly #log: ClusterLog;
  readonly #channels = new Map<string, MemberChannel>();
  readonly #bftChannels = new Map<string, BftChannel>();
  readonly #now: () => number;
  /** By endpoint and trust. */
  readonly #connections = new Map<string, { readonly connection: MemberConnection; links: number }>();
  readonly #closing = new Set<Promise<void>>();

  /** @param options `tls` is by default whether there is a client certificate */
  constructor(options: Partial<ClusterOptions>, { metrics, log, now = Date.now }: ClusterModules = {}) {
    const all = { ...CLUSTER_DEFAULTS, tls: (options.clientCertificate ?? null) !== null, ...options };
    this.#options = all;
    this.#metrics = metrics ?? null;
    this.#log = new ClusterLog(all.expiryWarningMs, log ?? null, now);
    this.#now = now;
    const shared = { metrics: this.#metrics, log: this.#log };
    this.services = [
      clusterService({ ...shared, channels: this.#channels }),
      clusterNodeService(all.timeWindowMs, { ...shared, channels: this.#bftChannels, now }),
    ];
    this.missingSetting = missingSetting(all);
    this.dialer = {
      connectOptions: ({ address, tlsRoots }) => this.#connectOptions(address, [tlsRoots]),
      replication: { ...CLUSTER_DEFAULTS.replication, ...all.replication, dialTimeoutMs: all.dialTimeoutMs },
    };
  }

  get clientCertificate(): Uint8Array | null {
    const { clientCertificate } = this.#options;
    return clientCertificate === null ? null : Buffer.from(clientCertificate.certificate as string);
  }

  /**
   * Call it when the client certificate has a new key. Other orderers identify this orderer by the key that it showed on a connection, and
   * end its streams once their configuration has the new one.
   */
  retireConnections(): void {
    this.#connections.forEach(({ connection }) => connection.retire());
  }

  open(channelId: string, handler: ClusterHandler): ChannelCluster {
    this.#channels.get(channelId)?.close();
    const channel: MemberChannel = new MemberChannel(channelId, {
      handler,
      link: (endpoint, server, onFailure) => this.#link(channelId, this.#pinnedRoute(endpoint, server), onFailure),
      onClose: () => this.#channels.delete(channelId),
    });
    this.#channels.set(channelId, channel);
    return channel;
  }

  openBft(channelId: string, signer: Pick<Signer, 'sign'>, handler: BftClusterHandler): BftChannelCluster {
    this.#bftChannels.get(channelId)?.close();
    const channel = new BftChannel(channelId, {
      handler,
      signer,
      now: this.#now,
      // Ignore stream failures, because the protocol's timers deal with lost messages.
      link: (member, introduce) => this.#link(channelId, this.#signedRoute(member, introduce), () => {}),
      onClose: () => this.#bftChannels.delete(channelId),
    });
    this.#bftChannels.set(channelId, channel);
    return channel;
  }

  /** Closes all channels, and waits a short time for their last messages to be delivered. */
  async close(): Promise<void> {
    for (const channel of [...this.#channels.values(), ...this.#bftChannels.values()]) {
      channel.close();
    }
    await Promise.all(this.#closing);
  }

  #link(channelId: string, route: Route, onFailure: (kind: StreamKind, error: Error) => void): Link {
    const { endpoint } = route;
    const name = `${endpoint} ${route.trust}`;
    const shared = this.#connections.get(name) ?? { connection: this.#connection(route), links: 0 };
    const { connection } = shared;
    this.#connections.set(name, shared);
    this.#metrics?.connections.add(connection);
    shared.links++;
    const { sendBufferSize: capacity, rpcTimeoutMs: timeoutMs, maxSendBytes: maxMessageBytes } = this.#options;
    const stream = (kind: StreamKind): EgressStream =>
      new EgressStream(
        { channelId, endpoint, kind, capacity, timeoutMs, maxMessageBytes },
        {
          open: () => route.open(connection),
          metrics: this.#metrics,
          log: this.#log,
          onFailure: (error) => onFailure(kind, error),
        },
      );
    const streams: { -readonly [K in keyof Link['streams']]: Link['streams'][K] } = {
      consensus: stream('consensus'),
      submit: stream('submit'),
    };
    const release = async (): Promise<void> => {
      await Promise.all(Object.values(streams).map((one) => one.close()));
      if (--shared.links === 0) {
        this.#connections.delete(name);
        this.#metrics?.connections.delete(connection);
        connection.close();
      }
    };
    const close = (): void => {
      const closing = release().finally(() => this.#closing.delete(closing));
      this.#closing.add(closing);
    };
    return { connection, streams, payloadStream: () => (streams.payload ??= stream('payload')), close };
  }

  /** The server must have the key that the configuration lists. */
  #pinnedRoute(endpoint: string, server: Certificate): Route {
    const options = (): ConnectOptions => {
      const roots = new Set(Array.from(this.#channels.values(), ({ tlsRoots }) => tlsRoots));
      return { ...this.#connectOptions(endpoint, [...roots]), serverPublicKey: server.rawPublicKey };
    };
    return { endpoint, trust: keyOf(server), options, open: (connection) => connection.open(STEP) };
  }

  /** The server must have a certificate of the member's organisation, and each stream begins with a signature. */
  #signedRoute({ endpoint, tlsRoots }: BftMember, introduce: (stream: FrameStream) => Promise<void>): Route {
    const open = async (connection: MemberConnection): Promise<OpenedStream> => {
      const opened = await connection.open(NODE_STEP);
      try {
        await introduce(opened.stream);
      } catch (error) {
        opened.stream.cancel();
        throw error;
      }
      return opened;
    };
    return { endpoint, trust: tlsRoots, options: () => this.#connectOptions(endpoint, [tlsRoots]), open };
  }

  #connection(route: Route): MemberConnection {
    const options = (): ConnectOptions => {
      if (this.missingSetting !== null) {
        throw new Error(this.missingSetting);
      }
      return route.options();
    };
    return new MemberConnection(options, this.#options.dialTimeoutMs, this.#log);
  }

  #connectOptions(address: string, channelRoots: readonly string[]): ConnectOptions {
    const { tls, rootCas, clientCertificate, maxReceiveBytes, timeShiftMs } = this.#options;
    return {
      address,
      tlsRoots: tls ? [...channelRoots, ...rootCas.map((pem) => Buffer.from(pem).toString())].join('\n') : null,
      ...(clientCertificate === null ? {} : { clientCertificate }),
      timeShiftMs,
      maxMessageBytes: maxReceiveBytes,
      keepalive: KEEPALIVE,
    };
  }
}

function missingSetting({ tls, clientCertificate }: ClusterOptions): string | null {
  if (!tls) {
    return 'consenters authenticate each other by TLS. Set General.TLS.Enabled to true, with the certificate that the channel lists for this orderer';
  }
  return clientCertificate === null
    ? 'an orderer with a separate cluster listener needs a client certificate. Set General.Cluster.ClientCertificate and General.Cluster.ClientPrivateKey'
    : null;
}
