import { definePageTexts } from '../i18n/pageTexts.ts';

export const transferTexts = definePageTexts('transfers', {
  follow: ['Follow the money', '追踪资金'],
  path: ['Path', '流转路径'],
  more: ['{count} more transfers', '另外 {count} 笔转账', '{count} more transfer'],
  statementIn: ['Statement in {chaincode} ({channel})', '{chaincode}（{channel}）对账单'],
  transfers: ['Transfers: {doubt}', '转账：{doubt}'],
  guessed: ['guessed mapping: {name}', '推测的映射：{name}'],
  guessedHint: [
    'FTL guessed the mapping {name} from the shape of the contents. Nobody has confirmed it.',
    'FTL 根据内容结构推测出映射 {name}，尚无人确认。',
  ],
  discrepancy: ['Discrepancy', '账目不符'],
});
