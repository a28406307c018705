import type { FabricConfig } from './fabricConfig.ts';
import { FabricConfigError } from './fabricConfigError.ts';

/** The validated settings below `peer.gossip`, without private data. Durations are in milliseconds. */
export interface GossipSettings {
  /** The address for peers of this peer's organisation. */
  readonly endpoint: string;
  /** The address for peers of other organisations; empty: they do not learn of this peer. */
  readonly externalEndpoint: string;
  readonly bootstrap: readonly string[];
  /** Which peer pulls blocks from the orderers: an elected leader, this peer (`static`), never this peer (`none`), or its `committer`. */
  readonly leader: 'elected' | 'static' | 'none' | 'committer';
  /** Whether this peer passes on the blocks that it takes from the orderers. */
  readonly spreadBlocks: boolean;
  readonly membershipTrackerMs: number;
  readonly blocks: number;
  readonly propagation: {
    readonly latencyMs: number;
    readonly burst: number;
    readonly iterations: number;
    readonly peers: number;
  };
  readonly pull: {
    readonly intervalMs: number;
    readonly peers: number;
    readonly digestWaitMs: number;
    readonly requestWaitMs: number;
    readonly responseWaitMs: number;
  };
  readonly requestStateInfoMs: number;
  readonly publishStateInfoMs: number;
  readonly publishIdentityMs: number;
  readonly connection: {
    readonly dialTimeoutMs: number;
    readonly timeoutMs: number;
    readonly sendBuffer: number;
  };
  readonly alive: {
    readonly intervalMs: number;
    readonly expirationMs: number;
    readonly reconnectMs: number;
    readonly maxConnectionAttempts: number;
    readonly expirationFactor: number;
  };
  readonly election: {
    readonly startupGraceMs: number;
    readonly membershipSampleMs: number;
    readonly leaderAliveMs: number;
    readonly electionMs: number;
  };
  readonly state: {
    readonly enabled: boolean;
    readonly checkIntervalMs: number;
    readonly responseTimeoutMs: number;
    readonly batchSize: number;
    readonly blockBufferSize: number;
    readonly maxRetries: number;
  };
}

/**
 * @param peerAddress for peers of this peer's organisation, if there is no `peer.gossip.endpoint`
 * @throws FabricConfigError
 */
export function gossipSettings(config: FabricConfig, peerAddress: string): GossipSettings {
  const duration = (key: string): number => config.value(`peer.gossip.${key}`, 'duration');
  const count = (key: string): number => config.value(`peer.gossip.${key}`, 'count');
  const elected = config.value('peer.gossip.useLeaderElection', 'switch');
  const isStatic = config.value('peer.gossip.orgLeader', 'switch');
  if (elected && isStatic) {
    throw new FabricConfigError(
      'bad_value',
      'peer.gossip.useLeaderElection and peer.gossip.orgLeader are both true: set one of them to false',
    );
  }
  return {
    endpoint: config.get('peer.gossip.endpoint', 'text') ?? peerAddress,
    externalEndpoint: config.get('peer.gossip.externalEndpoint', 'text') ?? '',
    bootstrap: config.value('peer.gossip.bootstrap', 'texts'),
    leader: elected ? 'elected' : isStatic ? 'static' : 'none',
    spreadBlocks: config.value('peer.deliveryclient.blockGossipEnabled', 'switch'),
    membershipTrackerMs: duration('membershipTrackerInterval'),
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
    publishIdentityMs: duration('publishCertPeriod'),
    connection: {
      dialTimeoutMs: duration('dialTimeout'),
      timeoutMs: duration('connTimeout'),
      sendBuffer: count('sendBuffSize'),
    },
    alive: {
      intervalMs: duration('aliveTimeInterval'),
      expirationMs: duration('aliveExpirationTimeout'),
      reconnectMs: duration('reconnectInterval'),
      maxConnectionAttempts: count('maxConnectionAttempts'),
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
  };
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
