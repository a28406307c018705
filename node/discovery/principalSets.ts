import type { PolicyRule } from './policyRule.ts';

/** Limit for the combinations of one policy, and for those of several together. */
export const MAX_SETS = 1000;

/** Principals that together satisfy a policy, by number, in ascending order. A principal that has to sign several times is repeated. */
export type PrincipalSet = readonly number[];

/**
 * The combinations of principals that satisfy a policy and have enough peers. If a rule has more than {@link MAX_SETS}, some of its members
 * are left out at random, so that each call offers different combinations (Go does so from 10,000 on).
 *
 * @param peers how many peers satisfy a principal
 */
export function principalSets(rule: PolicyRule, peers: (principal: number) => number): readonly PrincipalSet[] {
  const possible = possiblePart(rule, (principal) => peers(principal) > 0);
  const found = new Map<string, PrincipalSet>();
  if (possible === null) {
    return [];
  }
  const combination: number[] = [];
  let tried = 0;
  extend(combination, narrowed(possible, new Map()), () => {
    const set = combination.toSorted((one, other) => one - other);
    if (set.length > 0 && hasEnoughPeers(set, peers)) {
      found.set(set.join(), set);
    }
    return ++tried < MAX_SETS;
  });
  return [...found.values()];
}

/** Returns the rule without its unsatisfiable sub-rules, or null if the whole rule is unsatisfiable. */
function possiblePart(rule: PolicyRule, isPossible: (principal: number) => boolean): PolicyRule | null {
  if (typeof rule === 'number') {
    return isPossible(rule) ? rule : null;
  }
  const rules = rule.rules.map((one) => possiblePart(one, isPossible)).filter((one) => one !== null);
  return rule.n >= 0 && rule.n <= rules.length ? { n: rule.n, rules } : null;
}

/**
 * @param ranks a random rank for each principal, so that policies over the same principals leave out the same principals
 */
function narrowed(rule: PolicyRule, ranks: Map<number, number>): PolicyRule {
  if (typeof rule === 'number') {
    return rule;
  }
  const { n, rules } = rule;
  const size = largestSize(n, rules.length);
  const kept = size === rules.length ? rules : lowest(rules, size, ranks);
  return { n, rules: kept.map((one) => narrowed(one, ranks)) };
}

/** The largest number of members from which `n` can be chosen in at most {@link MAX_SETS} ways. */
function largestSize(n: number, available: number): number {
  let size = n;
  // C(size + 1, n) = C(size, n) · (size + 1) / (size + 1 - n)
  for (let ways = 1; size < available; size++) {
    ways = (ways * (size + 1)) / (size + 1 - n);
    if (ways > MAX_SETS) {
      break;
    }
  }
  return size;
}

function lowest(rules: readonly PolicyRule[], size: number, ranks: Map<number, number>): readonly PolicyRule[] {
  const rankOf = (rule: PolicyRule | undefined): number => {
    if (typeof rule !== 'number') {
      return rule === undefined ? 0 : rankOf(rule.rules[0]);
    }
    const rank = ranks.get(rule) ?? Math.random();
    ranks.set(rule, rank);
    return rank;
  };
  return rules
    .map((rule) => ({ rule, rank: rankOf(rule) }))
    .toSorted((one, other) => one.rank - other.rank)
    .slice(0, size)
    .map(({ rule }) => rule);
}

/**
 * Extends a combination in every way that satisfies a rule.
 * @param visit called for each with the combination as it is then. If it returns false, the search ends
 * @returns whether the search goes on
 */
function extend(combination: number[], rule: PolicyRule, visit: () => boolean): boolean {
  if (typeof rule !== 'number') {
    return extendByAny(combination, rule, 0, visit);
  }
  combination.push(rule);
  const goesOn = visit();
  combination.pop();
  return goesOn;
}

/** Extends a combination in every way that satisfies `n` of the rules from an index on. */
function extendByAny(
  combination: number[],
  { n, rules }: Exclude<PolicyRule, number>,
  from: number,
  visit: () => boolean,
): boolean {
  if (n === 0) {
    return visit();
  }
  for (let at = from; at <= rules.length - n; at++) {
    const rest = (): boolean => extendByAny(combination, { n: n - 1, rules }, at + 1, visit);
    if (!extend(combination, rules[at] as PolicyRule, rest)) {
      return false;
    }
  }
  return true;
}

function hasEnoughPeers(set: PrincipalSet, peers: (principal: number) => number): boolean {
  let times = 0;
  return set.every((principal, index) => {
    times = set[index - 1] === principal ? times + 1 : 1;
    return times <= peers(principal);
  });
}
