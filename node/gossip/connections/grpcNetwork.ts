import { sha256 } from '#base/sha256.ts';
import type { ConnectOptions } from '#fabric/grpc/client.ts';
import { Incoming } from '#fabric/grpc/incoming.ts';
import type { CallContext, GrpcService } from '#fabric/grpc/service.ts';
import { connectForStreams, type StreamClient } from '#fabric/grpc/streamConnection.ts';
import type { GossipSettings } from '#node/settings/gossipSettings.ts';
import type { GossipLink } from './gossipLink.ts';
import { SentMessages } from './sentMessages.ts';

const NOTHING = new Uint8Array(0);
const PING = '/gossip.Gossip/Ping';
const STREAM = '/gossip.Gossip/GossipStream';

/** Connects to another peer over gRPC, and pings it. */
export async function dialPeer(options: ConnectOptions, limits: GossipSettings['connection']): Promise<GossipLink> {
  const client = connectForStreams(options);
  try {
    await client.ready(limits.dialTimeoutMs);
    await ping(client, limits.timeoutMs);
    const { address, certificateHash: own, serverCertificate: certificate } = client;
    const remote = certificate === null ? null : sha256(certificate);
    const stream = client.stream(STREAM);
    return {
      address,
      certificates: own === undefined ? null : { own, remote },
      messages: stream,
      backlog: stream.backlog,
      send: (envelope) => stream.send(envelope),
      close() {
        stream.cancel();
        client.close();
      },
    };
  } catch (error) {
    client.close();
    throw error;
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
      ...(messages instanceof Incoming && { backlog: messages }),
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
