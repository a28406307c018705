import { expect, it } from 'vitest';
import type { PolicyRule } from './policyRule.ts';
import { MAX_SETS, principalSets } from './principalSets.ts';

const all = (count: number): readonly number[] => Array.from({ length: count }, (_, index) => index);
const majority = (count: number): PolicyRule => ({ n: Math.floor(count / 2) + 1, rules: all(count) });
const one = (): number => 1;

it('lists every combination of nested rules', () => {
  // From Fabric's common/graph/perm_test.go: two of three groups must sign, each with two of its three principals.
  const rule = { n: 2, rules: [0, 3, 6].map((first) => ({ n: 2, rules: [first, first + 1, first + 2] })) };
  const sets = principalSets(rule, one);
  expect(sets).toHaveLength(27);
  expect(sets).toContainEqual([0, 1, 3, 4]);
  expect(sets).toContainEqual([4, 5, 7, 8]);
});

it('leaves out principals with too few peers', () => {
  const rule = { n: 2, rules: [0, 0, 1, 2] };
  expect(principalSets(rule, (principal) => (principal === 2 ? 0 : 1))).toEqual([[0, 1]]);
  expect(principalSets(rule, (principal) => (principal === 0 ? 2 : 0))).toEqual([[0, 0]]);
  expect(principalSets({ n: 3, rules: [0, 1] }, one)).toEqual([]);
  expect(principalSets({ n: -1, rules: [0, 1] }, one)).toEqual([]);
  expect(principalSets({ n: 0, rules: [] }, one)).toEqual([]);
});

it('lists all majorities of 12 organisations', () => {
  expect(principalSets(majority(12), one)).toHaveLength(792);
});

it('lists a sample of the majorities of many organisations, and a different sample on each call', () => {
  const calls = [principalSets(majority(300), one), principalSets(majority(300), one)] as const;
  for (const sets of calls) {
    expect(sets.length).toBeGreaterThan(100);
    expect(sets.length).toBeLessThanOrEqual(MAX_SETS);
    expect(sets.every((set) => new Set(set).size === 151)).toBe(true);
  }
  expect(calls[0]).not.toEqual(calls[1]);
});

it('stops at the limit when nested rules have too many combinations', () => {
  const rule = { n: 50, rules: all(50).map((first) => ({ n: 5, rules: all(10).map((index) => first * 10 + index) })) };
  expect(principalSets(rule, one)).toHaveLength(MAX_SETS);
});
