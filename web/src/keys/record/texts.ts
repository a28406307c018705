import { definePageTexts } from '../../shared/i18n/pageTexts.ts';

export const recordTexts = definePageTexts('record', {
  empty: ['empty', '空'],
  more: ['Show {number} more', '再显示 {number} 项'],
  cut: ['truncated: more fields may follow, {size} bytes in total', '已截断：其后可能还有字段，共 {size} 字节'],
  cutList: ['truncated: the list may go on', '已截断：列表可能还有更多元素'],
  showStored: ['Show as stored', '显示原始值'],
  showFields: ['Show as fields', '按字段显示'],
  beforeDeletion: ['Its value before the deletion:', '删除前的值：'],

  related: ['Related records', '相关记录'],
  searching: ['Searching…', '正在搜索…'],
  searchAll: ['Search all records', '搜索全部记录'],
  file: ['Every step with <value/>', '包含 <value/> 的所有步骤'],
  none: [
    'FTL found no record that names this one by its key or ID, or that this one names. Records may be connected in other ways.',
    'FTL 未找到以键或 ID 提及此记录、或被此记录提及的记录。记录之间仍可能以其他方式关联。',
  ],
  noneFound: ['FTL found no related record where it could look.', '在能够搜索的范围内，FTL 未找到相关记录。'],
  byChance: [
    '{count} more groups, in which a number or a common word may be equal by chance',
    '另有 {count} 组记录，其中的数字或常用词可能只是碰巧相同',
    '{count} more group, in which a number or a common word may be equal by chance',
  ],
  counted: ['{number} × {kind}', '{number} × {kind}'],
  countedSoFar: ['{number} × {kind} found', '找到 {number} × {kind}'],
  inChaincode: ['in the chaincode {chaincode}', '位于链码 {chaincode}'],
  onChannel: ['in the chaincode {chaincode}, on the channel {channel}', '位于通道 {channel} 的链码 {chaincode}'],
  key: ['Key', '键'],
  connection: ['Connection', '关联方式'],
  deleted: ['deleted', '已删除'],
  unknown: ['masked or unreadable', '已脱敏或无法读取'],
  moreRows: ['Show more', '显示更多'],
  first: ['The first {count} are shown.', '仅显示前 {count} 条。'],
  inTables: ['Open all in Tables', '在“表格”中打开全部'],
});
