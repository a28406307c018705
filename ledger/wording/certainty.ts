import { joined, SEMICOLON } from '#trace/texts/phrases.ts';
import { render } from '#trace/texts/render.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Bilingual, Text } from '#trace/texts/text.ts';
import type { AssetOverview, Coverage } from '../assets/answers.ts';
import type { OmissionKind } from '../tables/omission.ts';
import { omissionText } from '../tables/omissionText.ts';

/** The reasons are brief, because the omissions give the counts and the remedies. */
const TEXTS = defineTexts('certainty', {
  cannotTell: ['Cannot tell, because {reasons}.', '无法判断，因为{reasons}。'],
  indexing: ['FTL is still reading the ledger', '账本仍在读取中'],
  blocks: ['some blocks are missing or were refused', '部分区块缺失或已被拒收'],
  retention: ['retention has deleted blocks', '部分区块已因超过保留期而删除'],
  contents: ['the contents of some transactions are missing', '部分交易的内容缺失'],
  unvalidated: ['some validation codes are unknown', '部分验证码未知'],
  hidden: ['your account does not see all transactions', '您的账户无法查看全部交易'],
  masked: ['a mask hides some values', '脱敏规则隐藏了部分值'],
  tooLarge: ['some transactions were too large to be stored in full', '部分交易过大，未能完整保存'],
  tooComplex: ['some values are too complex', '部分值过于复杂'],
  unreadable: ['some fields cannot be read', '部分字段无法读取'],
  mapping: ['the mapping does not explain all transactions', '映射无法解释全部交易'],
  earlierValue: ['some earlier values are unknown', '部分先前的值未知'],
  unattributed: ['the ledger does not always say who paid whom', '账本未能说明部分交易中谁付给了谁'],
  undated: ['some transactions may belong to another period', '部分交易可能属于其他时段'],
  unknownPayer: [
    'some payers are not client IDs, or their signers are anonymous',
    '部分付款方不是客户端 ID，或其签名者是匿名的',
  ],
  notComparable: ['the mapping does not read both transfers and holdings', '映射未同时读取转账和持有情况'],
  derivedTransfers: [
    'the mapping reads only who holds what, which does not show a transfer to oneself',
    '映射只读取持有情况，从中看不出转给自己的转账',
  ],
  binary: ['some values are binary', '部分值是二进制数据'],
  numbered: ['protobuf leaves out fields that are 0 or empty', 'protobuf 会省略值为 0 或空的字段'],
  uncompared: ['some values cannot be compared with the filter', '部分值无法与筛选条件比较'],
  privateBalances: ['the real balances are not public', '真实余额未公开'],
  limit: ['the answer stopped at a limit', '结果已达到上限'],
  other: ['the answer may be incomplete', '结果可能不完整'],
  afterEnd: ['the collected ledger ends before this period', '已收集的账本在此时段之前就已结束'],
  ended: ['The collected ledger ends before this period.', '已收集的账本在此时段之前就已结束。'],
});

const REASONS: Readonly<Partial<Record<OmissionKind, () => Text>>> = {
  indexing: TEXTS.indexing,
  blocks: TEXTS.blocks,
  retention: TEXTS.retention,
  contents: TEXTS.contents,
  unvalidated: TEXTS.unvalidated,
  hidden: TEXTS.hidden,
  masked: TEXTS.masked,
  cut: TEXTS.tooLarge,
  too_many_keys: TEXTS.tooLarge,
  too_complex: TEXTS.tooComplex,
  unreadable: TEXTS.unreadable,
  unmatched: TEXTS.mapping,
  unmapped: TEXTS.mapping,
  unexplained: TEXTS.mapping,
  binary: TEXTS.binary,
  numbered: TEXTS.numbered,
  uncompared: TEXTS.uncompared,
  earlier_value: TEXTS.earlierValue,
  earlier_record: TEXTS.earlierValue,
  unchecked: TEXTS.earlierValue,
  unattributed: TEXTS.unattributed,
  undated: TEXTS.undated,
  unknown_payer: TEXTS.unknownPayer,
  not_comparable: TEXTS.notComparable,
  derived_transfers: TEXTS.derivedTransfers,
  private_balances: TEXTS.privateBalances,
  limit: TEXTS.limit,
};

/** These leave the listed figures exact. Either a list may lack items, or the balances are labelled as computed. */
const LEAVE_FIGURES: ReadonlySet<OmissionKind> = new Set([
  'limit',
  'unknown_payer',
  'not_comparable',
  'derived_transfers',
  'unchecked',
  'private_balances',
]);

/** What decides how far an answer can be trusted. */
export type Basis = Pick<Coverage, 'omissions'> & Partial<Pick<Coverage, 'firstBlock' | 'lastBlock' | 'dating'>>;

/** Whether a period begins after the last collected block. Nothing shows that the ledger did not grow since. */
const isAfterLedger = ({ firstBlock = 0, lastBlock = 0, dating }: Basis): boolean =>
  dating?.lastBlockAt !== undefined && firstBlock > lastBlock;

/** Why an answer may be incomplete, in full sentences. A sound answer has none. */
export const caveatsOf = (answer: Basis): Bilingual[] => [
  ...(isAfterLedger(answer) ? [render(TEXTS.ended())] : []),
  ...answer.omissions.map(omissionText),
];

/** Whether the amounts and counts of an answer may be shown as facts. Pass the result to `figureText`. */
export const hasCertainFigures = (answer: Basis): boolean =>
  !isAfterLedger(answer) && answer.omissions.every(({ kind }) => LEAVE_FIGURES.has(kind));

/** What an empty answer says instead of "none". Null if the emptiness is proven. */
export function cannotTell(answer: Basis): Text | null {
  const reasons = new Set(answer.omissions.map(({ kind }) => REASONS[kind] ?? TEXTS.other));
  const all = [...(isAfterLedger(answer) ? [TEXTS.afterEnd] : []), ...reasons].map((reason) => reason());
  return all.length === 0 ? null : TEXTS.cannotTell({ reasons: joined(all, SEMICOLON) });
}

/** The basis of the claim that an overview's transfers match the written balances. */
export function reconciliationBasis(overview: AssetOverview): Basis {
  const { reconciliation, omissions } = overview;
  if (reconciliation === null) {
    return { omissions: [{ kind: 'not_comparable' }] };
  }
  const count = reconciliation.unchecked;
  return count === 0 ? overview : { ...overview, omissions: [...omissions, { kind: 'unchecked', count }] };
}
