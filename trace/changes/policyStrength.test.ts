import { expect, test } from 'vitest';
import { comparePolicies } from './policyStrength.ts';
import { resolvePolicy } from './resolvePolicy.ts';

/** `A` is short for `'A.peer'`. */
const rule = (text: string) =>
  resolvePolicy(
    text.replaceAll(/\b([A-Z]\d*)(\.\w+)?(?![\w(])/g, (_, msp, role = '.peer') => `'${msp}${role}'`),
    '',
    null,
  );
const twenty = Array.from({ length: 20 }, (_, n) => `A${n}`).join(',');

test.each([
  ['AND(A,B)', 'OR(A,B)', 'weakened'],
  ['OR(A,B)', 'AND(A,B)', 'strengthened'],
  ['OR(A,B)', 'OR(A,B,C)', 'weakened'],
  ['OR(A,B)', 'OutOf(1,B,A)', 'same'],
  ['OR(A)', 'OR(B)', 'different'],
  ['OR(A.admin)', 'OR(A.member)', 'weakened'],
  ['OR(A.member)', 'OR(A.peer)', 'strengthened'],
  ['AND(A,A)', 'OR(A)', 'weakened'],
  ['AND(A,B)', 'AND(A,A.admin)', 'weakened'],
  ['AND(A,B)', 'OR(C)', 'weakened'],
  ['AND(A.member,A.admin)', 'AND(A.admin,A.member)', 'same'],
  ['AND(A,OR(B,C))', 'OutOf(2,A,B,C)', 'weakened'],
  ['OR(A)', 'AND(B,C)', 'different'],
  ['OR(A)', 'OutOf(0,A)', 'weakened'],
  ['OR(A)', 'OutOf(2,A)', 'strengthened'],
  [`OutOf(11,${twenty})`, 'OR(A1,A2)', 'weakened'],
  [`OutOf(11,${twenty})`, `OutOf(10,${twenty})`, 'weakened'],
  [`OutOf(11,${twenty})`, `OutOf(12,${twenty})`, 'strengthened'],
  [`OutOf(11,${twenty})`, `OutOf(11,${twenty},B)`, 'unknown'],
  ['AND(A,B)', 'OR(A,…', 'unknown'],
])('judges the change of a policy from %s to %s as %s', (before, after, strength) => {
  expect(comparePolicies(rule(before), rule(after)).strength).toBe(strength);
});
