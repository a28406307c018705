import type { PolicyRule } from '../record/recordedNetwork.ts';
import { principalsOf, roleOf } from '../topology/principals.ts';

/**
 * `weakened`: fewer organisations are needed, or every set of signers that sufficed still does, and further sets do too. `strengthened`:
 * some sets that sufficed no longer do, and no new set does. `different`: neither applies. `unknown`: a policy is not known, or too large
 * to compare.
 */
export const STRENGTHS = ['weakened', 'strengthened', 'same', 'different', 'unknown'] as const;
export type Strength = (typeof STRENGTHS)[number];

export interface PolicyComparison {
  readonly strength: Strength;
  /** The fewest organisations that can satisfy each policy; null if unknown, or if none can. */
  readonly before: number | null;
  readonly after: number | null;
}

/** Each quorum lists signers that together satisfy a rule. A principal appears twice if two of its identities must sign. */
type Quorums = readonly (readonly string[])[];
/** The limit is needed because a majority of 20 organisations has 167,960 quorums. */
const MAX_QUORUMS = 500;

export function comparePolicies(old: PolicyRule | null, now: PolicyRule | null): PolicyComparison {
  if (old === null || now === null) {
    return { strength: 'unknown', before: null, after: null };
  }
  const [was, is] = [quorumsOf(old), quorumsOf(now)];
  const [before, after] = [fewestOrganizations(old, was), fewestOrganizations(now, is)];
  const as = (strength: Strength) => ({ strength, before, after });
  if (before !== null && after !== null && after < before) {
    return as('weakened');
  }
  if (was === null || is === null) {
    const isSameList = 'rules' in old && 'rules' in now && JSON.stringify(old.rules) === JSON.stringify(now.rules);
    return as(!isSameList ? 'unknown' : now.n === old.n ? 'same' : now.n > old.n ? 'strengthened' : 'weakened');
  }
  const [keepsAll, addsNone] = [acceptsAll(is, was), acceptsAll(was, is)];
  return as(keepsAll ? (addsNone ? 'same' : 'weakened') : addsNone ? 'strengthened' : 'different');
}

/** Null if there are too many. */
function quorumsOf(rule: PolicyRule): Quorums | null {
  if ('principal' in rule) {
    return [[rule.principal]];
  }
  if (rule.n <= 0 || rule.n > rule.rules.length) {
    return rule.n <= 0 ? [[]] : [];
  }
  // Element k lists the ways to satisfy k of the rules seen so far.
  const ways: (readonly string[])[][] = [[[]]];
  for (const [at, part] of rule.rules.entries()) {
    const own = quorumsOf(part);
    const useful = Math.max(1, rule.n - (rule.rules.length - 1 - at));
    for (let k = Math.min(rule.n, at + 1); k >= useful; k--) {
      const [fewer = [], same = []] = [ways[k - 1], ways[k]];
      if (own === null || same.length + fewer.length * own.length > MAX_QUORUMS) {
        return null;
      }
      ways[k] = [...same, ...fewer.flatMap((one) => own.map((other) => one.concat(other)))];
    }
  }
  return ways[rule.n] ?? [];
}

const mspOf = (principal: string): string => roleOf(principal)?.msp ?? principal.replace(/\.\w+\(.*$/, '');

function fewestOrganizations(rule: PolicyRule, quorums: Quorums | null): number | null {
  const fewest =
    quorums === null ? fewestOfParts(rule) : Math.min(...quorums.map((one) => new Set(one.map(mspOf)).size));
  return Number.isFinite(fewest) ? fewest : null;
}

/** Adds up the cheapest parts, which is correct if no organisation is in two parts. Otherwise returns NaN. */
function fewestOfParts(rule: PolicyRule): number {
  if ('principal' in rule) {
    return 1;
  }
  const named = rule.rules.flatMap((part) => [...new Set(principalsOf(part).map(mspOf))]);
  const parts = rule.rules.map((part) => fewestOrganizations(part, quorumsOf(part)) ?? Number.NaN);
  if (new Set(named).size < named.length || parts.some(Number.isNaN)) {
    return Number.NaN;
  }
  return parts
    .toSorted((a, b) => a - b)
    .slice(0, rule.n)
    .reduce((sum, one) => sum + one, 0);
}

const acceptsAll = (policy: Quorums, signers: Quorums): boolean =>
  signers.every((some) => policy.some((needed) => satisfies(some, needed)));

/** Each signer counts once. Any identity of an organisation is also its member. */
function satisfies(signers: readonly string[], needed: readonly string[]): boolean {
  const left = [...signers];
  const take = (matches: (signer: string) => boolean): boolean => {
    const at = left.findIndex(matches);
    return at >= 0 && left.splice(at, 1).length > 0;
  };
  return needed
    .filter((principal) => !take((signer) => signer === principal))
    .every((principal) => take((signer) => principal === `${mspOf(signer)}.member`));
}
