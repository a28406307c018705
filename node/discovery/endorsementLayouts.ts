import { setImmediate as nextTurn } from 'node:timers/promises';
import type { msp } from '@hyperledger/fabric-protos';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { ChannelPeer } from '#node/gossip/gossipPeer.ts';
import type { CallPolicies } from './callPolicies.ts';
import { DiscoveryError } from './discoveryError.ts';
import type { EndorsementPlan } from './endorsementPlan.ts';
import { mergePrincipalSets, smallest } from './mergePrincipalSets.ts';
import { applicationPolicyRule, type PolicyRule, signaturePolicyRule } from './policyRule.ts';
import { PrincipalPeers } from './principalPeers.ts';
import { type PrincipalSet, principalSets } from './principalSets.ts';

/** Limit for the different policies of one invocation. */
const MAX_POLICIES = 200;

/**
 * The combinations of these peers that satisfy all policies; null if there is none.
 * @throws DiscoveryError `bad_policy`, `too_complex`
 */
export async function endorsementLayouts(
  calls: readonly CallPolicies[],
  peers: readonly ChannelPeer[],
  bundle: ChannelBundle,
): Promise<Pick<EndorsementPlan, 'layouts' | 'endorsers'> | null> {
  const principals = new PrincipalPeers(peers, bundle.mspManager);
  const available = (principal: number): number => principals.peersOf(principal).length;
  const numberOf = (principal: msp.MSPPrincipal): number => principals.numberOf(principal);
  const merge = (one: readonly PrincipalSet[] | null, other: readonly PrincipalSet[]): readonly PrincipalSet[] =>
    one === null ? smallest(other) : mergePrincipalSets(one, other, (principal) => principals.implied(principal));
  const satisfying = async (rules: readonly PolicyRule[]): Promise<readonly PrincipalSet[] | null> => {
    let sets: readonly PrincipalSet[] | null = null;
    for (const rule of rules) {
      sets = merge(sets, principalSets(rule, available));
      // Yield to the event loop, so that large policies do not block other requests.
      await nextTurn();
    }
    return sets;
  };
  const policies = calls.flatMap((call) => call.policies);
  const keyPolicies = calls.flatMap((call) => call.keyPolicies);
  const ofCalls = await satisfying(
    distinct(policies.map((policy) => applicationPolicyRule(policy, bundle.policies, numberOf))),
  );
  // As in Fabric, key-level policies are merged first, because the order decides which combinations are left out.
  const ofKeys = await satisfying(distinct(keyPolicies.map((policy) => signaturePolicyRule(policy, numberOf))));
  const sets = ofKeys === null ? ofCalls : merge(ofCalls, ofKeys);
  const layouts = (sets ?? [])
    .map(countsOf)
    .filter((layout) => [...layout].every(([principal, count]) => count <= available(principal)));
  if (layouts.length === 0) {
    return null;
  }
  const used = new Set(layouts.flatMap((layout) => [...layout.keys()]));
  return {
    layouts: layouts.map((layout) => new Map(Array.from(layout, ([principal, count]) => [groupOf(principal), count]))),
    endorsers: new Map(Array.from(used, (principal) => [groupOf(principal), principals.peersOf(principal)])),
  };
}

/** @throws DiscoveryError `too_complex` */
function distinct(rules: readonly PolicyRule[]): readonly PolicyRule[] {
  const byText = new Map(rules.map((rule) => [JSON.stringify(rule), rule]));
  if (byText.size > MAX_POLICIES) {
    throw new DiscoveryError('too_complex', `more than ${MAX_POLICIES} different endorsement policies`);
  }
  return [...byText.values()];
}

function countsOf(set: PrincipalSet): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  for (const principal of set) {
    counts.set(principal, (counts.get(principal) ?? 0) + 1);
  }
  return counts;
}

/** The name of a principal's group, in Go's format. */
function groupOf(principal: number): string {
  return `G${principal}`;
}
