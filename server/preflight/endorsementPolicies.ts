import { implicitOwner } from '#base/implicitCollections.ts';
import { catching, tryOr } from '#base/tryOr.ts';
import { policyMessage } from '#fabric/definitions/collectionInput.ts';
import type { MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { applicationPolicy, policyReference } from '#fabric/policy/applicationPolicy.ts';
import { PolicyError } from '#fabric/policy/policyError.ts';
import { POLICY_PATHS } from '#fabric/policy/policyManager.ts';
import { choosePolicies, type ChosenPolicy } from '#base/policyChoice.ts';
import type { PolicyRule } from '#trace/record/recordedNetwork.ts';
import { ruleText } from '#trace/topology/principals.ts';
import type { Rules } from './evidence.ts';
import { chaincodesOf, type Footprint, type Place, type Write } from './footprint.ts';

/** An encoded `ApplicationPolicy`. `unknown` counts as satisfied, so that it is never the reason for a finding. */
export type EndorsementPolicy = Uint8Array | 'unknown' | 'impossible';

type Chosen = ChosenPolicy<Place & Partial<Write>, EndorsementPolicy>;

export const collectionOf = ({ definitions }: Rules, { namespace, collection = '' }: Place) =>
  definitions.get(namespace)?.collections.byName.get(collection);

/** The policy language names only roles, so a rule with an organisational unit or a certificate is unknown. */
export const policyOfRule = (rule: PolicyRule | undefined): EndorsementPolicy =>
  tryOr(
    (): EndorsementPolicy =>
      rule ? policyMessage({ signaturePolicy: ruleText({ n: 1, rules: [rule] }) }).serializeBinary() : 'unknown',
    'unknown' as const,
  );

const anyMemberOf = (msp: string) => policyOfRule({ principal: `${msp}.member` });

export function chaincodePolicy({ definitions }: Rules, name: string): EndorsementPolicy {
  const bytes = definitions.get(name)?.validationParameter;
  return bytes === undefined ? 'unknown' : bytes.length > 0 ? bytes : policyReference(POLICY_PATHS.endorsement);
}

function implicitPolicy({ bundle }: Rules, owner: string): EndorsementPolicy {
  const organization = bundle.application?.organizations.find(({ mspId }) => mspId === owner);
  if (organization === undefined) {
    return 'impossible';
  }
  const path = `/Channel/Application/${organization.name}/Endorsement`;
  return bundle.policies.policy(path) ? policyReference(path) : anyMemberOf(owner);
}

function choose(
  rules: Rules,
  namespace: string,
  keys: readonly (Place & Partial<Write>)[],
  ofImplicit: (owner: string) => EndorsementPolicy,
): Chosen[] {
  const ofCollection = (collection: string) => {
    const owner = implicitOwner(collection);
    const bytes = collectionOf(rules, { namespace, collection })?.endorsementPolicy;
    return owner === null ? (bytes?.length ? bytes : null) : ofImplicit(owner);
  };
  const chosen = choosePolicies(
    keys.filter((key) => key.namespace === namespace),
    {
      ofChaincode: chaincodePolicy(rules, namespace),
      ofCollection,
      ofKey: ({ own }) => (own?.expression == null ? null : policyOfRule(own.rule)),
    },
  );
  return [...chosen];
}

/** The policies by which peers validate a call. */
export const validatedPolicies = (rules: Rules, { chaincode, writes }: Footprint): Chosen[] =>
  [...new Set([chaincode, ...writes.map(({ namespace }) => namespace)])].flatMap((name) =>
    choose(rules, name, writes, (owner) => implicitPolicy(rules, owner)),
  );

const has = (places: readonly Place[], name: string) => places.some(({ namespace }) => namespace === name);

/**
 * The policies for which a gateway collects endorsements (Fabric, `buildChaincodeInterest`). Unlike validation, it includes the chaincodes
 * and collections that were only read, leaves out a chaincode that used none of its own keys, and takes any member's endorsement for an
 * implicit collection.
 * @param privateReads the collections of which the call reads values, and not only hashes
 */
export function plannedPolicies(rules: Rules, footprint: Footprint, privateReads: readonly Place[]): Chosen[] {
  const { reads, writes } = footprint;
  const used = chaincodesOf(footprint).filter((name) => has([...reads, ...writes], name));
  return (used.length > 0 ? used : [footprint.chaincode]).flatMap((name) =>
    choose(rules, name, writes, anyMemberOf).concat(
      has(privateReads, name) ? choose(rules, name, privateReads, anyMemberOf) : [],
    ),
  );
}

export function satisfies({ bundle }: Rules, policy: EndorsementPolicy, endorsers: readonly MspIdentity[]): boolean {
  const context = { policies: bundle.policies, msps: bundle.mspManager };
  return typeof policy === 'string'
    ? policy === 'unknown'
    : catching(PolicyError, () => applicationPolicy(policy, context).evaluateIdentities(endorsers).satisfied, false);
}
