import type { IdentityDeserializer } from '#fabric/msp/mspIdentity.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import { signedByAny } from '#fabric/policy/policyDsl.ts';
import { SignaturePolicy } from '#fabric/policy/signaturePolicy.ts';
import { implicitCollection, implicitOwner } from '#base/implicitCollections.ts';
import { CollectionConfig } from './collectionConfig.ts';

/**
 * Whether an organisation's peers should have a collection's data.
 * @param defined the collection in the chaincode's definition; not used for the implicit collection of an organisation
 */
export async function isEligible(
  mspId: string,
  collection: string,
  defined: () => Promise<CollectionConfig | null>,
): Promise<boolean> {
  const owner = implicitOwner(collection);
  return owner === null ? (await defined())?.isMemberOrg(mspId) === true : owner === mspId;
}

/** Whether the signer is a collection member, for `memberOnlyRead` and `memberOnlyWrite`. @throws PolicyError */
export async function isMember(
  { memberOrgsPolicy }: CollectionConfig,
  signed: SignedData,
  msps: IdentityDeserializer,
): Promise<boolean> {
  return (
    memberOrgsPolicy !== null &&
    (await SignaturePolicy.fromEnvelope(memberOrgsPolicy, msps).evaluate([signed])).satisfied
  );
}

/** The collection that every chaincode has for an organisation's own peers, without defining it. */
export function implicitCollectionConfig(
  mspId: string,
  dissemination: { readonly requiredPeerCount?: number; readonly maximumPeerCount?: number } = {},
): CollectionConfig {
  return CollectionConfig.create({
    name: implicitCollection(mspId),
    memberOrgsPolicy: signedByAny('member', [mspId]),
    ...dissemination,
  });
}
