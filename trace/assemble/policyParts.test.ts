import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { P01, P02, P11 } from '#test/kit/trace/exampleNetwork.ts';
import type { PolicyRule } from '../record/recordedNetwork.ts';
import { partsOf } from './policyParts.ts';
import { evaluateRule } from './policyResult.ts';

const endorser = ({ id, msp }: typeof P01) => ({ id, msp, kind: 'peer' as const });
const [ONE, ONE_B, TWO] = [endorser(P01), endorser(P11), endorser(P02)];
const [org1, org2, org3] = ['Org1MSP.peer', 'Org2MSP.member', 'Org3MSP.peer'].map((principal) => ({ principal }));

/** `✔ Org1MSP.peer peer0`, indented by depth; `–` marks a part that is not needed. */
function drawn(rule: PolicyRule, endorsers: (typeof ONE)[]): string[] {
  return partsOf(rule, endorsers).map(({ depth, principal, required, satisfied, spare, endorser: by }) => {
    const who = by === undefined ? '' : ` ${by.split('/')[1]?.split('.')[0]}.${by.split('.')[1]}`;
    return `${'  '.repeat(depth)}${spare === true ? '–' : satisfied ? '✔' : '✘'} ${principal ?? `${required} of`}${who}`;
  });
}

test('pairs each principal with the endorsement that satisfies it', () => {
  expect(drawn({ n: 2, rules: [org1!, org2!] }, [TWO, ONE])).toEqual([
    '✔ 2 of',
    '  ✔ Org1MSP.peer peer0.org1',
    '  ✔ Org2MSP.member peer0.org2',
  ]);
  expect(drawn({ n: 2, rules: [org1!, org2!] }, [ONE, ONE_B])).toEqual([
    '✘ 2 of',
    '  ✔ Org1MSP.peer peer0.org1',
    '  ✘ Org2MSP.member',
  ]);
});

test('marks a principal that is not needed as spare, and assigns it no endorsement', () => {
  const rule = { n: 2, rules: [{ n: 1, rules: [org1!, org2!] }, org2!] };
  expect(drawn(rule, [ONE, TWO])).toEqual([
    '✔ 2 of',
    '  ✔ 1 of',
    '    ✔ Org1MSP.peer peer0.org1',
    '    – Org2MSP.member',
    '  ✔ Org2MSP.member peer0.org2',
  ]);
  expect(drawn({ n: 1, rules: [org3!, org1!] }, [ONE])).toEqual([
    '✔ 1 of',
    '  – Org3MSP.peer',
    '  ✔ Org1MSP.peer peer0.org1',
  ]);
});

test('collapses a group of one principal into that principal', () => {
  expect(drawn({ n: 1, rules: [org1!] }, [ONE])).toEqual(['✔ Org1MSP.peer peer0.org1']);
});

const rules = fc.letrec<{ rule: PolicyRule }>((tie) => ({
  rule: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(org1!, org2!, org3!),
    fc
      .record({ n: fc.integer({ min: 0, max: 3 }), rules: fc.array(tie('rule'), { maxLength: 3 }) })
      .map((group): PolicyRule => group),
  ),
})).rule;

test('agrees with evaluateRule for random rules, and counts no endorser twice in a satisfied rule', () => {
  fc.assert(
    fc.property(rules, fc.subarray([ONE, ONE_B, TWO]), (rule, endorsers) => {
      const parts = partsOf(rule, endorsers);
      expect(parts[0]?.satisfied).toBe(evaluateRule(rule, endorsers).satisfied);
      const counted = parts.flatMap((part) => (part.endorser === undefined ? [] : [part.endorser]));
      const isTwice = new Set(counted).size < counted.length;
      expect(isTwice && parts[0]?.satisfied === true).toBe(false);
    }),
  );
});
