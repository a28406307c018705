import { leaderConflict } from './conflicts.ts';
import type { FabricConfig } from './fabricConfig.ts';
import { badValue } from './fabricConfigError.ts';
import { orUnlimited } from './limitSettings.ts';

/** The validated settings below `peer.gossip`, without private data. Durations are in milliseconds. */
export type GossipSettings = ReturnType<typeof gossipSettings>;

const MAX_MESSAGE_BYTES = 100 * 1024 * 1024;

type LeaderChoice = 'elected' | 'static' | 'none' | 'committer';

/**
 * @param peerAddress for peers of this peer's organisation, if there is no `peer.gossip.endpoint`
 * @throws FabricConfigError
 */
export function gossipSettings(config: FabricConfig, peerAddress: string) {
  const duration = (key: string): number => config.value(`peer.gossip.${key}`, 'duration');
  const count = (key: string): number => config.value(`peer.gossip.${key}`, 'count');
  const elected = config.value('peer.gossip.useLeaderElection', 'switch');
  const isStatic = config.value('peer.gossip.orgLeader', 'switch');
  const conflict = leaderConflict(elected, isStatic);
  if (conflict !== null) {
    throw badValue(conflict);
  }
  return {
    /** The address for peers of this peer's organisation. */
    endpoint: config.get('peer.gossip.endpoint', 'text') ?? peerAddress,
    /** The address for peers of other organisations; empty: they do not learn of this peer. */
    externalEndpoint: config.get('peer.gossip.externalEndpoint', 'text') ?? '',
    bootstrap: config.value('peer.gossip.bootstrap', 'texts'),
    /** Which peer pulls blocks from the orderers: an elected leader, this peer (`static`), never this peer (`none`), or its `committer`. */
    leader: (elected ? 'elected' : isStatic ? 'static' : 'none') as LeaderChoice,
    /** Whether this peer passes on the blocks that it takes from the orderers. */
    spreadBlocks: config.value('peer.deliveryclient.blockGossipEnabled', 'switch'),
    membershipTrackerMs: duration('membershipTrackerInterval'),
    /** Number of recent blocks that are kept for other peers. */
    blocks: count('maxBlockCountToStore'),
    propagation: {
      latencyMs: duration('maxPropagationBurstLatency'),
      burst: count('maxPropagationBurstSize'),
      iterations: count('propagateIterations'),
      peers: count('propagatePeerNum'),
    },
    pull: {
      intervalMs: duration('pullInterval'),
      peers: count('pullPeerNum'),
      digestWaitMs: duration('digestWaitTime'),
      requestWaitMs: duration('requestWaitTime'),
      responseWaitMs: duration('responseWaitTime'),
    },
    requestStateInfoMs: duration('requestStateInfoInterval'),
    publishStateInfoMs: duration('publishStateInfoInterval'),
    /** How long after the start alive messages contain the identity. */
    publishIdentityMs: duration('publishCertPeriod'),
    connection: {
      dialTimeoutMs: duration('dialTimeout'),
      timeoutMs: duration('connTimeout'),
      sendBuffer: count('sendBuffSize'),
      receiveBytes: receiveBytes(config),
    },
    alive: {
      intervalMs: duration('aliveTimeInterval'),
      expirationMs: duration('aliveExpirationTimeout'),
      reconnectMs: duration('reconnectInterval'),
      maxConnectionAttempts: count('maxConnectionAttempts'),
      /** Multiple of `expirationMs` after which a dead member is forgotten. */
      expirationFactor: count('msgExpirationFactor'),
    },
    election: {
      startupGraceMs: duration('election.startupGracePeriod'),
      membershipSampleMs: duration('election.membershipSampleInterval'),
      leaderAliveMs: duration('election.leaderAliveThreshold'),
      electionMs: duration('election.leaderElectionDuration'),
    },
    state: {
      enabled: config.value('peer.gossip.state.enabled', 'switch'),
      checkIntervalMs: duration('state.checkInterval'),
      responseTimeoutMs: duration('state.responseTimeout'),
      batchSize: count('state.batchSize'),
      blockBufferSize: count('state.blockBufferSize'),
      maxRetries: count('state.maxRetries'),
    },
  } as const;
}

/** Limits of received bytes that wait to be handled. By default, a connection has room for two messages of the largest size. */
function receiveBytes(config: FabricConfig): { readonly perConnection: number; readonly total: number } {
  const byDefault = Math.floor(2.5 * (config.value('peer.maxRecvMsgSize', 'size') || MAX_MESSAGE_BYTES));
  const perConnection = config.get('peer.gossip.maxRecvBytesInFlight', 'integer') ?? byDefault;
  const total =
    config.get('peer.gossip.maxRecvBytesTotal', 'integer') ?? 4 * (perConnection > 0 ? perConnection : byDefault);
  return { perConnection: orUnlimited(perConnection), total: orUnlimited(total) };
}

/** For an endorser, which takes blocks only from its committer: it never leads, and has no room for blocks of other peers. */
export function withoutBlocks(settings: GossipSettings): GossipSettings {
  return {
    ...settings,
    leader: 'committer',
    blocks: 0,
    state: { ...settings.state, enabled: false, blockBufferSize: 0 },
  };
}
