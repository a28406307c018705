import type { Identity } from '../record/identity.ts';
import type { ChannelConfig, PolicyRule } from '../record/recordedNetwork.ts';
import { roleOf } from '../topology/principals.ts';
import type { PolicyPart } from '../trace.ts';
import { type DefinedPolicy, type Requirement, requirementOf } from './requirement.ts';

export interface Endorser extends Pick<Identity, 'id' | 'msp'> {
  /** The node OU of its certificate. The default is `peer`, but Fabric accepts endorsements of users too. */
  readonly role?: string | undefined;
}

/**
 * Whether an endorsement counts for a principal. Null if the principal names an organisational unit or a certificate, which the records of
 * a transaction do not show.
 */
export function matches(
  principal: string,
  { msp, role = 'peer' }: Endorser,
  config: ChannelConfig | null,
): boolean | null {
  const organization = config?.organizations.find((one) => one.msp === msp);
  const named = roleOf(principal);
  if (config !== null && organization === undefined) {
    return false;
  }
  if (named === null) {
    return /\.(?:ou|id)\(/.test(principal) && !principal.includes(`${msp}.`) ? false : null;
  }
  if (named.msp !== msp || named.role === 'member') {
    return named.msp === msp;
  }
  if (organization?.node_ous !== false) {
    return named.role === role;
  }
  // Without node OUs, an MSP lists its administrators' certificates, and has no other roles.
  return named.role === 'admin' && role !== 'peer' ? null : false;
}

type Matcher = (principal: string, endorser: Endorser) => boolean;

/** Whether the endorsers satisfy a policy. Null if the policy is unknown, or if the result depends on what `matches` cannot tell. */
export function isSatisfied(
  requirement: Requirement,
  endorsers: readonly Endorser[],
  config: ChannelConfig | null,
): boolean | null {
  const [atLeast, atMost] = [false, true].map(
    (unknown) =>
      evaluate(requirement, endorsers, (principal, one) => matches(principal, one, config) ?? unknown)[0]?.satisfied,
  );
  return atLeast === atMost ? (atLeast ?? null) : null;
}

/** False if one result is false, and otherwise null if one is unknown. */
export const allOf = (results: readonly (boolean | null)[]): boolean | null =>
  results.includes(false) ? false : results.includes(null) ? null : true;

/** Like `isSatisfied`, for the policy of a chaincode or collection. */
export const evaluatePolicy = (
  policy: DefinedPolicy,
  config: ChannelConfig | null,
  endorsers: readonly Endorser[],
): boolean | null => isSatisfied(requirementOf(policy, config), endorsers, config);

/** The policy part by part, with the endorsement that counts for each principal. Empty if the policy is unknown. */
export const partsOf = (
  requirement: Requirement,
  endorsers: readonly Endorser[],
  config: ChannelConfig | null,
): PolicyPart[] => evaluate(requirement, endorsers, (principal, one) => matches(principal, one, config) === true);

function evaluate(
  { rule, organizations }: Requirement,
  endorsers: readonly Endorser[],
  matcher: Matcher,
): PolicyPart[] {
  if (rule === null) {
    return [];
  }
  if (organizations === undefined || 'principal' in rule) {
    return evaluateRule(simplified(rule), 0, new Set(endorsers), matcher);
  }
  const groups = rule.rules.map((part) => evaluateRule(simplified(part), 1, new Set(endorsers), matcher));
  return group(0, rule.n, groups);
}

/**
 * Evaluates a signature policy as Fabric does (common/cauthdsl). Each endorsement counts once. The parts of a group take endorsements in
 * their order, even when the group already has enough. So `AND(OR(A, B), B)` is not satisfied by one A and one B.
 * @param unused loses the endorsers that the rule takes
 */
function evaluateRule(rule: PolicyRule, depth: number, unused: Set<Endorser>, matcher: Matcher): PolicyPart[] {
  if ('principal' in rule) {
    const { principal } = rule;
    const endorser = unused.values().find((one) => matcher(principal, one));
    if (endorser === undefined) {
      return [{ depth, principal, satisfied: false }];
    }
    unused.delete(endorser);
    return [{ depth, principal, satisfied: true, endorser: endorser.id }];
  }
  const groups = rule.rules.map((part) => {
    const trial = new Set(unused);
    const parts = evaluateRule(part, depth + 1, trial, matcher);
    for (const taken of parts[0]?.satisfied === true ? unused.difference(trial) : []) {
      unused.delete(taken);
    }
    return parts;
  });
  return group(depth, rule.n, groups);
}

function group(depth: number, required: number, groups: readonly PolicyPart[][]): PolicyPart[] {
  const met = groups.filter(([first]) => first?.satisfied === true).length;
  return [{ depth, required, satisfied: met >= required }, ...groups.flat()];
}

/** Simplifies a group such as `OR('Org1MSP.peer')` to its only principal. */
function simplified(rule: PolicyRule): PolicyRule {
  if ('principal' in rule) {
    return rule;
  }
  const [only, ...others] = rule.rules;
  return rule.n === 1 && only !== undefined && others.length === 0
    ? simplified(only)
    : { n: rule.n, rules: rule.rules.map(simplified) };
}
