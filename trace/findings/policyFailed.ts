import { whyApplied } from '../policies/whyApplied.ts';
import { templateRules } from '../texts/templateRules.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text, TextValue } from '../texts/text.ts';
import type { BareAppliedPolicy } from '../trace.ts';
import { firstReason, peerReported } from './readConflict.ts';
import type { FindingRule } from './rule.ts';
import { distinct, listOf } from './wording.ts';

const TEXTS = defineTexts('policyFailed', {
  endorsersUnknown: ['Its endorsers are unknown.', '其背书节点未知。'],
  notSatisfied: [
    'The endorsement policy was not satisfied in block {block}.',
    '该交易在区块 {block} 中未满足背书策略。',
  ],
  refused: [
    'It was refused in block {block}. Its chaincode has the validation plugin {plugin}.',
    '该交易在区块 {block} 中被拒绝。其链码使用验证插件 {plugin}。',
  ],
  endorsers: ['Endorsed by {peers}.', '背书节点：{peers}。'],
  policy: ['Policy: {expression}.', '策略：{expression}。'],
  needs: ['It requires {expression}.', '该策略要求 {expression}。'],
  more: [
    '{count} further policies were not satisfied.',
    '另有 {count} 个策略未被满足。',
    '{count} further policy was not satisfied.',
  ],
  changed: [
    'It was endorsed under the policy {before}, which block {block} replaced before the commit.',
    '该交易背书时的策略为 {before}，该策略在提交前已被区块 {block} 替换。',
  ],
});

/** These texts name another transaction, which a limited account may not see. */
const SETTERS = defineTexts('policyFailed', {
  setBy: ['Transaction {txId} set it in block {block}.', '该策略由交易 {txId} 在区块 {block} 中设置。'],
  changedBy: ['That transaction is {txId}.', '该交易为 {txId}。'],
});
const setterIn = templateRules(SETTERS, { setBy: ({ txId }) => txId, changedBy: ({ txId }) => txId });

const MAX_NAMED = 3;

/** Names the policies that failed or, if none is known to have failed, those that FTL is not sure of. */
function policiesAtFault(expression: string | null, applied: readonly BareAppliedPolicy[] = []): Text[] {
  const failed = applied.filter(({ satisfied, isAssumed, gap }) => satisfied === false && !isAssumed && !gap);
  const doubtful = applied.filter(({ satisfied, gap }) => satisfied === null || gap !== undefined).slice(0, 1);
  if (failed.length === 0 || (applied.length === 1 && applied[0]!.kind === 'chaincode')) {
    const known = expression === null ? [] : [TEXTS.policy({ expression })];
    return [...known, ...doubtful.filter(({ kind }) => kind === 'key').map(whyApplied)];
  }
  const count = failed.length - MAX_NAMED;
  return [...failed.slice(0, MAX_NAMED).flatMap(failureOf), ...(count > 0 ? [TEXTS.more({ count })] : [])];
}

function failureOf(policy: BareAppliedPolicy): Text[] {
  const { kind, expression, setBy, changedBy } = policy;
  if (changedBy?.isCertain === true) {
    return [whyApplied(policy), SETTERS.changedBy({ txId: changedBy.txId ?? '' })];
  }
  const setter = kind === 'key' && setBy?.txId ? [SETTERS.setBy({ txId: setBy.txId, block: `${setBy.block}` })] : [];
  return [whyApplied(policy), TEXTS.needs({ expression: expression ?? '' }), ...setter];
}

/** A value of the finding's text, without a sentence that names one of these transactions. */
export function withoutSetter(value: TextValue, txIds: readonly string[]): TextValue {
  const setter = setterIn(value);
  return txIds.some((id) => id === setter) ? '' : value;
}

export const policyFailed: FindingRule = ({
  code,
  block,
  endorsers,
  policy,
  policyChange,
  reasons,
  validationRecords,
}) => {
  if (code !== 'ENDORSEMENT_POLICY_FAILURE') {
    return null;
  }
  const reason = firstReason(reasons);
  // Do not call the endorsers unknown if the peer's reason names them, as it may even without a collected block.
  const isSaid = reason?.text.includes('(endorsed by ') === true;
  const unknown = isSaid ? [] : [TEXTS.endorsersUnknown()];
  const { expression, plugin } = policy;
  const where = { block: `${block?.number}` };
  return {
    severity: 'error',
    message: [
      plugin === undefined ? TEXTS.notSatisfied(where) : TEXTS.refused({ ...where, plugin }),
      ...(endorsers.length === 0 ? unknown : [TEXTS.endorsers({ peers: listOf(endorsers) })]),
      ...policiesAtFault(expression, policy.applied),
      ...(policyChange ? [TEXTS.changed({ ...policyChange })] : []),
      ...peerReported(reason),
    ],
    errors: [reason?.text],
    records: distinct(validationRecords),
  };
};
