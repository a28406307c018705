import { definePageTexts } from '../../shared/i18n/pageTexts.ts';

export const formerTexts = definePageTexts('formerAddress', {
  inexact: ['The link that you followed has no exact equivalent here', '您打开的链接在此没有完全对应的问题'],
  dropped: ['These parts are not applied: {parts}', '以下部分未被应用：{parts}'],
  records: [
    'Records that the link selects: {expected}. Selected here: {count}.',
    '链接选中的记录：{expected} 条。此处选中：{count} 条。',
  ],
  writes: [
    'Writes that the link selects: {expected}. Selected here: {count}.',
    '链接选中的写入：{expected} 次。此处选中：{count} 次。',
  ],
  transactions: [
    'Transactions that the link selects: {expected}. Selected here: {count}.',
    '链接选中的交易：{expected} 笔。此处选中：{count} 笔。',
  ],
  clock: [
    'The link groups by the times of blocks. Here, days and months go by the clients’ timestamps.',
    '链接按区块的时间分组。此处的日期和月份依据客户端时间戳。',
  ],
  omission: ['About the link’s own answer: {reason}', '关于该链接自身的答案：{reason}'],
  csv: ['Download the link’s exact answer (CSV)', '下载该链接的确切答案（CSV）'],
  several: ['This link covers several tables. Choose one:', '此链接涉及多张表，请选择一张：'],
  none: ['No table has what this link asks for.', '没有表包含此链接所查询的内容。'],
  count_records: ['{count} records', '{count} 条记录', '{count} record'],
  count_writes: ['{count} writes', '{count} 次写入', '{count} write'],
  count_transactions: ['{count} transactions', '{count} 笔交易', '{count} transaction'],
});
