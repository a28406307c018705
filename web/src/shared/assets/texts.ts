import { definePageTexts } from '../i18n/pageTexts.ts';

export const transferTexts = definePageTexts('transfers', {
  follow: ['Follow the money', '追踪资金'],
  path: ['Path', '流转路径'],
  more: ['{count} more transfers', '另外 {count} 笔转账', '{count} more transfer'],
  statementIn: ['Statement in {chaincode} ({channel})', '{chaincode}（{channel}）对账单'],
  transfers: ['Transfers: {doubt}', '转账：{doubt}'],
  discrepancy: ['Discrepancy', '账目不符'],
});
