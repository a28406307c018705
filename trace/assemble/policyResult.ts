import type { Identity } from '../record/identity.ts';
import type { Network } from '../topology/network.ts';
import { thresholdOf } from '../topology/principals.ts';
import type { ChaincodeDefinition, ChannelConfig, PolicyRule } from '../record/recordedNetwork.ts';
import type { BareTrace, PolicyPart } from '../trace.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import { matches, partsOf, partsOfEach } from './policyParts.ts';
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

/** Codes that imply a satisfied endorsement policy, because peers check the policy before read conflicts. */
const AFTER_POLICY = new Set(['VALID', 'MVCC_READ_CONFLICT', 'PHANTOM_READ_CONFLICT']);

export interface PolicyQuestion {
  readonly network: Network;
  readonly channel: string;
  readonly chaincode: string | null;
  readonly type: string | null;
  /** Block number; null while not in a block. */
  readonly block: number | null;
  /** Time of the endorsement (ISO 8601), which selects the policy if there is no block. Null if a newer policy may not have been collected. */
  readonly at?: string | null;
  /** Block of the chaincode definition that the endorsers used, if known. */
  readonly definedIn?: number | null;
  readonly code: string | null;
  readonly endorsers: readonly Identity[];
  /** Whether the list is complete. If not, further endorsements may satisfy the policy. */
  readonly areAllEndorsers?: boolean;
  /** True if its block was collected only from an orderer. If the transaction is in no block, this refers to a block of the same time. */
  readonly isUnvalidated?: boolean;
  /** Queries have no endorsement policy. */
  readonly isQuery?: boolean;
  /** Endorsements with different results do not count together. */
  readonly doResultsDiffer?: boolean;
}

/** Whether the endorsement policy was satisfied, according to the peers or, if unknown, by evaluating it. */
export function judgePolicy(question: PolicyQuestion): PolicyResult {
  const { type, endorsers, areAllEndorsers = true } = question;
  if (type !== null && type !== 'ENDORSER_TRANSACTION') {
    return {
      expression: null,
      satisfied: null,
      satisfiedBy: [],
      ...because(TEXTS.noChaincode()),
    };
  }
  if (question.isQuery === true) {
    const reason = TEXTS.query();
    return { expression: null, satisfied: null, satisfiedBy: [], ...because(reason) };
  }
  const { definition, config } = policyInForce(question);
  const decided = decisionOf(question);
  if (!definition) {
    const reason = decided === null ? null : decided ? TEXTS.satisfied() : TEXTS.notSatisfied();
    return { expression: null, satisfied: decided, satisfiedBy: [], ...because(reason) };
  }
  const outcome = evaluatePolicy(definition, config, endorsers);
  const refersTo = definition.rule ? undefined : definition.reference;
  // The channel policy's expression is more useful than its path.
  const expression =
    refersTo === APPLICATION_ENDORSEMENT && config?.endorsement ? config.endorsement.expression : definition.expression;
  const isOpen = outcome?.satisfied === true ? question.doResultsDiffer === true : !areAllEndorsers;
  const judged = isOpen ? null : outcome?.satisfied;
  const plugin = definition.validation_plugin;
  // A plugin may refuse a transaction for any reason, so the code says nothing about the policy.
  const satisfied = (plugin === undefined ? decided : null) ?? judged ?? null;
  const satisfiedBy = [...(outcome?.by ?? [])].toSorted();
  return {
    expression,
    satisfied,
    satisfiedBy,
    ...because(policyReason(expression, satisfied, outcome, endorsers, plugin)),
    ...(plugin !== undefined && { plugin }),
    ...(outcome !== null && { parts: [...outcome.parts()] }),
  };
}

const because = (reason: Text | null): Pick<PolicyResult, 'text'> => (reason === null ? {} : { text: reason });

/** Whether the policy was satisfied according to the validation code. */
function decisionOf({ type, chaincode, code }: PolicyQuestion): boolean | null {
  // Decide nothing if only the code is known, because it may be a configuration transaction, which has no endorsement policy.
  if (code === null || (type === null && chaincode === null)) {
    return null;
  }
  if (code === 'ENDORSEMENT_POLICY_FAILURE') {
    return false;
  }
  return AFTER_POLICY.has(code) ? true : null;
}

function policyInForce(question: PolicyQuestion): {
  readonly definition: ChaincodeDefinition | null;
  readonly config: ChannelConfig | null;
} {
  const { network, channel, chaincode, block, at, definedIn, areAllEndorsers } = question;
  // Give no policy without a peer's copy of the block: a newer definition may be missing too, or its validity may be unknown.
  if ((block !== null && areAllEndorsers === false) || question.isUnvalidated === true) {
    return { definition: null, config: null };
  }
  const number = block ?? (typeof at === 'string' ? network.nextBlock(channel, at) : null);
  if (number === null || chaincode === null) {
    return { definition: null, config: null };
  }
  const latest = unlessSuperseded(
    network.definition(channel, chaincode, number),
    network.definitions(channel).find((one) => one.value.name === chaincode && one.block >= number)?.value,
  );
  const config = unlessSuperseded(
    network.config(channel, number),
    network.configs(channel).find((one) => one.block > number)?.value,
  );
  if (typeof definedIn !== 'number') {
    return { definition: latest, config };
  }
  // Peers validate with the definition at the commit. It may be newer than the definition that the endorsers read, but not older.
  const read = network.definedBy(channel, chaincode, definedIn);
  return { definition: latest !== read && replacedIn(question) !== null ? latest : read, config };
}

/** If the next known version skips a sequence number, a block that was not read may already have replaced this version. */
function unlessSuperseded<T extends { readonly sequence: number }>(known: T | null, next: T | undefined): T | null {
  return known !== null && next !== undefined && next.sequence > known.sequence + 1 ? null : known;
}

/** The last block that changed the chaincode's definition between the endorsement and the commit; null if none is known. */
function replacedIn({ network, channel, chaincode, block, definedIn }: PolicyQuestion): number | null {
  if (block === null || typeof definedIn !== 'number') {
    return null;
  }
  const change = network
    .definitions(channel)
    .findLast((one) => one.value.name === chaincode && one.block > definedIn && one.block < block);
  return change?.block ?? null;
}

/** The policy under which a transaction was endorsed, and the block that replaced it before the commit. */
export interface PolicyChange {
  readonly before: string;
  readonly block: number;
}

export function policyChangeOf(question: PolicyQuestion): PolicyChange | null {
  const { network, channel, chaincode, definedIn } = question;
  const block = replacedIn(question);
  if (block === null || chaincode === null || typeof definedIn !== 'number') {
    return null;
  }
  const before = network.definedBy(channel, chaincode, definedIn)?.expression;
  const isSame = before === network.definedBy(channel, chaincode, block)?.expression;
  return before === undefined || isSame ? null : { before, block };
}

interface Outcome {
  readonly satisfied: boolean;
  /** Endorsers that count towards the policy. */
  readonly by: ReadonlySet<string>;
  /** For an implicit meta policy, the required and the total number of organisations. */
  readonly needed?: { readonly count: number; readonly of: number };
  readonly parts: () => readonly PolicyPart[];
}

/** Null if the definition refers to a policy that is unknown. */
export const evaluatePolicy = (
  { rule, reference }: ChaincodeDefinition,
  config: ChannelConfig | null,
  endorsers: readonly Identity[],
): Outcome | null => (rule ? evaluateRule(rule, endorsers) : evaluateReference(config, reference, endorsers));

/**
 * Evaluates a signature policy. As in Fabric, each endorsement counts once, and rules are evaluated in order.
 */
export function evaluateRule(rule: PolicyRule, endorsers: readonly Identity[]): Outcome {
  const used = new Set<string>();
  const parts = () => partsOf(rule, endorsers);
  if (satisfies(rule, endorsers, used)) {
    return { satisfied: true, by: used, parts };
  }
  return { satisfied: false, by: new Set(endorsers.filter((one) => counts(rule, one)).map(({ id }) => id)), parts };
}

/** If the rule is satisfied, adds the endorsers to `used`. */
function satisfies(rule: PolicyRule, endorsers: readonly Identity[], used: Set<string>): boolean {
  if ('principal' in rule) {
    const endorser = endorsers.find((one) => !used.has(one.id) && matches(rule.principal, one));
    if (endorser) {
      used.add(endorser.id);
    }
    return endorser !== undefined;
  }
  let met = 0;
  const trial = new Set(used);
  for (const part of rule.rules) {
    const attempt = new Set(trial);
    if (met < rule.n && satisfies(part, endorsers, attempt)) {
      met++;
      for (const id of attempt) {
        trial.add(id);
      }
    }
  }
  if (met < rule.n) {
    return false;
  }
  for (const id of trial) {
    used.add(id);
  }
  return true;
}

const counts = (rule: PolicyRule, endorser: Identity): boolean =>
  'principal' in rule ? matches(rule.principal, endorser) : rule.rules.some((part) => counts(part, endorser));

const APPLICATION_ENDORSEMENT = '/Channel/Application/Endorsement';

function evaluateReference(
  config: ChannelConfig | null,
  reference: string | undefined,
  endorsers: readonly Identity[],
): Outcome | null {
  const policy = config?.endorsement;
  if (!config || !policy || (reference !== undefined && reference !== APPLICATION_ENDORSEMENT)) {
    return null;
  }
  if (policy.rule) {
    return evaluateRule(policy.rule, endorsers);
  }
  if (policy.implicit === undefined) {
    return null;
  }
  const organisations = config.organizations.filter(({ role }) => role === 'application');
  const by = new Set<string>();
  let met = 0;
  const rules = organisations.map(({ msp, endorsement }) => endorsement ?? { principal: `${msp}.peer` });
  for (const rule of rules) {
    const outcome = evaluateRule(rule, endorsers);
    if (!outcome.satisfied) {
      continue;
    }
    met++;
    for (const id of outcome.by) {
      by.add(id);
    }
  }
  const of = organisations.length;
  const count = thresholdOf(policy.implicit, of);
  // Each organisation's own policy is evaluated with all endorsements.
  const parts = () => partsOfEach(count, rules, endorsers);
  return { satisfied: met >= count, by, needed: { count, of }, parts };
}
