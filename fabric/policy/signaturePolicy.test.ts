import { common, msp } from '@hyperledger/fabric-protos';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { IdentityDeserializer, MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { tryOr } from '#base/tryOr.ts';
import type { RuleSet } from '#fabric/validation/ruleSets.ts';
import { decodeSignaturePolicy } from './decodePolicy.ts';
import { nOutOf, parsePolicy, rolePrincipal, signedBy } from './policyDsl.ts';
import { SignaturePolicy } from './signaturePolicy.ts';

/** A fake identity that satisfies exactly the listed principals. */
function person(label: string, principals: readonly msp.MSPPrincipal[]): MspIdentity {
  const known = new Set(principals.map((one) => Buffer.from(one.getPrincipal_asU8()).toString('hex')));
  return {
    label,
    satisfies: (principal: msp.MSPPrincipal) =>
      known.has(Buffer.from(principal.getPrincipal_asU8()).toString('hex')) ? null : 'is somebody else',
  } as MspIdentity;
}

const nobody: IdentityDeserializer = {
  deserializeIdentity() {
    throw new Error('nobody signs here');
  },
};
const compile = (envelope: common.SignaturePolicyEnvelope) => SignaturePolicy.fromEnvelope(envelope, nobody);

const PRINCIPALS = ['A', 'B', 'C', 'D'].map((mspId) => rolePrincipal(mspId, 'peer'));

/** A policy rule over four principals, which are identified by number. */
type Rule = number | { readonly n: number; readonly rules: readonly Rule[] };
const { rule } = fc.letrec<{ rule: Rule; gate: Rule }>((tie) => ({
  rule: fc.oneof({ maxDepth: 3, depthSize: 'small' }, fc.nat(3), tie('gate')),
  gate: fc.record({ n: fc.integer({ min: -1, max: 4 }), rules: fc.array(tie('rule'), { maxLength: 4 }) }),
}));
const people = fc.array(fc.subarray([0, 1, 2, 3]), { maxLength: 6 });

const message = (one: Rule): common.SignaturePolicy =>
  typeof one === 'number' ? signedBy(one) : nOutOf(one.n, one.rules.map(message));

/** A reference model of Fabric's rules. Returns whether the rule is satisfied, and the identities left unused. */
function model(one: Rule, free: readonly (readonly number[] | null)[]): { holds: boolean; free: typeof free } {
  if (typeof one === 'number') {
    const taken = free.findIndex((can) => can?.includes(one));
    return taken < 0 ? { holds: false, free } : { holds: true, free: free.with(taken, null) };
  }
  const after = one.rules.reduce(
    (state, sub) => {
      const tried = model(sub, state.free);
      return tried.holds ? { count: state.count + 1, free: tried.free } : state;
    },
    { count: 0, free },
  );
  return { holds: after.count >= one.n, free: after.free };
}

/** Tries every assignment of identities to the rule. Returns the unused identities of each that satisfies it. */
function possible(one: Rule, free: readonly (readonly number[] | null)[]): (typeof free)[] {
  if (typeof one === 'number') {
    return free.flatMap((can, index) => (can?.includes(one) === true ? [free.with(index, null)] : []));
  }
  let states: { count: number; free: typeof free }[] = [{ count: 0, free }];
  for (const sub of one.rules) {
    const seen = new Map<string, { count: number; free: typeof free }>();
    for (const state of states) {
      const ways = possible(sub, state.free).map((left) => ({ count: state.count + 1, free: left }));
      for (const way of [state, ...ways]) {
        seen.set(JSON.stringify(way), way);
      }
    }
    states = [...seen.values()];
  }
  return states.filter(({ count }) => count >= one.n).map((state) => state.free);
}

const hasNegative = (one: Rule): boolean => typeof one !== 'number' && (one.n < 0 || one.rules.some(hasNegative));

function policyOf(one: Rule, rules?: RuleSet): SignaturePolicy {
  const envelope = new common.SignaturePolicyEnvelope();
  envelope.setRule(message(one));
  envelope.setIdentitiesList(PRINCIPALS);
  return SignaturePolicy.fromEnvelope(envelope, nobody, rules);
}

describe('signature policy evaluation', () => {
  it('matches Fabric: principals take the first free identity, a failed list releases its identities, no backtracking', () => {
    const seen = { satisfied: 0, unsatisfied: 0 };
    fc.assert(
      fc.property(rule, people, (one, cans) => {
        const result = policyOf(one, hasNegative(one) ? '3.1.5' : '3.1.6').evaluateIdentities(
          cans.map((can, index) =>
            person(
              `p${index}`,
              can.map((number) => PRINCIPALS[number] as msp.MSPPrincipal),
            ),
          ),
        );
        expect(result.satisfied).toBe(model(one, cans).holds);
        // Each identity is used at most once, and only for a principal that it satisfies.
        const who = result.satisfiedBy.map(({ identity }) => identity.label);
        expect(new Set(who).size).toBe(who.length);
        seen[result.satisfied ? 'satisfied' : 'unsatisfied']++;
      }),
      { numRuns: 2000 },
    );
    expect(Math.min(seen.satisfied, seen.unsatisfied)).toBeGreaterThan(200);
  });

  it('refuses exactly the policies that have a negative threshold on any level', () => {
    fc.assert(fc.property(rule, (one) => (tryOr(() => policyOf(one), null) === null) === hasNegative(one)));
    expect(() => policyOf({ n: 1, rules: [0, { n: -1, rules: [] }] })).toThrow('the negative threshold -1');
  });

  it('never succeeds if no assignment of identities satisfies the policy', () => {
    fc.assert(
      fc.property(rule, fc.array(fc.subarray([0, 1, 2, 3]), { maxLength: 4 }), (one, cans) => {
        const { holds } = model(one, cans);
        expect(holds && possible(one, cans).length === 0).toBe(false);
      }),
      { numRuns: 500 },
    );
  });

  it('assigns identities greedily, so their order can change the result', () => {
    const [a, b] = PRINCIPALS as [msp.MSPPrincipal, msp.MSPPrincipal];
    const policy = compile(parsePolicy("AND('A.peer', 'B.peer')"));
    const both = person('both', [a, b]);
    const onlyA = person('only A', [a]);
    expect(policy.evaluateIdentities([onlyA, both]).satisfied).toBe(true);
    expect(policy.evaluateIdentities([both, onlyA]).satisfied).toBe(false);
  });

  it('reports which identity satisfies each principal, and why the others do not', () => {
    const [a] = PRINCIPALS as [msp.MSPPrincipal];
    const result = compile(parsePolicy("AND('A.peer', 'B.peer')")).evaluateIdentities([person('Org/p0', [a])]);
    expect(result).toMatchObject({
      satisfied: false,
      expression: "AND('A.peer','B.peer')",
      satisfiedBy: [{ principal: 'A.peer', identity: { label: 'Org/p0' } }],
      unsatisfied: [{ principal: 'B.peer', reasons: ['Org/p0: already used for another principal'] }],
      reason: "AND('A.peer','B.peer') is not satisfied: missing B.peer (present: A.peer)",
    });
    expect(compile(parsePolicy("OR('A.peer', 'B.peer')")).evaluateIdentities([person('Org/p0', [a])]).reason).toBe(
      "OR('A.peer','B.peer') is satisfied: A.peer by Org/p0",
    );
    expect(compile(parsePolicy("OutOf(0, 'A.peer')")).evaluateIdentities([]).reason).toBe(
      "OutOf(0,'A.peer') is satisfied without signatures",
    );
  });

  it("returns Go's error message only if the policy is not satisfied", () => {
    const [a, b] = PRINCIPALS as [msp.MSPPrincipal, msp.MSPPrincipal];
    const all = compile(parsePolicy("OutOf(3, 'A.peer', 'B.peer')"));
    expect(all.evaluateIdentities([person('p0', [a]), person('p1', [b])])).toMatchObject({
      refusal: 'signature set did not satisfy policy',
      reason: "OutOf(3,'A.peer','B.peer') is not satisfied (present: A.peer, B.peer)",
    });
    expect(compile(parsePolicy("OR('A.peer')")).evaluateIdentities([person('p0', [a])]).refusal).toBeNull();
    const envelope = parsePolicy("OR('A.peer')");
    expect(compile(envelope).envelope).toBe(envelope);
  });

  it('reports at most 50 reasons', () => {
    const count = 60;
    const many = compile(parsePolicy(`AND(${Array.from({ length: count }, () => "'A.peer'").join(',')})`));
    const strangers = Array.from({ length: count }, (_, index) => person(`p${index}`, []));
    const { unsatisfied } = many.evaluateIdentities(strangers);
    expect(unsatisfied).toHaveLength(50);
    expect(new Set(unsatisfied.map(({ reasons }) => reasons.length))).toEqual(new Set([50]));
  });
});

const broken = (build: (envelope: common.SignaturePolicyEnvelope) => void) => {
  const envelope = new common.SignaturePolicyEnvelope();
  build(envelope);
  return envelope.serializeBinary();
};
const compileBytes = (bytes: Uint8Array) => SignaturePolicy.fromBytes(bytes, nobody);

describe('signature policy compilation', () => {
  it.each([
    ['no rule', broken(() => {}), 'malformed'],
    ['an empty rule', broken((one) => one.setRule(new common.SignaturePolicy())), 'malformed'],
    ['a principal that is not listed', broken((one) => one.setRule(signedBy(0))), 'out_of_range'],
    ['a principal below zero', broken((one) => one.setRule(nOutOf(1, [signedBy(-1)]))), 'out_of_range'],
    [
      'another version',
      broken((one) => {
        one.setVersion(1);
        one.setRule(nOutOf(0, []));
      }),
      'unsupported',
    ],
    ['bytes that are no policy', Uint8Array.of(0x0a, 0xff), 'malformed'],
  ])('refuses %s', (_, bytes, code) => {
    expect(() => compileBytes(bytes)).toThrow(expect.objectContaining({ name: 'PolicyError', code }));
  });

  it('accepts another version in a chaincode definition, as Fabric does', () => {
    const envelope = decodeSignaturePolicy(
      broken((one) => {
        one.setVersion(1);
        one.setRule(nOutOf(0, []));
      }),
    );
    expect(compile(envelope).evaluateIdentities([]).satisfied).toBe(true);
  });

  it('accepts undecodable principals, which no identity satisfies', () => {
    const principal = new msp.MSPPrincipal();
    principal.setPrincipal(Uint8Array.of(0xff));
    const envelope = new common.SignaturePolicyEnvelope();
    envelope.setRule(nOutOf(1, [signedBy(0)]));
    envelope.setIdentitiesList([principal]);
    const policy = compile(envelope);
    expect([policy.expression, policy.evaluateIdentities([person('p', [])]).satisfied]).toEqual([
      "OR('unreadable(0)')",
      false,
    ]);
  });

  it('succeeds or throws PolicyError for arbitrary bytes', () => {
    const real = parsePolicy("OutOf(2, 'A.peer', AND('B.peer', 'C.admin'), OR('D.client'))").serializeBinary();
    const outcomes = new Set<string>();
    fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 5 }), fc.nat(), (changes, end) => {
        const bytes = Uint8Array.from(real).subarray(0, real.length - (end % 9));
        for (const [at, octet] of changes) {
          bytes[at % bytes.length] = octet;
        }
        try {
          compileBytes(bytes).evaluateIdentities([person('p', PRINCIPALS)]);
          outcomes.add('compiled');
        } catch (error) {
          outcomes.add((error as Error).name);
        }
      }),
      { numRuns: 2000 },
    );
    expect([...outcomes].toSorted()).toEqual(['PolicyError', 'compiled']);
  });
});
