import { definePageTexts } from '../../shared/i18n/pageTexts.ts';

/** The endorsement policy, and what the endorsers answered. */
export const policyTexts = definePageTexts('tracePolicy', {
  policyNotChecked: ['? endorsement policy not checked', '? 未检查背书策略'],
  policySatisfiedPlain: ['✔ endorsement policy satisfied', '✔ 满足背书策略'],
  policySatisfied: [
    '✔ endorsement policy satisfied ({signed} of {count} endorsements)',
    '✔ 满足背书策略（{signed}/{count} 个背书）',
    '✔ endorsement policy satisfied ({signed} of {count} endorsement)',
  ],
  policySoFar: ['… {count} endorsements so far', '… 目前 {count} 个背书', '… {count} endorsement so far'],
  policyNotSatisfied: ['✘ endorsement policy not satisfied', '✘ 不满足背书策略'],
  policyUnknown: ['The policy at that time is unknown.', '当时的策略未知。'],
  kind_chaincode: ['Chaincode', '链码'],
  kind_collection: ['Collection', '私有数据集合'],
  kind_implicit_collection: ['Implicit collection', '隐式私有数据集合'],
  kind_key: ['Own policy of the key', '键自身的策略'],
  setIn: ['Set in block {block}', '设置于区块 {block}'],
  changedBy: ['Earlier transaction of this block', '本区块中较早的交易'],
  partRequired: ['{count} of these:', '满足以下 {count} 项：', '{count} of these:'],
  partPrincipal: ['{organisation}, {role}', '{organisation}，{role}'],
  partSpare: ['not needed', '不需要'],
  partMissing: ['no endorsement', '没有背书'],
  partUsedUp: ['no further endorsement', '没有更多背书'],
  answers: ['What the endorsers answered', '背书节点的响应'],
  answerInBlock: ['signed, known only from the block', '已签名，仅从区块得知'],
  answerNone: ['no response recorded', '没有响应记录'],
  answerWithoutStatus: ['responded, status unknown', '已响应，状态未知'],
  answerNotInBlock: ['(not in the transaction)', '（不在交易中）'],
  noDifference: ['No difference between their results is recorded.', '没有记录显示其结果有差异。'],
  differences: ['What differs', '差异'],
  valueUnknown: ['value not recorded', '没有记录该值'],
});
