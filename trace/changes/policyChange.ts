import type { PolicyRule } from '../record/recordedNetwork.ts';
import { comparePolicies } from './policyStrength.ts';
import type { RuleChange } from './ruleChange.ts';
import { CHANGE_TEXTS as TEXTS } from './texts.ts';

export interface Policy {
  readonly expression: string;
  /** Null if unknown. */
  readonly rule: PolicyRule | null;
}

export type NamedPolicy = Required<Pick<RuleChange, 'element' | 'policy'>>;

export function policyChange(named: NamedPolicy, old: Policy, now: Policy): RuleChange {
  const { policy } = named;
  const { strength, before, after } = comparePolicies(old.rule, now.rule);
  let text = TEXTS[strength]({ policy });
  if (before !== null && after !== null && after < before) {
    text = after === 1 ? TEXTS.weakenedToOne({ policy, before }) : TEXTS.weakenedTo({ policy, before, after });
  } else if (before !== null && after !== null && after > before && strength === 'strengthened') {
    text = TEXTS.strengthenedTo({ policy, before, after });
  }
  return { kind: 'policy', ...named, text, strength, before: old.expression, after: now.expression };
}

/** Compares a policy of the whole channel. An implicit one counts groups, not organisations, so only two implicit ones are compared. */
export function groupPolicyChange(named: NamedPolicy, old: Policy, now: Policy): RuleChange {
  const implicit = [old, now].filter(({ expression }) => /^(ANY|ALL|MAJORITY) /.test(expression)).length;
  if (implicit === 0) {
    return policyChange(named, old, now);
  }
  const strength = implicit === 2 ? comparePolicies(old.rule, now.rule).strength : 'unknown';
  return {
    kind: 'policy',
    ...named,
    text: TEXTS[strength]({ policy: named.policy }),
    strength,
    before: old.expression,
    after: now.expression,
  };
}
