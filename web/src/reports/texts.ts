import { defineTexts } from '../shared/i18n/defineTexts.ts';

export const reportsTexts = defineTexts('reports', {
  en: {
    month: 'Last month',
    quarter: 'Last quarter',
    otherMonth: 'Month',
    channel: 'Channel',
    all: 'All',
    target: 'Target in %',
    appendix: 'Appendix',
    html: 'Save as HTML',
    csv: 'All transactions as CSV',
  },
  zh: {
    month: '上月',
    quarter: '上季度',
    otherMonth: '月份',
    channel: '通道',
    all: '全部',
    target: '目标（%）',
    appendix: '附录',
    html: '保存为 HTML',
    csv: '全部交易（CSV）',
  },
});
