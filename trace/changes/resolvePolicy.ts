import type { ChannelConfig, PolicyRule } from '../record/recordedNetwork.ts';
import { thresholdOf } from '../topology/principals.ts';

export const CHANNEL_ENDORSEMENT = '/Channel/Application/Endorsement';

type Implicit = Parameters<typeof thresholdOf>[0];

/**
 * Returns the rule of a policy as configurations write it; null if it cannot be determined. Of the organisations' own policies, only
 * `Endorsement` is collected, so every other policy counts as one signature of its organisation.
 * @param path of the policy in the configuration
 */
export function resolvePolicy(expression: string, path: string, config: ChannelConfig | null): PolicyRule | null {
  const [, implicit, name] = /^(ANY|ALL|MAJORITY) (\S+)$/.exec(expression) ?? [];
  if (implicit === undefined) {
    return parseRule(expression);
  }
  if (/^\/Channel\/[^/]+$/.test(path)) {
    // A channel-level policy combines the policies of these two groups.
    const groups = ['Application', 'Orderer'].map((group) => ({ principal: `${group}.policy(${name})` }));
    return { n: thresholdOf(implicit as Implicit, groups.length), rules: groups };
  }
  const role = /^\/Channel\/(Application|Orderer)\/[^/]+$/.exec(path)?.[1]?.toLowerCase();
  const rules = config?.organizations
    .filter((one) => one.role === role)
    .map(({ msp, endorsement }) => (name === 'Endorsement' && endorsement) || { principal: `${msp}.policy(${name})` });
  return rules === undefined || rules.length === 0
    ? null
    : { n: thresholdOf(implicit as Implicit, rules.length), rules };
}

const TOKEN = /(AND|OR)\(|OutOf\((\d+)|'([^']*)'|([,)])/gy;

/** The inverse of `ruleText`; null for any other text, and for a truncated rule. */
function parseRule(expression: string): PolicyRule | null {
  const whole: PolicyRule[] = [];
  const open: { readonly needs: string; readonly rules: PolicyRule[] }[] = [];
  let read = 0;
  for (const [text, operator, n, principal] of expression.matchAll(TOKEN)) {
    read += text.length;
    const needs = operator ?? n;
    const closed = text === ')' ? open.pop() : undefined;
    const into = open.at(-1)?.rules ?? whole;
    if (needs !== undefined) {
      open.push({ needs, rules: [] });
    } else if (principal !== undefined) {
      into.push({ principal });
    } else if (closed !== undefined) {
      const { rules } = closed;
      into.push({ n: closed.needs === 'OR' ? 1 : closed.needs === 'AND' ? rules.length : Number(closed.needs), rules });
    }
  }
  return read === expression.length && open.length === 0 && whole.length === 1 ? (whole[0] ?? null) : null;
}
