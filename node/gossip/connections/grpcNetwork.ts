import { sha256 } from '#base/sha256.ts';
import type { ClientStream, ConnectOptions } from '#fabric/grpc/client.ts';
import type { CallContext, GrpcService } from '#fabric/grpc/service.ts';
import { connectForStreams, type StreamClient } from '#fabric/grpc/streamConnection.ts';
import type { GossipLink, GossipNetwork } from './gossipLink.ts';
import { SentMessages } from './sentMessages.ts';

const NOTHING = new Uint8Array(0);
const PING = '/gossip.Gossip/Ping';
const STREAM = '/gossip.Gossip/GossipStream';

export interface GrpcNetworkOptions {
  readonly dialTimeoutMs: number;
  /** Time limit for the answer to a ping. */
  readonly timeoutMs: number;
}

export interface GrpcNetworkModules {
  /** Returns the TLS settings and limits for a new connection, based on the current channel configurations. */
  readonly options: (endpoint: string) => ConnectOptions;
}

/** Connections to other peers over gRPC. */
export class GrpcNetwork implements GossipNetwork {
  readonly #options: GrpcNetworkOptions;
  readonly #modules: GrpcNetworkModules;

  constructor(options: GrpcNetworkOptions, modules: GrpcNetworkModules) {
    this.#options = options;
    this.#modules = modules;
  }

  async connect(endpoint: string): Promise<GossipLink> {
    const client = connectForStreams(this.#modules.options(endpoint));
    try {
      await client.ready(this.#options.dialTimeoutMs);
      await ping(client, this.#options.timeoutMs);
      const { certificateHash: own, serverCertificate: certificate } = client;
      const remote = certificate === null ? null : sha256(certificate);
      return new ClientLink(client, own === undefined ? null : { own, remote });
    } catch (error) {
      client.close();
      throw error;
    }
  }
}

class ClientLink implements GossipLink {
  readonly address: string;
  readonly certificates: GossipLink['certificates'];
  readonly messages: AsyncIterable<Uint8Array>;
  readonly #client: StreamClient;
  readonly #stream: ClientStream;

  constructor(client: StreamClient, certificates: GossipLink['certificates']) {
    this.#client = client;
    this.#stream = client.stream(STREAM);
    this.address = client.address;
    this.certificates = certificates;
    this.messages = this.#stream;
  }

  send(envelope: Uint8Array): Promise<void> {
    return this.#stream.send(envelope);
  }

  close(): void {
    this.#stream.cancel();
    this.#client.close();
  }
}

async function ping(client: StreamClient, timeoutMs: number): Promise<void> {
  const call = client.stream(PING);
  const timer = setTimeout(() => call.cancel(), timeoutMs);
  try {
    await call.send(NOTHING);
    call.end();
    for await (const _ of call) {
    }
  } finally {
    clearTimeout(timer);
  }
}

/**
 * The service `gossip.Gossip`.
 * @param accept serves a link, and resolves with its end
 */
export function gossipService(hasTls: boolean, accept: (link: GossipLink) => Promise<void>): GrpcService {
  const converse = async function* (
    messages: AsyncIterable<Uint8Array>,
    context: CallContext,
  ): AsyncGenerator<Uint8Array, void> {
    const sent = new SentMessages();
    // Accept any TLS certificate, as Go's peers do: the handshake authenticates the peer, and this peer may not know its CA yet.
    const remote = context.shownCertificate?.hash ?? null;
    const link: GossipLink = {
      address: context.address,
      certificates: hasTls ? { own: context.serverCertificateHash ?? NOTHING, remote } : null,
      messages,
      send: (envelope) => sent.send(envelope),
      close: () => sent.close(),
    };
    void accept(link).finally(() => sent.close());
    yield* sent;
  };
  return {
    name: 'gossip.Gossip',
    methods: {
      GossipStream: { kind: 'stream', handle: converse },
      Ping: { kind: 'unary', handle: () => Promise.resolve(NOTHING) },
    },
  };
}
