import { describe, expect, test } from 'vitest';
import { formatTime } from '#base/timestamps.ts';
import { withReason } from '../findings/withMessages.ts';
import { buildNetwork } from '../topology/buildNetwork.ts';
import type { StoredRecord } from '../record/record.ts';
import type { PolicyRule } from '../record/recordedNetwork.ts';
import { CHANNEL, P01, P02, P11, policyFacts, stored, T0 } from '#test/kit/trace/exampleNetwork.ts';
import type { PolicyQuestion } from './definitionInForce.ts';
import { judgePolicy } from './policyResult.ts';

const endorser = ({ id, msp }: typeof P01) => ({ id, msp, kind: 'peer' as const });
const [ONE, ONE_B, TWO] = [endorser(P01), endorser(P11), endorser(P02)];
const org1: PolicyRule = { principal: 'Org1MSP.peer' };
const org2: PolicyRule = { principal: 'Org2MSP.member' };

function judge(question: Partial<PolicyQuestion>, facts: readonly StoredRecord[] = policyFacts()) {
  const network = buildNetwork(facts);
  return withReason(
    judgePolicy({
      network,
      channel: CHANNEL,
      chaincode: 'basic',
      type: 'ENDORSER_TRANSACTION',
      block: 4,
      code: null,
      endorsers: [ONE, TWO],
      readWriteSets: [{ namespace: 'basic', reads: [], writes: [] }],
      ...question,
    }),
  );
}

describe('a signature policy', () => {
  test.for<[string, PolicyRule, (typeof ONE)[], boolean, string[]]>([
    ['OR', { n: 1, rules: [org1, org2] }, [TWO], true, [TWO.id]],
    ['AND', { n: 2, rules: [org1, org2] }, [ONE, TWO], true, [ONE.id, TWO.id]],
    ['AND that lacks one', { n: 2, rules: [org1, org2] }, [ONE], false, [ONE.id]],
    ['two of one organisation need two peers', { n: 2, rules: [org1, org1] }, [ONE], false, [ONE.id]],
    ['two peers of one organisation', { n: 2, rules: [org1, org1] }, [ONE, ONE_B], true, [ONE.id, ONE_B.id]],
    ['nested', { n: 2, rules: [org1, { n: 1, rules: [org1, org2] }] }, [ONE, TWO], true, [ONE.id, TWO.id]],
    ['a peer does not satisfy an admin principal', { principal: 'Org1MSP.admin' }, [ONE], false, []],
    ['empty rule', { n: 0, rules: [] }, [], true, []],
  ])('evaluates a rule against its endorsers: %s', ([, rule, endorsers, satisfied, by]) => {
    const definition = { name: 'basic', sequence: 2, expression: 'the rule', rule };
    const fact = stored(T0, null, {
      point: 'chaincode.definition',
      channel: CHANNEL,
      block: { number: 8 },
      definition,
    });
    expect(judge({ block: 9, endorsers }, [...policyFacts(), fact])).toMatchObject({
      satisfied,
      satisfiedBy: by.toSorted(),
    });
  });
});

describe('judgePolicy', () => {
  test('satisfies MAJORITY Endorsement only with endorsers from a majority of organisations', () => {
    expect(judge({})).toEqual({
      expression: 'MAJORITY Endorsement',
      satisfied: true,
      satisfiedBy: [ONE.id, TWO.id],
      reason: 'Org1MSP and Org2MSP endorsed; MAJORITY Endorsement requires 2 of 2 organisations.',
      translations: { 'zh-CN': '背书组织：Org1MSP 和 Org2MSP；MAJORITY Endorsement 要求 2 个组织中的 2 个背书。' },
      text: expect.objectContaining({ id: 'policyReason.endorsed' }),
      parts: [
        { depth: 0, required: 2, satisfied: true },
        { depth: 1, principal: 'Org1MSP.peer', satisfied: true, endorser: ONE.id },
        { depth: 1, principal: 'Org2MSP.peer', satisfied: true, endorser: TWO.id },
      ],
      applied: [expect.objectContaining({ kind: 'chaincode', reason: 'The policy of chaincode basic applies.' })],
      evaluated: true,
    });
    expect(judge({ endorsers: [ONE, ONE_B] })).toMatchObject({
      satisfied: false,
      reason: 'Org1MSP endorsed; MAJORITY Endorsement requires 2 of 2 organisations.',
    });
  });

  test("prefers the peers' validation code to its own evaluation of the rule", () => {
    expect(judge({ code: 'MVCC_READ_CONFLICT' }).satisfied).toBe(true);
    const accepted = judge({ code: 'VALID', endorsers: [ONE], readWriteSets: [] });
    expect(accepted.satisfied).toBe(true);
    expect(accepted.reason).toContain('a key-level or collection-level policy must have applied');
    expect(accepted.translations?.['zh-CN']).toContain('必定适用了键级或集合级策略。');
    const refused = judge({ code: 'ENDORSEMENT_POLICY_FAILURE' });
    expect(refused.satisfied).toBe(false);
    expect(refused.reason).toContain('the endorsers signed different results');
  });

  test('does not conclude from the validation code that the policy failed if a validation plugin decides', () => {
    const definition = { name: 'basic', sequence: 2, expression: 'Org1', rule: org1, validation_plugin: 'coins' };
    const change = stored(T0, null, {
      point: 'chaincode.definition',
      channel: CHANNEL,
      block: { number: 48 },
      definition,
    });
    expect(judge({ block: 49, code: 'ENDORSEMENT_POLICY_FAILURE' }, [...policyFacts(), change])).toMatchObject({
      satisfied: true,
      plugin: 'coins',
      reason: 'Org1MSP and Org2MSP endorsed; the policy is Org1, but the validation plugin coins decides.',
    });
  });

  test("uses the chaincode definition in force at the transaction's block or time", () => {
    const definition = {
      name: 'basic',
      sequence: 2,
      expression: "OR('Org1MSP.peer','Org2MSP.peer')",
      rule: { n: 1, rules: [org1, org2] },
    };
    const change = stored(T0, null, {
      point: 'chaincode.definition',
      channel: CHANNEL,
      block: { number: 48 },
      definition,
    });
    const facts = [...policyFacts(), change];
    expect(judge({ block: 48, endorsers: [ONE] }, facts).satisfied).toBe(false);
    expect(judge({ block: 49, endorsers: [ONE] }, facts)).toMatchObject({
      satisfied: true,
      expression: definition.expression,
      satisfiedBy: [ONE.id],
    });
    // A transaction without a block and without a time is not judged by the newest policy.
    expect(judge({ block: null, endorsers: [ONE] }, facts)).toMatchObject({ expression: null, satisfied: null });
    // A transaction without a block is judged by the policy of its time. The exact moment of a change is unknown.
    const never = (us: number) => judge({ block: null, at: formatTime(T0 + us) }, facts).expression;
    expect([-1000, 1000, 6_000_000].map(never)).toEqual([null, null, definition.expression]);
  });

  test('gives no policy expression when the definition that the transaction read was not collected', () => {
    expect(judge({ definedIn: 3 }).expression).toBe('MAJORITY Endorsement');
    // Block 9 changed the policy, but was not collected.
    expect(judge({ block: 12, definedIn: 9, code: 'VALID' })).toMatchObject({ expression: null, satisfied: true });
  });

  test('leaves an unmet policy undecided when some endorsers may be unknown', () => {
    const some = { block: null, at: formatTime(T0 + 6_000_000), areAllEndorsers: false } as const;
    expect(judge({ ...some, endorsers: [ONE] })).toMatchObject({ satisfied: null, satisfiedBy: [ONE.id] });
    expect(judge(some).satisfied).toBe(true);
    expect(judge({ ...some, block: 4 })).toMatchObject({ expression: null, satisfied: null });
  });

  test('gives no policy result for a query or for endorsements whose results differ', () => {
    const now = { block: null, at: formatTime(T0 + 6_000_000) } as const;
    expect(judge(now).satisfied).toBe(true);
    expect(judge({ ...now, isQuery: true })).toMatchObject({ expression: null, satisfied: null });
    expect(judge({ ...now, doResultsDiffer: true }).satisfied).toBeNull();
  });

  test('gives no policy result for a VALID transaction of unknown type and chaincode', () => {
    expect(judge({ type: null, chaincode: null, code: 'VALID' }).satisfied).toBeNull();
  });

  test('resolves a policy reference to the expression in the channel configuration', () => {
    const definition = {
      name: 'basic',
      sequence: 9,
      expression: '/Channel/Application/Endorsement',
      reference: '/Channel/Application/Endorsement',
    };
    const fact = stored(T0, null, {
      point: 'chaincode.definition',
      channel: CHANNEL,
      block: { number: 3 },
      definition,
    });
    expect(judge({}, [...policyFacts(), fact]).expression).toBe('MAJORITY Endorsement');
  });

  test('relies on the validation code alone when the chaincode definition is unknown', () => {
    expect(judge({ chaincode: '_lifecycle', code: 'VALID' })).toMatchObject({ expression: null, satisfied: true });
    expect(judge({ chaincode: 'unknown' })).toEqual({
      expression: null,
      satisfied: null,
      satisfiedBy: [],
      reason: null,
    });
  });

  test('draws no conclusion from an earlier release’s record with a collection, which may lack a written key', () => {
    const collections = [{ name: 'prices', reads: [], writes: [] }];
    const readWriteSets = [{ namespace: 'basic', reads: [], writes: [], collections }];
    expect(judge({ readWriteSets, writeDetails: [] }).evaluated).toBe(true);
    expect(judge({ readWriteSets })).toMatchObject({
      evaluated: null,
      applied: [{ isAssumed: true }, { gap: { kind: 'earlier_release', lastBlock: 4 } }],
    });
  });

  test('gives no policy result for a configuration transaction', () => {
    expect(judge({ type: 'CONFIG', code: 'VALID' })).toMatchObject({ satisfied: null });
  });
});
