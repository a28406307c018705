import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const reportsTexts = definePageTexts('reports', {
  month: ['Last month', '上月'],
  quarter: ['Last quarter', '上季度'],
  otherMonth: ['Other month', '其他月份'],
  channel: ['Channel', '通道'],
  all: ['all channels', '所有通道'],
  target: ['Target in %', '目标（%）'],
  appendix: ['Appendix', '附录'],
  quotes: ['Quote contents, notes and questions', '引用交易内容、备注和问题'],
  html: ['Save as HTML', '保存为 HTML'],
  csv: ['All transactions as CSV', '全部交易（CSV）'],
});
