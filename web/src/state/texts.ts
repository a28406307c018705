import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const stateTexts = definePageTexts('ledgerState', {
  title: ['FTL: state', 'FTL：世界状态'],
  state: ['State', '世界状态'],
  chaincode: ['Chaincode', '链码'],
  system: ['System chaincodes', '系统链码'],
  moment: ['Block or time', '区块或时间'],
  momentHint: ['latest', '最新'],
  badMoment: [
    'Enter a block number, or a time such as 2026-11-21 14:00.',
    '请输入区块号，或形如 2026-11-21 14:00 的时间。',
  ],
  filter: ['Filter', '筛选'],
  filterHint: ['Conditions on columns, such as Owner:Zoe Value>100', '按列筛选，如 Owner:Zoe Value>100'],
  groupBy: ['Group by', '分组依据'],
  sum: ['Sum', '求和'],
  none: ['none', '无'],
  csv: ['Export CSV', '导出 CSV'],
  count: ['{count} keys after block {block}', '区块 {block} 之后有 {count} 个键', '{count} key after block {block}'],
  keys: ['Keys', '键数'],
  sumOf: ['Sum of {column}', '{column} 的总和'],
  lastChange: ['Last change', '最近变更'],
  block: ['block {block}', '区块 {block}'],
  unknownColumn: [
    'No single column is named {name}. The columns are: {columns}',
    '没有唯一名为 {name} 的列。现有的列：{columns}',
  ],
  previous: ['Previous', '上一页'],
  next: ['Next', '下一页'],
  noValues: ['This table needs the contents of transactions', '此表需要交易内容'],
  toKeys: ['List the keys without their values', '仅列出键，不显示值'],
});
