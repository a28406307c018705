import type { PeerSettings } from '#node/settings/peerSettings.ts';
import type { PeerChaincode } from '#node/chaincode/openChaincode.ts';
import type { BlockSources } from '#node/deliver/blockSource.ts';
import { ordererBlocks } from '#node/deliver/ordererBlocks.ts';
import type { GrpcService } from '#fabric/grpc/service.ts';
import type { PeerMetrics } from '#node/operations/nodeMetrics.ts';
import type { JoinedChannels } from '#node/peer/joinedChannels.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { gossipService, dialPeer } from './connections/grpcNetwork.ts';
import { Gossip } from './gossip.ts';
import { gossipLog } from './gossipEvents.ts';
import { privateDataForPeer, readPrivateData } from './privateData/blockPrivateData.ts';
import { PeerCrypto } from './peerCrypto.ts';
import { SYSTEM_RANDOM } from './random.ts';
import { RecentProblems } from './recentProblems.ts';

export interface OpenGossipModules extends Pick<PeerChaincode, 'definitions' | 'packages'> {
  readonly channels: JoinedChannels;
  readonly metrics: Pick<PeerMetrics, 'gossip'>;
  /** Returns the PEM certificates of the CAs that may issue other peers' TLS server certificates. */
  readonly tlsRoots: () => string;
}

export interface PeerGossip {
  readonly gossip: Gossip;
  readonly service: GrpcService;
  /** Where the channels take their blocks from. */
  readonly sources: BlockSources;
}

/** Go peers announce `_lifecycle` as a chaincode that every peer has installed. */
const LIFECYCLE = { name: LIFECYCLE_NAMESPACE, version: '1' };

/** Creates this peer's gossip service. It contacts no peer before `gossip.start`. */
export function openGossip(settings: PeerSettings, context: NodeContext, modules: OpenGossipModules): PeerGossip {
  const { signer, localMsp, tracer, operations, shutdown } = context;
  const { tls, clientTls, gossip: options, peerKeepalive: keepalive, maxReceiveBytes } = settings;
  const { channels, definitions, packages, metrics, tlsRoots } = modules;
  const log = operations.logs.named('gossip');
  const problems = new RecentProblems(BACKGROUND_CLOCK);
  const connectOptions = (address: string) => ({
    address,
    keepalive,
    maxMessageBytes: maxReceiveBytes,
    tlsRoots: tls === null ? null : tlsRoots(),
    ...(clientTls === null ? {} : { clientCertificate: clientTls }),
  });
  const gossip = new Gossip(options, {
    crypto: new PeerCrypto({ localMsp, signer, channels }),
    network: { connect: async (address) => dialPeer(connectOptions(address), options.connection) },
    clock: BACKGROUND_CLOCK,
    random: SYSTEM_RANDOM,
    tracer,
    problems: context.problems,
    privateData: {
      forPeer: async (peer, channelId, block) => {
        const channel = channels.channel(channelId);
        return channel === null ? [] : privateDataForPeer(block.number, peer, channel);
      },
      read: readPrivateData,
    },
    metrics: metrics.gossip,
    chaincodes: async (channelId) => [
      // A committer runs only system chaincodes.
      ...(settings.role.name === 'committer' ? [] : await definitions.definitions(channelId)).flatMap(
        ({ name, definition, approved, installed }) =>
          // Peers compare the definition's sequence number, not its user-chosen version.
          approved && installed !== null ? { name, version: String(definition.sequence) } : [],
      ),
      LIFECYCLE,
    ],
    onEvent: gossipLog(operations.logs),
    onProblem: (what, detail) => {
      if (problems.isNew(what, detail)) {
        log.warn(detail, what);
      }
    },
  });
  shutdown.add(() => gossip.stop());
  definitions.onChange((channelId) => gossip.chaincodesChanged(channelId));
  packages.onInstall(() => channels.list().forEach((channelId) => gossip.chaincodesChanged(channelId)));
  const fromOrderers = ordererBlocks(settings, context, (channelId) => gossip.yield(channelId));
  return {
    gossip,
    service: gossipService(tls !== null, (link) => gossip.accept(link)),
    sources: (chain) => {
      const channel = channels.channel(chain.channelId);
      if (channel === null) {
        return fromOrderers(chain);
      }
      definitions.watch(channel);
      return gossip.join(channel, fromOrderers(chain));
    },
  };
}
