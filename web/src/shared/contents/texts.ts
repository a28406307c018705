import { definePageTexts } from '../i18n/pageTexts.ts';

export const contentsTexts = definePageTexts('contents', {
  bytes: ['{size} bytes', '{size} 字节', '{size} byte'],
  hex: ['hex, {bytes}', '十六进制，{bytes}'],
  numbered: ['read as protobuf, by field numbers', '按字段编号解读为 protobuf'],
  numberedHint: [
    'Read as protobuf: f1, f2 and so on are its field numbers. A missing field may be 0 or empty. With a .proto file, the operator can give the fields their names.',
    '已解读为 protobuf：f1、f2 等是其字段编号。缺失的字段可能为 0 或空。运维人员可以通过 .proto 文件为字段命名。',
  ],
  message: ['read as protobuf {type}', '解读为 protobuf {type}'],
  showBytes: ['Show bytes', '显示字节'],
  hideBytes: ['Hide bytes', '隐藏字节'],
  entries: ['{count} entries', '{count} 项', '{count} entry'],
  absentOrZero: ['none or 0', '无或 0'],
  cut: ['truncated, {bytes} in total', '已截断，共 {bytes}'],
  cutHint: [
    'FTL stores only the beginning of large values. The ledger has the whole value.',
    '对于较大的值，FTL 只保存开头部分。完整的值在账本中。',
  ],
  masked: ['masked', '已脱敏'],
  maskedValue: ['masked, {bytes}', '已脱敏，{bytes}'],
  maskedHint: [
    'A mask in the configuration keeps this out of FTL. The ledger has it.',
    '配置中的脱敏规则使 FTL 不保存此内容。账本中仍有该内容。',
  ],
  empty: ['empty', '空'],
  showAll: ['Show all', '显示全部'],
  showLess: ['Show less', '收起'],

  field: ['Field', '字段'],
  before: ['Before', '之前'],
  after: ['After', '之后'],
  absent: ['none', '无'],
  unknown: ['unknown', '未知'],
  deleted: ['deleted', '已删除'],
  unchanged: ['same value as before', '与之前的值相同'],
  sameFields: ['same fields, written differently', '字段相同，仅写法不同'],
  maybeMore: ['the value is cut, so further fields may have changed', '该值已截断，其他字段可能也有变化'],
  sameUnmasked: ['no change outside the masked fields', '脱敏字段之外没有变化'],
  moreChanges: ['and {count} more fields', '及另外 {count} 个字段', 'and {count} more field'],
  showFields: ['Show {count} more fields', '显示另外 {count} 个字段', 'Show {count} more field'],

  no_right: [
    'You do not have the right to see contents, such as arguments and written values. An administrator can grant it on the Accounts page.',
    '您没有查看交易内容（如参数和写入的值）的权限。管理员可以在“账户”页面授予该权限。',
  ],
  hidden: [
    'Another organisation started this transaction, so its contents are hidden.',
    '此交易由其他组织发起，因此其内容已隐藏。',
  ],
  not_stored: [
    'Arguments and values are not stored: contents are off for this chaincode, not read yet, or past their retention. To collect them, including from earlier blocks, start FTL with <flag/>.',
    '未保存参数和值：该链码未启用内容收集、尚未读取，或已超过保留期。如需收集（包括之前的区块），请使用 <flag/> 启动 FTL。',
  ],
});
