import type { common, peer } from '@hyperledger/fabric-protos';
import type { EndorsementRules } from '#fabric/validation/policies/endorsementRules.ts';
import { DiscoveryError } from './discoveryError.ts';

/** The endorsement policies that count for one call of a chaincode. */
export interface CallPolicies {
  /** Serialised `protos.ApplicationPolicy`s. */
  readonly policies: readonly Uint8Array[];
  readonly keyPolicies: readonly common.SignaturePolicyEnvelope[];
}

/**
 * A collection's own policy replaces the chaincode's policy. The latter applies to public writes, which appear as a call without
 * collections (Fabric, discovery/support/chaincode).
 * @throws DiscoveryError `bad_request`, `no_collection`
 */
export function callPolicies(call: peer.ChaincodeCall, rules: EndorsementRules): CallPolicies {
  const collections = call.getCollectionNamesList();
  const keyPolicies = call.getKeyPoliciesList();
  const ofCollections = collections.map((collection) => {
    const policy = rules.collectionPolicy(collection);
    if (policy !== null && 'refused' in policy) {
      throw new DiscoveryError('no_collection', policy.refused);
    }
    return policy ?? rules.policy;
  });
  if (!call.getDisregardNamespacePolicy()) {
    return { policies: collections.length === 0 ? [rules.policy] : ofCollections, keyPolicies };
  }
  const policies = ofCollections.filter((policy) => policy !== rules.policy);
  if (policies.length === 0 && keyPolicies.length === 0) {
    throw new DiscoveryError(
      'bad_request',
      `requested to disregard chaincode ${call.getName()}'s policy but key and collection policies are missing, either disable DisregardNamespacePolicy or specify at least one key policy or at least one collection policy`,
    );
  }
  return { policies, keyPolicies };
}
