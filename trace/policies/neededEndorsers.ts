import type { ChannelConfig } from '../record/recordedNetwork.ts';
import { principalsOf } from '../topology/principals.ts';
import type { PolicyPart } from '../trace.ts';
import { type Endorser, isSatisfied, matches, partsOf } from './evaluate.ts';
import type { Requirement } from './requirement.ts';

/**
 * Of endorsers that satisfy all policies, returns those that the policies need. The transaction is valid without any one of the others, and
 * also without all of them. Where there is a choice, the endorsers that the policies name first stay.
 */
export function neededEndorsers(
  requirements: readonly Requirement[],
  endorsers: readonly Endorser[],
  config: ChannelConfig | null,
): Endorser[] {
  const principals = requirements.flatMap(({ rule }) => (rule === null ? [] : principalsOf(rule)));
  const rankOf = (endorser: Endorser) => principals.findIndex((one) => matches(one, endorser, config) !== false);
  const sufficeWithout = (some: readonly Endorser[], left: Endorser) => {
    const others = some.filter((one) => one !== left);
    return requirements.every((one) => isSatisfied(one, others, config) === true);
  };
  let needed = [...endorsers];
  for (const endorser of endorsers.toSorted((a, b) => rankOf(a) - rankOf(b)).toReversed()) {
    // Both tests are needed, because in Fabric a further endorsement can make a policy fail.
    if (sufficeWithout(needed, endorser) && sufficeWithout(endorsers, endorser)) {
      needed = needed.filter((one) => one !== endorser);
    }
  }
  return needed;
}

/** The parts of a satisfied policy. A part is spare if the policy does without it, and no other policy needs an endorser that it names. */
export function partsWithSpares(
  requirement: Requirement,
  { needed, all }: Readonly<Record<'needed' | 'all', readonly Endorser[]>>,
  config: ChannelConfig | null,
): PolicyPart[] {
  const withAll = partsOf(requirement, all, config);
  /** The depth of the outermost group around the part that is not satisfied. */
  let unmetAt = Infinity;
  return partsOf(requirement, needed, config).map((part, n): PolicyPart => {
    const { endorser: _endorser, ...bare } = part;
    const { depth, principal, satisfied } = part;
    unmetAt = depth > unmetAt ? unmetAt : satisfied ? Infinity : depth;
    const isNeeded = principal !== undefined && needed.some((one) => matches(principal, one, config) !== false);
    return unmetAt === Infinity || isNeeded
      ? part
      : Object.assign(bare, { satisfied: withAll[n]!.satisfied, spare: true as const });
  });
}
