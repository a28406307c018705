import { endpointOf, type ChannelPeer, type KnownPeers } from '../gossipPeer.ts';
import type { Recipient } from '../messenger.ts';
import { choose, SYSTEM_RANDOM } from '../random.ts';
import { type CollectionAccess, satisfies } from './collectionAccess.ts';
import type { MspIdentity } from '#fabric/msp/mspIdentity.ts';
import type { SignaturePolicy } from '#fabric/policy/signaturePolicy.ts';

/** Another peer of a channel that can be called, with its identity by the channel's MSPs. */
export interface IdentifiedPeer {
  readonly peer: ChannelPeer;
  readonly identity: MspIdentity;
  readonly recipient: Recipient;
}

/** The other peers of a channel, in random order. */
export function otherPeers(known: KnownPeers, channelId: string, access: CollectionAccess): readonly IdentifiedPeer[] {
  const [, ...others] = known.channelPeers(channelId);
  const peers = others.flatMap((peer): readonly IdentifiedPeer[] => {
    const endpoint = endpointOf(peer);
    // No signature check is needed here, because gossip has verified the peer's signature.
    const identity = endpoint === '' ? null : access.identityOf(peer.identity);
    return identity === null ? [] : [{ peer, identity, recipient: { pkiId: peer.pkiId, endpoint } }];
  });
  return choose(peers, peers.length, SYSTEM_RANDOM);
}

/** The peers that satisfy a collection's member policy. */
export function eligiblePeers(
  peers: readonly IdentifiedPeer[],
  policy: SignaturePolicy | null,
): readonly IdentifiedPeer[] {
  return peers.filter(({ identity }) => satisfies(identity, policy));
}
