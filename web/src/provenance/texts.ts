import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const provenanceTexts = definePageTexts('provenance', {
  pageTitle: ['FTL: provenance of {id}', 'FTL：{id} 的溯源'],
  title: ['Provenance', '溯源'],
  toTrace: ['Open the trace', '打开交易轨迹'],
  help: [
    'An arrow leads from the transaction that wrote a key to a transaction that read it. Select a box with + to follow it. A read shows what a transaction could use, not what it did with it.',
    '箭头从写入某个键的交易指向读取它的交易。点击带 + 的方框可继续追踪。读取只说明交易可以使用该值，并不说明如何使用。',
  ],
  graph: [
    'Graph of {count} transactions. The tables below contain the same data.',
    '{count} 笔交易的关系图。下方的表格包含相同内容。',
    'Graph of {count} transaction. The tables below contain the same data.',
  ],
  full: [
    'The graph draws at most {nodes} transactions, and follows {followed} in each direction. To go further, choose “start here” in a table.',
    '图中最多绘制 {nodes} 笔交易，每个方向最多追踪 {followed} 笔。如需继续，请在表格中选择“从此开始”。',
  ],
  unknownWriters: [
    '⚠ {count} reads have no arrow, because their writers are unknown or hidden. The table below lists them.',
    '⚠ 有 {count} 次读取的写入者未知或已隐藏，图中没有对应的箭头。详见下表。',
    '⚠ 1 read has no arrow, because its writer is unknown or hidden. The table below lists it.',
  ],
  step_sources: ['← One step back', '← 向来源追踪一步'],
  step_readers: ['One step forward →', '向去向追踪一步 →'],
  block: ['block {block}', '区块 {block}'],
  unknown: ['unknown', '未知'],
  invalid: ['✘ invalid', '✘ 无效'],
  validityUnknown: ['? validity', '? 有效性未知'],
  sources: ['Where it came from', '来源'],
  readers: ['Where it went', '去向'],
  from_sources: ['Transaction', '交易'],
  from_readers: ['Transaction', '交易'],
  key_sources: ['read the key', '读取的键'],
  key_readers: ['wrote the key', '写入的键'],
  value: ['with the value', '值'],
  other_sources: ['which was written by', '写入该值的交易'],
  other_readers: ['which was read by', '读取该值的交易'],
  follow: ['Follow', '追踪'],
  close: ['Close', '收起'],
  startHere: ['start here', '从此开始'],
  none_sources: ['No read of a key is recorded, so the trail begins here.', '没有读取键的记录，来源到此为止。'],
  none_readers: ['It wrote no value that other transactions could read.', '它没有留下可供其他交易读取的值。'],
  didNotExist: ['nobody: the key did not exist', '无：当时该键不存在'],
  writerUnknown: [
    'a transaction in block {block} that FTL has not collected, or that you may not see',
    '区块 {block} 中的一笔交易，FTL 未收集或您无权查看',
  ],
  noReader: [
    'no known transaction. Queries leave no trace in the ledger.',
    '没有已知的交易。查询不会在账本中留下记录。',
  ],
  moreReaders: [
    'There may be more readers. The history of the key lists the readers that also wrote it, or that failed.',
    '可能还有更多读取者。该键的历史列出了其中写入它或失败的交易。',
  ],
  possibleReader: [
    'There may be more readers, such as {id}. Its block has all the keys that it read.',
    '可能还有其他读取者，例如 {id}。其区块中有它读取的全部键。',
  ],
  limit_unlisted_reads: [
    'Later transactions read more keys than their records list, so readers may be missing.',
    '之后的交易读取的键多于记录所列，因此可能缺少部分读取者。',
  ],
  limit_truncated: ['It used more keys than its record lists.', '它使用的键多于记录所列。'],
  limit_ranges: [
    'It also read ranges of keys. Records do not list what they returned.',
    '它还进行了范围查询，记录中不含查询结果。',
  ],
  limit_not_applied: [
    'It is not known to be valid, so no transaction is known to have read its writes.',
    '无法确认它有效，因此没有已知的交易读取过它的写入。',
  ],
  limit_hidden: [
    'Transactions that other organisations started are hidden from you.',
    '其他组织发起的交易已对您隐藏。',
  ],
});
