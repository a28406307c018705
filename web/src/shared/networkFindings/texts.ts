import { definePageTexts } from '../i18n/pageTexts.ts';

export const networkFindingTexts = definePageTexts('networkFindings', {
  title: ['Findings', '发现的问题'],
  meaning: ['What this means', '说明'],
  more: ['{count} more', '另有 {count} 项'],
  transactions: ['Its transactions', '相关交易'],
});
