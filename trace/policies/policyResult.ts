import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import { principalsOf } from '../topology/principals.ts';
import type { BareAppliedPolicy, BareTrace, PolicyPart } from '../trace.ts';
import { PASSED_POLICIES } from '../validationCodes.ts';
import { type Applied, appliedPolicies, type Applying, type Question } from './appliedPolicies.ts';
import { decidingBlock, type PolicyQuestion } from './definitionInForce.ts';
import { allOf, type Endorser, isSatisfied, matches, partsOf } from './evaluate.ts';
import { neededEndorsers, partsWithSpares } from './neededEndorsers.ts';
import { policyReason } from './policyReason.ts';

const TEXTS = defineTexts('policyVerdict', {
  noChaincode: ['Only chaincode transactions need endorsements.', '只有链码交易需要背书。'],
  query: ['Queries need no endorsement policy.', '查询不需要背书策略。'],
  satisfied: [
    'According to the peers, the endorsement policy was satisfied. The policy itself was not collected.',
    '根据节点的结果，满足背书策略。未收集到策略本身。',
  ],
  notSatisfied: [
    'According to the peers, the endorsement policy was not satisfied. The policy itself was not collected.',
    '根据节点的结果，不满足背书策略。未收集到策略本身。',
  ],
});

export type PolicyResult = BareTrace['policy'];

/** Whether the endorsement policies were satisfied, according to the peers or, if unknown, by evaluating them. */
export function judgePolicy(question: Question): PolicyResult {
  const { type, chaincode } = question;
  if (type !== null && type !== 'ENDORSER_TRANSACTION') {
    return withoutPolicy(null, TEXTS.noChaincode());
  }
  if (question.isQuery === true) {
    return withoutPolicy(null, TEXTS.query());
  }
  const block = decidingBlock(question);
  const applied = block === null || chaincode === null ? null : appliedPolicies(question, chaincode, block);
  const decided = decisionOf(question);
  if (applied === null) {
    return withoutPolicy(decided, decided === null ? null : decided ? TEXTS.satisfied() : TEXTS.notSatisfied());
  }
  return judgeAll(question, applied, decided);
}

const withoutPolicy = (satisfied: boolean | null, text: Text | null): PolicyResult => ({
  expression: null,
  satisfied,
  satisfiedBy: [],
  ...(text && { text }),
});

/** Whether the policy was satisfied according to the validation code. */
function decisionOf({ type, chaincode, code }: PolicyQuestion): boolean | null {
  // Decide nothing if only the code is known, because it may be a configuration transaction, which has no endorsement policy.
  if (code === null || (type === null && chaincode === null)) {
    return null;
  }
  if (code === 'ENDORSEMENT_POLICY_FAILURE') {
    return false;
  }
  return PASSED_POLICIES.has(code) ? true : null;
}

const isDoubted = ({ gap, isAssumed }: Applying): boolean => gap !== undefined || isAssumed === true;

function judgeAll(
  question: Question,
  { policies, config, lacksWrites }: Applied,
  decided: boolean | null,
): PolicyResult {
  const { endorsers, areAllEndorsers = true, doResultsDiffer = false } = question;
  const results = policies.map(({ requirement, changedBy }) => {
    const result = requirement && isSatisfied(requirement, endorsers, config);
    return changedBy === undefined || result === false ? result : changedBy.isCertain ? false : null;
  });
  const outcome = allOf(policies.map((policy, n) => (isDoubted(policy) ? null : results[n]!)));
  const judged = (outcome === true ? doResultsDiffer : !areAllEndorsers) ? null : outcome;
  const plugin = policies.find((one) => one.plugin !== undefined)?.plugin;
  // A plugin may refuse a transaction for any reason, so the code says nothing about the policy.
  const satisfied = (plugin === undefined ? decided : null) ?? judged;
  const evaluated =
    lacksWrites || plugin !== undefined || question.ownPolicies?.mayLackDefinition === true ? null : judged;

  const requirements = [
    ...new Map(policies.flatMap(({ requirement: one }) => (one ? [[JSON.stringify(one), one]] : []))).values(),
  ];
  // An endorser is called spare only if FTL knows all policies, and the peers agree that they were satisfied.
  const needed = evaluated === true && satisfied === true ? neededEndorsers(requirements, endorsers, config) : null;
  const partsFor = (requirement: (typeof requirements)[number]) =>
    needed ? partsWithSpares(requirement, { needed, all: endorsers }, config) : partsOf(requirement, endorsers, config);
  const counting = (some: readonly Applying[]): Endorser[] => {
    const principals = some.flatMap(({ requirement }) => (requirement?.rule ? principalsOf(requirement.rule) : []));
    return (needed ?? endorsers).filter((one) => principals.some((name) => matches(name, one, config) !== false));
  };
  const applied = policies.map((policy, n): BareAppliedPolicy => {
    const { requirement, ...head } = policy;
    const parts = requirement ? partsFor(requirement) : [];
    return Object.assign(head, {
      expression: requirement?.expression ?? null,
      satisfied: results[n] === false && !areAllEndorsers ? null : results[n]!,
      satisfiedBy: idsOf(counting([policy])),
      missing: parts[0]?.satisfied === false ? missingIn(parts) : [],
      ...(parts.length > 0 && { parts }),
    });
  });
  const expression = [...new Set(requirements.map((one) => one.expression))].join(' and ') || null;
  const parts = together(requirements.map(partsFor).filter((one) => one.length > 0));
  const isComplete = !lacksWrites && policies.every((policy, n) => !isDoubted(policy) && results[n] !== null);
  const isChangedInBlock = policies.some(({ changedBy }) => changedBy?.isCertain === true);
  const ofKnown = allOf(results.filter((_, n) => policies[n]!.requirement !== null));
  const text = policyReason({
    requirements,
    satisfied,
    outcome: ofKnown,
    isComplete,
    isChangedInBlock,
    endorsers,
    plugin,
  });
  return {
    expression,
    satisfied,
    satisfiedBy: idsOf(needed ?? (satisfied === true ? endorsers : counting(policies))),
    ...(text && { text }),
    ...(plugin !== undefined && { plugin }),
    ...(parts.length > 0 && { parts }),
    applied,
    evaluated,
  };
}

const idsOf = (endorsers: readonly Endorser[]): string[] => endorsers.map(({ id }) => id).toSorted();

/** The principals without an endorsement, except those in a group that is satisfied without them. */
function missingIn(parts: readonly PolicyPart[]): string[] {
  let metAt = Infinity;
  const missing = parts.filter(({ depth, satisfied }) => {
    metAt = depth > metAt ? metAt : satisfied ? depth : Infinity;
    return metAt === Infinity;
  });
  return [...new Set(missing.flatMap(({ principal }) => principal ?? []))];
}

/** Several policies form a group that requires all of them. */
function together(each: readonly PolicyPart[][]): PolicyPart[] {
  if (each.length < 2) {
    return each[0] ?? [];
  }
  const satisfied = each.every(([first]) => first?.satisfied === true);
  const parts = each.flat().map((part) => Object.assign({}, part, { depth: part.depth + 1 }));
  return [{ depth: 0, required: each.length, satisfied }, ...parts];
}
