import type { PeerSettings } from '#node/settings/peerSettings.ts';
import { configuredOrderers, endpointOverrides, tlsRootsOf } from '#node/deliver/ordererEndpoints.ts';
import type { EndorsementPlanner } from '#node/discovery/endorsementPlan.ts';
import type { Endorser } from '#node/endorser/processProposal.ts';
import type { SystemChaincodes } from '#node/endorser/systemChaincodes.ts';
import { endpointOf, type KnownPeers } from '#node/gossip/gossipPeer.ts';
import type { GrpcService } from '#fabric/grpc/service.ts';
import type { AccessControl } from '#node/peer/accessControl.ts';
import { connectToNode, type NodeEndpoint } from '#node/peer/connectToNode.ts';
import type { JoinedChannels } from '#node/peer/joinedChannels.ts';
import type { NodeContext } from '#node/start/nodeContext.ts';
import { checkOrderers } from './checkOrderers.ts';
import { GatewayEndorsers } from './endorsers.ts';
import { gatewayService } from './gatewayService.ts';
import { NodeConnections } from './nodeConnections.ts';
import { GatewayOrderers } from './orderers.ts';

export interface OpenGatewayModules {
  readonly channels: JoinedChannels;
  readonly access: AccessControl;
  /** This peer's own endorser. */
  readonly endorser: Endorser;
  readonly systemChaincodes: SystemChaincodes;
  readonly peers: KnownPeers;
  readonly endorsers: EndorsementPlanner;
}

/** Creates the service `gateway.Gateway`. */
export function openGateway(
  settings: PeerSettings,
  { tracer, problems, operations, shutdown }: NodeContext,
  modules: OpenGatewayModules,
): GrpcService {
  const { channels, access, endorser, systemChaincodes, peers, endorsers } = modules;
  const overrides = endpointOverrides(settings.delivery.overrides);
  const isListed = ({ address, tlsRoots }: NodeEndpoint): boolean =>
    channels.list().some((channelId) => {
      const bundle = channels.channel(channelId)?.bundle;
      return (
        bundle !== undefined &&
        (peers
          .channelPeers(channelId)
          .some((one) => endpointOf(one) === address && tlsRootsOf(bundle, one.mspId) === tlsRoots) ||
          configuredOrderers(bundle, overrides).some((one) => one.address === address && one.tlsRoots === tlsRoots))
      );
    });
  const connections = new NodeConnections((endpoint) => connectToNode(endpoint, settings), isListed);
  shutdown.add(() => connections.close());
  settings.clientTls?.onRenewal?.(() => connections.retireAll());
  problems.watch(async () => {
    const checks = channels.list().map((channelId) => {
      const bundle = channels.channel(channelId)?.bundle;
      const orderers = bundle === undefined ? [] : configuredOrderers(bundle, overrides);
      return checkOrderers(channelId, orderers, { connections, problems });
    });
    await Promise.all(checks);
  });
  return gatewayService(
    { ...settings.gateway, mspId: settings.localMspId, maxConcurrency: settings.concurrency.gateway },
    {
      channels,
      endorsers: new GatewayEndorsers({
        peers,
        endorser,
        connections,
        isSystem: (chaincode) => systemChaincodes.isSystem(chaincode),
      }),
      orderers: new GatewayOrderers({ overrides }, { connections }),
      planner: endorsers,
      access,
      tracer,
      log: operations.logs.named('gateway'),
      mismatchLog: operations.logs.named('gateway.responsechecker'),
    },
  );
}
