import type { peer } from '@hyperledger/fabric-protos';
import type { ChannelPeer } from '#node/gossip/gossipPeer.ts';

/** Interchangeable peers, such as the peers of one organisation. */
export type EndorserGroup = string;

/** Which combinations of peers satisfy the policies of an invocation, the cheapest first. */
export interface EndorsementPlan {
  readonly chaincode: string;
  /** Each says how many peers of which groups have to endorse. */
  readonly layouts: readonly ReadonlyMap<EndorserGroup, number>[];
  readonly endorsers: ReadonlyMap<EndorserGroup, readonly ChannelPeer[]>;
}

/** Finds endorsers for what an application wants to invoke (Fabric, discovery/endorsement). */
export interface EndorsementPlanner {
  /** @throws DiscoveryError if no combination of known peers satisfies the policies */
  plan(channelId: string, interest: peer.ChaincodeInterest): Promise<EndorsementPlan>;
}
