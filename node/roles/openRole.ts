import type { PeerSettings } from '#node/settings/peerSettings.ts';
import type { CommitterSettings } from '#node/settings/roleSettings.ts';
import type { BlockSources } from '#node/deliver/blockSource.ts';
import type { DeliverService } from '#node/deliver/deliverService.ts';
import { tlsRootsOf } from '#node/deliver/ordererEndpoints.ts';
import type { Readiness } from '#node/endorser/processProposal.ts';
import type { SystemChaincodes } from '#node/endorser/systemChaincodes.ts';
import type { GrpcService } from '#fabric/grpc/service.ts';
import { connectToNode } from '#node/peer/connectToNode.ts';
import type { PeerChannel, PeerChannels } from '#node/peer/peerChannel.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { CommitterBlocks } from './committerBlocks.ts';
import { CommitterClient } from './committerClient.ts';
import { CommitterIdentity } from './committerIdentity.ts';
import { committerService } from './committerService.ts';
import type { CommitterWatch } from './committerWatch.ts';

export interface OpenRoleModules {
  readonly channels: PeerChannels;
  readonly deliver: DeliverService;
  readonly systemChaincodes: Pick<SystemChaincodes, 'isSystem'>;
  /** The block sources of a full peer: orderers and gossip. */
  readonly sources: BlockSources;
}

/** All that differs between a full peer, a committer and an endorser, apart from their settings for gossip. */
export interface RoleParts {
  readonly sources: BlockSources;
  readonly services: readonly GrpcService[];
  readonly readiness?: Readiness;
}

/** @throws RoleError `bad_committer` */
export function openRole(settings: PeerSettings, context: NodeContext, modules: OpenRoleModules): RoleParts {
  const { role } = settings;
  if (role.name === 'endorser') {
    return endorserRole(role.committer, settings, context, modules);
  }
  return role.name === 'full' ? { sources: modules.sources, services: [] } : committerRole(settings, context, modules);
}

function committerRole(settings: PeerSettings, { signer, tracer }: NodeContext, modules: OpenRoleModules): RoleParts {
  const { channels, deliver, systemChaincodes, sources } = modules;
  const { timeWindowMs, tls, concurrency } = settings;
  const options = { timeWindowMs, mutualTls: tls?.clientAuthRequired ?? false, maxConcurrency: concurrency.deliver };
  return {
    sources,
    services: [committerService(options, { channels, deliver, signer, tracer })],
    readiness: async (_, chaincode) =>
      systemChaincodes.isSystem(chaincode)
        ? null
        : 'this peer is a committer and runs no chaincode. Send the proposal to an endorser, or use the gateway',
  };
}

function endorserRole(
  committer: CommitterSettings,
  settings: PeerSettings,
  { signer, localMsp, tracer, problems, operations }: NodeContext,
  { channels, sources }: OpenRoleModules,
): RoleParts {
  const { address, certificates } = committer;
  const { tls, localMspId } = settings;
  const identity = new CommitterIdentity(certificates, localMsp);
  const log = operations.logs.named('ftl.committer');
  // Also trust this peer's own TLS roots, because the channel's configuration may be older than the organisation or its TLS CA.
  const ownRoots = (tls?.clientRoots ?? []).map((pem) => Buffer.from(pem).toString());
  const watches = new WeakMap<PeerChannel, CommitterWatch>();
  operations.health.register('committer', () =>
    channels.list().flatMap((channelId) => {
      const channel = channels.channel(channelId) as PeerChannel;
      // Skip a channel that has stopped, because it is reported with its own reason.
      const problem = channel.failure === null ? (watches.get(channel)?.problem ?? null) : null;
      return problem === null ? [] : { component: 'committer', reason: `channel ${channelId}: ${problem}` };
    }),
  );
  return {
    services: [],
    sources: (fed) => {
      const chain = channels.channel(fed.channelId) as PeerChannel;
      // An endorser joins gossip for members and private data, not for blocks, so gossip must still learn of configuration changes.
      const gossip = sources(chain);
      const connect = () =>
        connectToNode({ address, tlsRoots: [...ownRoots, tlsRootsOf(chain.bundle, localMspId)].join('\n') }, settings);
      const client = new CommitterClient(address, { chain, signer, identity, connect });
      const onConfig = (): void => gossip.configChanged();
      const blocks = new CommitterBlocks(committer, {
        chain,
        client,
        clock: BACKGROUND_CLOCK,
        tracer,
        problems,
        log,
        onConfig,
      });
      watches.set(chain, blocks.watch);
      return blocks;
    },
    readiness: (channel) => watches.get(channel)?.refusal() ?? Promise.resolve('this endorser is starting'),
  };
}
