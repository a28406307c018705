import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import type { KeyGap } from './keyHistory.ts';

const TEXTS = defineTexts('keyGap', {
  version: [
    'A version is missing: transaction {tx} read a version from block {block}.',
    '缺少一个版本：交易 {tx} 读取了区块 {block} 写入的版本。',
  ],
  deletion: [
    'A deletion is missing: transaction {tx} found that the key did not exist.',
    '缺少一次删除：交易 {tx} 读取时该键不存在。',
  ],
  block: [
    'Block {first} was not collected, and may have changed the key. Import it to find out.',
    '区块 {first} 未被收集，其中可能有对该键的修改。导入该区块即可确认。',
  ],
  blocks: [
    'Blocks {first} to {last} were not collected, and may have changed the key. Import them to find out.',
    '区块 {first} 至 {last} 未被收集，其中可能有对该键的修改。导入这些区块即可确认。',
  ],
  someBlocks: [
    'FTL lacks {count} of the blocks {first} to {last}, which may have changed the key. Import them to find out.',
    '区块 {first} 至 {last} 中有 {count} 个未被收集，其中可能有对该键的修改。导入这些区块即可确认。',
  ],
  retention: [
    'The store has no blocks up to {last}, because retention keeps nothing from before {time}. The ledger of a peer has earlier versions, if there are any.',
    '存储中没有区块 {last} 及之前的区块，因为保留策略不保留 {time} 之前的数据。如有更早的版本，可在节点的账本中找到。',
  ],
  unread: [
    'FTL has not read all of the blocks {first} to {last} yet. Changes of the key in these blocks will appear once they are read.',
    'FTL 尚未读完区块 {first} 至 {last}。读完后将显示其中对该键的修改。',
  ],
  left_out: [
    'The option --since leaves out blocks from {first} to {last}, which may have changed the key. Choose an earlier time to read them.',
    '选项 --since 排除了区块 {first} 至 {last}，其中可能有对该键的修改。选择更早的时间即可读取这些区块。',
  ],
  truncated: [
    'Transaction {tx} wrote more keys than FTL records, and may have changed this key. Its block lists all keys.',
    '交易 {tx} 写入的键多于 FTL 记录的数量，可能修改了该键。其区块中有全部的键。',
  ],
  truncatedSeveral: [
    'Several transactions, the last being {tx}, wrote more keys than FTL records, and may have changed this key. Their blocks list all keys.',
    '多笔交易（最后一笔为 {tx}）写入的键多于 FTL 记录的数量，可能修改了该键。其区块中有全部的键。',
  ],
  unvalidated: [
    'Transaction {tx} wrote the key, but its validation code is unknown. Collect the blocks from a peer instead of an orderer.',
    '交易 {tx} 写入了该键，但其验证码未知。请从节点而非排序节点收集区块。',
  ],
  unvalidatedSeveral: [
    'Several transactions, the last being {tx}, wrote the key, but their validation codes are unknown. Collect the blocks from a peer instead of an orderer.',
    '多笔交易（最后一笔为 {tx}）写入了该键，但其验证码未知。请从节点而非排序节点收集区块。',
  ],
  attempts: [
    'The invalid transaction {tx} used more keys than FTL records, and may be missing as a failed attempt on this key. Its block lists all keys.',
    '无效交易 {tx} 使用的键多于 FTL 记录的数量，可能是对该键的一次未列出的失败尝试。其区块中有全部的键。',
  ],
  attemptsSeveral: [
    'Several invalid transactions, the last being {tx}, used more keys than FTL records, and may be missing as failed attempts on this key. Their blocks list all keys.',
    '多笔无效交易（最后一笔为 {tx}）使用的键多于 FTL 记录的数量，可能是对该键的未列出的失败尝试。其区块中有全部的键。',
  ],
  hidden: [
    'Other organisations may have changed the key here. Your account does not see their keys.',
    '其他组织可能在此期间修改过该键。您的账户看不到它们的键。',
  ],
  indexing: [
    'FTL is still indexing transactions, for example after an import or an upgrade. Versions and attempts may be missing until it is done.',
    'FTL 仍在为交易建立索引（例如在导入或升级之后）。完成之前，可能缺少部分版本和尝试。',
  ],
});

/** Says which data is missing, and how to get it. */
export function gapText(gap: KeyGap): Text {
  const { kind, version = null, txId = '', firstBlock = 0, lastBlock = 0, count = 1, time = '' } = gap;
  const [tx, first, last] = [txId.slice(0, 8), String(firstBlock), String(lastBlock)];
  switch (kind) {
    case 'version':
      return version === null ? TEXTS.deletion({ tx }) : TEXTS.version({ tx, block: version.split(':')[0] ?? '' });
    case 'blocks':
      if (count <= lastBlock - firstBlock) {
        return TEXTS.someBlocks({ count, first, last });
      }
      return count === 1 ? TEXTS.block({ first }) : TEXTS.blocks({ first, last });
    case 'unread':
    case 'left_out':
      return TEXTS[kind]({ first, last });
    case 'retention':
      return TEXTS.retention({ last, time: `${time.slice(0, 16).replace('T', ' ')} UTC` });
    case 'truncated':
    case 'unvalidated':
    case 'attempts':
      return TEXTS[count === 1 ? kind : (`${kind}Several` as const)]({ tx });
    default:
      return TEXTS[kind]();
  }
}
