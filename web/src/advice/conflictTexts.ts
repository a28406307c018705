import { definePageTexts } from '../shared/i18n/pageTexts.ts';

export const conflictTexts = definePageTexts('conflicts', {
  wider: [
    'This page uses only the search’s time range and a single channel.',
    '搜索条件中，仅时间范围和单个通道在此生效。',
  ],
  range: ['{from} to {to}', '{from} 至 {to}'],
  again: ['Refresh', '刷新'],
  channel: ['Channel', '通道'],
  allChannels: ['All channels', '所有通道'],
  limited: [
    'All figures cover only what you may see: {limits}. Transactions with hidden keys are left out.',
    '所有数字仅涵盖您可查看的内容：{limits}。键被隐藏的交易不计入。',
  ],
  none: [
    'No collected transaction of this time range failed with a read conflict.',
    '此时间范围内，已收集的交易均未因读取冲突而失败。',
  ],
  hottest: [
    'The key <key/> of {namespace} causes {part} of {all} conflicts',
    '{namespace} 的键 <key/> 导致了 {all} 次冲突中的 {part} 次',
  ],
  spread: ['No key causes more than one conflict', '没有哪个键导致一次以上的冲突'],
  noKey: ['No record shows the keys of these conflicts', '没有记录表明这些冲突涉及哪些键'],
  total: [
    '{shown} transactions failed with a read conflict.',
    '{shown} 笔交易因读取冲突而失败。',
    '{shown} transaction failed with a read conflict.',
  ],
  meaning: [
    'Another transaction changed what they had read before they were committed.',
    '在它们提交之前，另一笔交易更改了它们读取的数据。',
  ],
  newest: ['This page covers the newest {all}.', '本页涵盖最新的 {all} 笔。'],
  byBlock: [
    '{same} lost to a transaction of the same block, and {earlier} to a transaction of an earlier block.',
    '其中 {same} 笔输给了同一区块的交易，{earlier} 笔输给了更早区块的交易。',
  ],
  withoutKey: [
    'For {part} of {all}, no record shows the key. To see the key, collect their blocks and the preceding blocks from a peer.',
    '{all} 笔中有 {part} 笔没有记录表明是哪个键。其所在区块及之前的区块可以说明，请从节点收集这些区块。',
  ],
  remedy: [
    'A client can endorse such a transaction again and submit it. To have fewer conflicts, let transactions write different keys, or send the updates of one key one after the other.',
    '客户端可以对这类交易重新背书后再次提交。要减少冲突，请让各笔交易写入不同的键，或依次发送对同一个键的更新。',
  ],
  toAdvice: ['How to avoid these conflicts', '如何避免？'],
  keys: ['Keys', '键'],
  someKeys: ['Keys: {shown} of {all}', '键：{all} 个中的 {shown} 个'],
  key: ['Key', '键'],
  chaincode: ['Chaincode · channel', '链码 · 通道'],
  prefixes: ['Prefixes', '前缀'],
  prefix: ['Prefix', '前缀'],
  keyCount: ['{count} keys', '{count} 个键', '{count} key'],
  pairs: ['Conflicts between functions', '函数之间的冲突'],
  winner: ['Wrote first', '先写入的函数'],
  loser: ['Failed', '失败的函数'],
  unknownFunction: ['function unknown or hidden', '函数未知或已隐藏'],
  conflicts: ['Conflicts', '冲突次数'],
  sameBlock: ['Within a block', '区块内'],
  earlierBlock: ['Across blocks', '跨区块'],
  example: ['Newest', '最新一笔'],
});
