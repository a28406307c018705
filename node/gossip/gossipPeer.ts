import type { InstalledChaincode, PkiId } from './message/gossipMessage.ts';

/** A peer that is alive, as gossip knows it. */
export interface GossipPeer {
  readonly pkiId: PkiId;
  readonly mspId: string;
  /** A serialised `msp.SerializedIdentity`. */
  readonly identity: Uint8Array;
  /** `host:port` for peers of other organisations; empty if the peer is not reachable for them. */
  readonly endpoint: string;
  /** `host:port` for peers of its own organisation; empty if unknown. */
  readonly internalEndpoint: string;
  /** Its last alive message, a serialised `gossip.Envelope` without the secret part. */
  readonly aliveMessage: Uint8Array;
}

/** A peer that takes part in a channel. */
export interface ChannelPeer extends GossipPeer {
  readonly ledgerHeight: number;
  /** The chaincodes that the peer has installed and that the channel defines. */
  readonly chaincodes: readonly InstalledChaincode[];
  /** Its last message about the channel, a serialised `gossip.Envelope` that it signed. */
  readonly stateInfo: Uint8Array;
}

/** The peers that can be called now. This peer itself comes first in both lists. */
export interface KnownPeers {
  peers(): readonly GossipPeer[];
  /** Empty if this peer is not in the channel. */
  channelPeers(channelId: string): readonly ChannelPeer[];
}

/** The address at which this peer can call another one; empty if there is none. */
export function endpointOf(peer: Pick<GossipPeer, 'endpoint' | 'internalEndpoint'>): string {
  return peer.internalEndpoint === '' ? peer.endpoint : peer.internalEndpoint;
}
