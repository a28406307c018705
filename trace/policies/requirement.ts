import { CHANNEL_ENDORSEMENT } from '../changes/resolvePolicy.ts';
import type { KeyPolicy } from '../keys/keyPolicy.ts';
import type { ChannelConfig, PolicyRule } from '../record/recordedNetwork.ts';
import { ruleText, thresholdOf } from '../topology/principals.ts';

/** A policy in the form in which FTL evaluates it. */
export interface Requirement {
  readonly expression: string;
  /** Null if the policy refers to one that was not collected. */
  readonly rule: PolicyRule | null;
  /** For an implicit meta policy, the number of organisations. Each part of its rule is evaluated with all endorsements. */
  readonly organizations?: number;
}

/** A policy as a definition of a chaincode or collection gives it: a rule, or a reference to a policy of the channel. */
export interface DefinedPolicy {
  readonly expression: string;
  readonly rule?: PolicyRule | undefined;
  readonly reference?: string | undefined;
}

const APPLICATION = '/Channel/Application';

/** The policy of `_lifecycle`, which has no definition. */
export const LIFECYCLE_POLICY = `${APPLICATION}/LifecycleEndorsement`;

/** A reference gets the expression of the channel's policy, which says more than its path. */
export function requirementOf(
  { expression, rule, reference }: DefinedPolicy,
  config: ChannelConfig | null,
): Requirement {
  if (rule !== undefined) {
    return { expression, rule };
  }
  // As in Fabric, a path that does not begin with a slash is relative to the channel.
  const path = reference === undefined || reference.startsWith('/') ? reference : `/Channel/${reference}`;
  return (config && path !== undefined ? channelPolicy(path, config) : null) ?? { expression, rule: null };
}

/** The policy of an organisation's implicit collection: its policy `Endorsement` or, without one, any of its members. */
export function implicitRequirement(msp: string, config: ChannelConfig | null): Requirement | null {
  if (config === null) {
    return null;
  }
  const rule = membersOf(config).find((one) => one.msp === msp)?.endorsement ?? anyOf(`${msp}.member`);
  return { expression: ruleText(rule), rule };
}

/** Null if the key has no policy of its own, or if that policy was not recorded. */
export const keyRequirement = ({ expression, rule }: KeyPolicy): Requirement | null =>
  expression === null ? null : { expression, rule: rule ?? null };

const anyOf = (principal: string): PolicyRule => ({ n: 1, rules: [{ principal }] });
const membersOf = ({ organizations }: ChannelConfig) => organizations.filter(({ role }) => role === 'application');

function channelPolicy(path: string, config: ChannelConfig): Requirement | null {
  const policies = config.application_policies;
  const policy = policies
    ? policies.find((one) => one.path === path)
    : path === CHANNEL_ENDORSEMENT
      ? config.endorsement
      : undefined;
  if (policy === undefined) {
    // An update can remove a policy to which a definition refers. No endorsements satisfy the reference then.
    const isRemoved = policies !== undefined && path.startsWith(`${APPLICATION}/`);
    return isRemoved ? { expression: path, rule: { n: 1, rules: [] } } : null;
  }
  const { expression, rule } = policy;
  const [, implicit, name] = /^(ANY|ALL|MAJORITY) (.+)$/.exec(expression) ?? [];
  if (rule !== undefined || implicit === undefined || path.lastIndexOf('/') !== APPLICATION.length) {
    return { expression, rule: rule ?? null };
  }
  const members = membersOf(config);
  // Earlier releases recorded only each organisation's policy `Endorsement`. An organisation without the policy never satisfies it.
  const rules =
    policies?.flatMap((one) => (one.path.split('/')[4] === name ? (one.rule ?? []) : [])) ??
    members.map(({ msp, endorsement }) => endorsement ?? { principal: `${msp}.peer` });
  const n = thresholdOf(implicit as Parameters<typeof thresholdOf>[0], members.length);
  return { expression, rule: { n, rules }, organizations: members.length };
}
