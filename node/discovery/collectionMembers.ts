import type { peer } from '@hyperledger/fabric-protos';
import type { ChaincodeDefinition } from '#fabric/definitions/chaincodeDefinition.ts';
import { implicitCollectionConfig } from '#fabric/definitions/collectionMembers.ts';
import type { ChannelPeer } from '#node/gossip/gossipPeer.ts';
import type { IdentityDeserializer } from '#fabric/msp/mspIdentity.ts';
import { implicitOwner } from '#base/implicitCollections.ts';
import { DiscoveryError } from './discoveryError.ts';
import { identityOf } from './principalPeers.ts';

/**
 * Tells which peers have the private data that a call reads. All peers qualify for a call that reads none.
 * @param definition null for `_lifecycle`, which has only implicit collections
 * @throws DiscoveryError `no_collection`
 */
export function collectionMembers(
  call: peer.ChaincodeCall,
  definition: ChaincodeDefinition | null,
  msps: IdentityDeserializer,
): (peer: ChannelPeer) => boolean {
  if (call.getNoPrivateReads() || call.getCollectionNamesList().length === 0) {
    return () => true;
  }
  const principals = call.getCollectionNamesList().map((collection) => {
    const owner = implicitOwner(collection);
    const config = owner === null ? definition?.collections.byName.get(collection) : implicitCollectionConfig(owner);
    if (config === undefined) {
      throw new DiscoveryError(
        'no_collection',
        `collection ${collection} doesn't exist in collection config for chaincode ${call.getName()}`,
      );
    }
    return config.memberOrgsPolicy?.getIdentitiesList() ?? [];
  });
  return (peer) => {
    const identity = identityOf(peer, msps);
    return identity !== null && principals.every((list) => list.some((one) => identity.satisfies(one) === null));
  };
}
