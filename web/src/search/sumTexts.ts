import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const sumTexts = definePageTexts('sums', {
  column: ['Add columns', '添加列'],
  groupBy: ['Group by', '分组依据'],
  sum: ['Sum of', '求和字段'],
  byFunction: ['Count by function and outcome', '按函数和结果计数'],
  showList: ['Back to the list', '返回列表'],
  title: ['Counts', '计数'],
  all: ['All matching transactions', '所有匹配的交易'],
  count: ['Transactions', '交易数'],
  none: ['none or unknown', '无或未知'],
  more: [
    '{count} smaller groups are not shown. The CSV file has them.',
    '另有 {count} 个较小的分组未显示，可在 CSV 文件中查看。',
    '{count} smaller group is not shown. The CSV file has it.',
  ],
  csv: ['Download groups (CSV)', '下载分组（CSV）'],
});
