import { MAX_SETS, type PrincipalSet } from './principalSets.ts';

/** Maximum number of pairs of sets in which one set contains the other. More would block the node for too long. */
const MAX_PAIRS = 10_000;

/** Returns the principals that a principal implies. For example, an identity that satisfies `peer` also satisfies `member`. */
export type Implied = (principal: number) => readonly number[];

/**
 * Combinations that satisfy two policies at once (Fabric, common/policies/inquire/merge.go). Where a combination of one policy already
 * contains a combination of the other, neither is paired with a third combination, because that would need more signatures.
 */
export function mergePrincipalSets(
  one: readonly PrincipalSet[],
  other: readonly PrincipalSet[],
  implied: Implied,
): readonly PrincipalSet[] {
  const merged: PrincipalSet[] = [];
  const first = new Set(one);
  const second = new Set(other);
  const pair = (contained: readonly PrincipalSet[], containing: readonly PrincipalSet[]): ReadonlySet<PrincipalSet> => {
    const used = new Set<PrincipalSet>();
    for (const outer of containing) {
      const satisfied = new Set(outer.flatMap((principal) => [principal, ...implied(principal)]));
      for (const inner of contained) {
        if (inner.every((principal) => satisfied.has(principal))) {
          used.add(inner).add(outer);
          if (merged.length < MAX_PAIRS) {
            merged.push(covering(inner, outer, implied));
          }
        }
      }
    }
    return used;
  };
  const usedFirst = pair(one, other);
  const remaining = one.filter((set) => !usedFirst.has(set));
  const usedSecond = pair(other, remaining);
  for (const set of [...usedFirst, ...usedSecond]) {
    first.delete(set);
    second.delete(set);
  }
  const outers = [...second].slice(0, Math.ceil(MAX_SETS / Math.max(1, first.size)));
  for (const inner of first) {
    for (const outer of outers) {
      const ways = [covering(inner, outer, implied), covering(outer, inner, implied)] as const;
      merged.push(ways[0].length < ways[1].length ? ways[0] : ways[1]);
    }
  }
  return smallest(merged);
}

/** Without duplicates, and without sets that contain another one; at most {@link MAX_SETS}, the smallest first. */
export function smallest(sets: readonly PrincipalSet[]): readonly PrincipalSet[] {
  const unique = new Map(sets.map((set) => [set.join(), set]));
  const kept: PrincipalSet[] = [];
  for (const set of [...unique.values()].toSorted((one, other) => one.length - other.length)) {
    if (kept.length === MAX_SETS) {
      break;
    }
    if (!kept.some((smaller) => smaller.length < set.length && isSubset(smaller, set))) {
      kept.push(set);
    }
  }
  return kept;
}

/** Returns the outer set plus the principals of the inner set that its signatures do not cover. */
function covering(inner: PrincipalSet, outer: PrincipalSet, implied: Implied): PrincipalSet {
  const missing: number[] = [];
  const unused: number[] = [];
  let at = 0;
  for (const principal of inner) {
    while (at < outer.length && (outer[at] as number) < principal) {
      unused.push(outer[at++] as number);
    }
    if (outer[at] === principal) {
      at++;
    } else {
      missing.push(principal);
    }
  }
  for (const principal of [...unused, ...outer.slice(at)]) {
    const covered = missing.length === 0 ? -1 : missing.findIndex((one) => implied(principal).includes(one));
    if (covered >= 0) {
      missing.splice(covered, 1);
    }
  }
  return missing.length === 0 ? outer : [...outer, ...missing].toSorted((one, another) => one - another);
}

/** Both sets must be in ascending order. */
function isSubset(inner: PrincipalSet, outer: PrincipalSet): boolean {
  let at = 0;
  for (const principal of inner) {
    while (at < outer.length && (outer[at] as number) < principal) {
      at++;
    }
    if (outer[at++] !== principal) {
      return false;
    }
  }
  return true;
}
