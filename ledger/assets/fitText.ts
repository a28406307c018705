import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { formatDecimal } from '../tables/decimal.ts';
import type { MappingFit, RejectedMapping } from './answers.ts';

const TEXTS = defineTexts('mappingFit', {
  fit: [
    'It explains {explained} of the {transactions} transactions that wrote keys.',
    '在 {transactions} 笔写入键的交易中，该映射能解释 {explained} 笔。',
  ],
  fitWithAnnounced: [
    'It explains {explained} of the {transactions} transactions that announced a transfer or wrote public keys.',
    '在 {transactions} 笔声明了转账或写入了公开键的交易中，该映射能解释 {explained} 笔。',
  ],
  rule: ['The rule “{rule}” decided this.', '这是由规则“{rule}”判定的。'],
  owners: [
    'FTL does not use the mapping {name}, because the keys may not each stand for one item with one owner.',
    'FTL 未使用映射 {name}，因为这些键未必各自对应一件只有一个所有者的资产。',
  ],
  accounts: [
    'FTL does not use the mapping {name}, because amounts pass between its items, so they may be accounts.',
    'FTL 未使用映射 {name}，因为金额在其资产之间流转，它们可能其实是账户。',
  ],
  amounts: [
    'FTL does not use the mapping {name}, because the amounts would often not add up, or would count twice.',
    'FTL 未使用映射 {name}，因为按该映射，金额经常无法对平，或会被重复计算。',
  ],
  writes: [
    'FTL does not use the mapping {name}, because it explains only {explained} of the {transactions} transactions that wrote keys.',
    'FTL 未使用映射 {name}，因为在 {transactions} 笔写入键的交易中，它只能解释 {explained} 笔。',
  ],
});

const countsOf = ({ explained, transactions }: MappingFit) => ({
  explained: formatDecimal(String(explained)),
  transactions: formatDecimal(String(transactions)),
});

/** Says how much a guessed mapping explains, in a sentence that follows the mapping's name. */
export const fitText = (fit: MappingFit): Text =>
  TEXTS[fit.announced === undefined ? 'fit' : 'fitWithAnnounced'](countsOf(fit));

export const ruleText = (rule: RejectedMapping['rule']): Text => TEXTS.rule({ rule });

export function rejectionText(rejected: RejectedMapping): Text {
  const { name, reason, rule } = rejected;
  const why = reason === 'writes' ? TEXTS.writes({ name, ...countsOf(rejected) }) : TEXTS[reason]({ name });
  return paragraph(why, ruleText(rule));
}
