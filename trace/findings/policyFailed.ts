import { defineTexts } from '../texts/templates.ts';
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
  changed: [
    'It was endorsed under the policy {before}, which block {block} replaced before the commit.',
    '该交易背书时的策略为 {before}，该策略在提交前已被区块 {block} 替换。',
  ],
});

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
      ...(expression === null ? [] : [TEXTS.policy({ expression })]),
      ...(policyChange ? [TEXTS.changed({ ...policyChange })] : []),
      ...peerReported(reason),
    ],
    errors: [reason?.text],
    records: distinct(validationRecords),
  };
};
