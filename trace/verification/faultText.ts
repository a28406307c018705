import { reasonGiven } from '../findings/wording.ts';
import type { BlockFault } from '../record/blockFault.ts';
import { defineTexts, paragraph } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';

const TEXTS = defineTexts('blockFault', {
  data_hash: [
    'Block {block} was altered or damaged: its transactions do not match its data hash.',
    '区块 {block} 已被更改或损坏：其中的交易与其数据哈希不符。',
  ],
  malformed: [
    'Block {block} was altered: its transactions are not in the form that orderers write.',
    '区块 {block} 已被更改：其中的交易不是排序节点写入的形式。',
  ],
  signatures: [
    'Block {block} is not signed as the channel’s configuration requires.',
    '区块 {block} 没有按通道配置的要求签名。',
  ],
  link: [
    'Block {block} does not follow block {before}. One of them was altered, or belongs to another network.',
    '区块 {block} 没有接在区块 {before} 之后。其中一个已被更改，或属于另一个网络。',
  ],
  fork: ['Two different blocks have the number {block}.', '有两个不同的区块，编号都是 {block}。'],
  configuration: [
    'Block {block} changes the channel’s configuration without the approval that the previous one demands.',
    '区块 {block} 更改了通道配置，但没有获得原配置要求的批准。',
  ],
  code: [
    'Block {block} records another result for a transaction than the rules give.',
    '区块 {block} 为某笔交易记录的结果与规则得出的结果不同。',
  ],
  copies: ['Two copies of block {block} record different results.', '区块 {block} 的两份副本记录了不同的结果。'],
  unsigned: [
    'Block {block} records transaction {tx} as valid, but its signer’s signature or certificate is not.',
    '区块 {block} 将交易 {tx} 记为有效，但其签名者的签名或证书无效。',
  ],
  unapproved: [
    'Block {block} records transaction {tx} as valid, but it lacks approvals that its rule (endorsement policy) demands.',
    '区块 {block} 将交易 {tx} 记为有效，但它缺少其规则（背书策略）要求的批准。',
  ],
  outdated: [
    'Block {block} records transaction {tx} as valid, but it read other data than the ledger had. A peer’s state differed from its blocks, or the result was altered.',
    '区块 {block} 将交易 {tx} 记为有效，但它读取的数据与账本当时的数据不同。某个节点的状态与其区块不一致，或者该结果已被更改。',
  ],
  otherCode: [
    'Block {block} records transaction {tx} as {recorded}, but the rules give {expected}.',
    '区块 {block} 将交易 {tx} 记为 {recorded}，但规则得出的是 {expected}。',
  ],
  otherCopy: [
    'Block {block} records transaction {tx} as {recorded}, but another copy has {expected}.',
    '区块 {block} 将交易 {tx} 记为 {recorded}，但另一份副本中是 {expected}。',
  ],
  unchecked: [
    'The change may also lie in block {before}, which no checked signature covers.',
    '更改也可能发生在区块 {before} 中，没有任何经过检查的签名覆盖该区块。',
  ],
  uncheckedFrom: [
    'The change may also lie in blocks {first} to {before}, which no checked signature covers.',
    '更改也可能发生在区块 {first} 至 {before} 中，没有任何经过检查的签名覆盖这些区块。',
  ],
  source: ['This copy came from {source}.', '这份副本来自 {source}。'],
  sources: ['It came from {source}, and the other from {other}.', '它来自 {source}，另一个来自 {other}。'],
  reason: ['What differs{reason}.', '差异{reason}。'],
});

/** What it means if a valid transaction should have this code. */
const MEANINGS: Readonly<Record<string, 'unsigned' | 'unapproved' | 'outdated'>> = {
  BAD_CREATOR_SIGNATURE: 'unsigned',
  ENDORSEMENT_POLICY_FAILURE: 'unapproved',
  MVCC_READ_CONFLICT: 'outdated',
  PHANTOM_READ_CONFLICT: 'outdated',
};

function headOf(block: number, { kind, tx }: BlockFault): Text {
  if (tx === undefined) {
    return TEXTS[kind]({ block, before: block - 1 });
  }
  const { id, recorded, expected } = tx;
  const meaning = recorded === 'VALID' && Object.hasOwn(MEANINGS, expected) ? MEANINGS[expected]! : 'otherCode';
  return TEXTS[kind === 'copies' ? 'otherCopy' : meaning]({
    block,
    tx: /^[\da-f]{64}$/.test(id) ? id.slice(0, 8) : id,
    recorded,
    expected,
  });
}

/** Names the block, what is wrong, and the source. */
export function faultText(block: number, fault: BlockFault): Text {
  const { source, other, reason, uncheckedFrom: first } = fault;
  const before = block - 1;
  const origin =
    source === undefined ? null : other === undefined ? TEXTS.source({ source }) : TEXTS.sources({ source, other });
  return paragraph(
    headOf(block, fault),
    first === undefined ? null : TEXTS[first === before ? 'unchecked' : 'uncheckedFrom']({ first, before }),
    origin,
    reason === undefined ? null : TEXTS.reason({ reason: reasonGiven(reason) }),
  );
}
