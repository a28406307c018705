import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { P01, P02, P11 } from '#test/kit/trace/exampleNetwork.ts';
import type { PolicyRule } from '../record/recordedNetwork.ts';
import { isSatisfied, partsOf } from './evaluate.ts';
import { neededEndorsers, partsWithSpares } from './neededEndorsers.ts';

const endorser = ({ id, msp }: typeof P01) => ({ id, msp, kind: 'peer' as const });
const [ONE, ONE_B, TWO] = [endorser(P01), endorser(P11), endorser(P02)];
const [org1, org2, org3] = ['Org1MSP.peer', 'Org2MSP.member', 'Org3MSP.peer'].map((principal) => ({ principal }));

const requirement = (rule: PolicyRule) => ({ expression: '', rule });
const satisfies = (rule: PolicyRule, endorsers: (typeof ONE)[]) => isSatisfied(requirement(rule), endorsers, null);

/** `✔ Org1MSP.peer peer0`, indented by depth; `–` marks a part that is not needed. */
function drawn(rule: PolicyRule, all: (typeof ONE)[], ...others: PolicyRule[]): string[] {
  const needed = satisfies(rule, all) ? neededEndorsers([rule, ...others].map(requirement), all, null) : null;
  const parts = needed
    ? partsWithSpares(requirement(rule), { needed, all }, null)
    : partsOf(requirement(rule), all, null);
  return parts.map(({ depth, principal, required, satisfied, spare, endorser: by }) => {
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
  expect(drawn({ n: 1, rules: [org1!, org2!] }, [TWO, ONE])).toEqual([
    '✔ 1 of',
    '  ✔ Org1MSP.peer peer0.org1',
    '  – Org2MSP.member',
  ]);
  expect(drawn({ n: 1, rules: [org3!, org1!] }, [ONE])).toEqual([
    '✔ 1 of',
    '  – Org3MSP.peer',
    '  ✔ Org1MSP.peer peer0.org1',
  ]);
});

test('calls no endorser spare that another policy needs', () => {
  const either = { n: 1, rules: [org1!, org2!] };
  expect(drawn(either, [ONE, TWO], org2!)).toEqual(['✔ 1 of', '  – Org1MSP.peer', '  ✔ Org2MSP.member peer0.org2']);
  expect(drawn(either, [ONE, TWO], org1!, org2!)).toEqual([
    '✔ 1 of',
    '  ✔ Org1MSP.peer peer0.org1',
    '  ✔ Org2MSP.member peer0.org2',
  ]);
});

test('lets a group take more endorsements than it needs, as Fabric does', () => {
  expect(drawn({ n: 2, rules: [{ n: 1, rules: [org1!, org2!] }, org2!] }, [ONE, TWO])).toEqual([
    '✘ 2 of',
    '  ✔ 1 of',
    '    ✔ Org1MSP.peer peer0.org1',
    '    ✔ Org2MSP.member peer0.org2',
    '  ✘ Org2MSP.member',
  ]);
});

test('leaves the result open if it depends on an organisational unit of an endorser', () => {
  const unit = { principal: 'Org1MSP.ou(sales)' };
  expect(satisfies(unit, [ONE])).toBeNull();
  expect(satisfies(unit, [TWO])).toBe(false);
  expect(satisfies({ n: 1, rules: [unit, org2!] }, [ONE, TWO])).toBe(true);
});

test('counts no endorser of a removed organisation, and no peer of an MSP without roles', () => {
  const config = { sequence: 1, organizations: [{ msp: 'Org1MSP', role: 'application', node_ous: false } as const] };
  const results = [org1!, { principal: 'Org1MSP.member' }, org2!].map((rule) =>
    isSatisfied(requirement(rule), [ONE, TWO], config),
  );
  expect(results).toEqual([false, true, false]);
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

const encloses = (parts: readonly { depth: number }[], group: number, part: number) =>
  parts.slice(group + 1, part + 1).every(({ depth }) => depth > parts[group]!.depth);

test('counts no endorser twice in a satisfied rule', () => {
  fc.assert(
    fc.property(rules, fc.subarray([ONE, ONE_B, TWO]), (rule, endorsers) => {
      const parts = partsOf(requirement(rule), endorsers, null);
      expect(parts[0]?.satisfied).toBe(satisfies(rule, endorsers));
      // A group that is not satisfied gives its endorsements back.
      const isKept = (n: number) => parts.every((one, m) => m >= n || one.satisfied || !encloses(parts, m, n));
      const counted = parts.flatMap((part, n) => (part.endorser !== undefined && isKept(n) ? [part.endorser] : []));
      const isTwice = new Set(counted).size < counted.length;
      expect(isTwice && parts[0]?.satisfied === true).toBe(false);
    }),
  );
});

test('keeps all policies satisfied without any one spare endorser, and without all of them', () => {
  fc.assert(
    fc.property(fc.array(rules, { minLength: 1, maxLength: 3 }), fc.subarray([ONE, ONE_B, TWO]), (policies, all) => {
      const suffice = (some: (typeof ONE)[]) => policies.every((rule) => satisfies(rule, some));
      const needed = neededEndorsers(policies.map(requirement), all, null);
      const without = all.filter((one) => !needed.includes(one)).map((spare) => all.filter((one) => one !== spare));
      const sets = suffice(all) ? [all.filter((one) => needed.includes(one)), ...without] : [];
      expect(sets.filter((some) => !suffice(some))).toEqual([]);
    }),
  );
});
