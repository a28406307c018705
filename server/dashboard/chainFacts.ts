import type { NumberRanges } from '#base/numberRanges.ts';
import type { BLOCK_DOUBTS, DoubtSpan } from '#trace/checkpoints/verificationMarks.ts';
import { blockPath, blocksPath } from '#trace/pagePaths.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { authenticBlocks, blocksOf, examinedBlocks } from '#trace/verification/verifiedBlocks.ts';
import { type Basis, fact } from './facts.ts';
import { counted } from './periodFigures.ts';
import type { Fact } from './schemas.ts';
import type { VerifiedPeriod } from './verifiedPeriod.ts';

const MAX_CHANNELS = 3;

const TEXTS = defineTexts('chainFacts', {
  whole: [
    '{channel}: FTL checked the hashes, the chain and the orderers’ signatures of blocks {first} to {last}.',
    '{channel}：FTL 核对了区块 {first} 至 {last} 的哈希、链接和排序节点的签名。',
  ],
  allWhole: [
    'FTL checked the hashes, the chain and the orderers’ signatures of {number} blocks in {channels} channels.',
    'FTL 核对了 {channels} 个通道中 {number} 个区块的哈希、链接和排序节点的签名。',
  ],
  root: [
    'All checks begin at block 0, which nobody signs. Compare its hash with the one that the organisations have{hash}.',
    '所有检查都从区块 0 开始，而该区块没有人签名。请将其哈希与各组织持有的哈希进行比较{hash}。',
  ],
  hash: [': {hash}', '：{hash}'],
  wrongCode: [
    '{channel}: nobody signs the results of transactions, and one in block {block} is wrong. So it may have been altered.',
    '{channel}：交易的结果没有人签名，而区块 {block} 中有一个结果是错误的，因此它可能已被更改。',
  ],
  noBlocks: ['FTL has no blocks, so it can verify nothing.', 'FTL 没有区块，因此无法验证任何内容。'],
  checking: [
    '{channel}: FTL is still verifying. {number} blocks are waiting.',
    '{channel}：FTL 仍在验证，还有 {number} 个区块在等待。',
    '{channel}: FTL is still verifying. 1 block is waiting.',
  ],
  unread: [
    '{channel}: block {block} and others were stored without being verified. A running FTL verifies them if their source is still there. Otherwise import them again.',
    '{channel}：区块 {block} 等在存储时未经验证。如果其来源仍然存在，运行中的 FTL 会验证它们。否则请重新导入。',
  ],
  unanchored: [
    '{channel}: FTL cannot confirm who signed the blocks from {block} on, because it lacks a configuration block before them. Collect from a peer that has block 0. One that joined from a snapshot has not.',
    '{channel}：FTL 无法确认从区块 {block} 起的签名者，因为缺少之前的某个配置区块。请从拥有区块 0 的节点收集。通过快照加入的节点没有该区块。',
  ],
  afterFault: [
    '{channel}: FTL cannot confirm who signed the blocks from {block} on, because block {failed} has failed its check.',
    '{channel}：FTL 无法确认从区块 {block} 起的签名者，因为区块 {failed} 未通过检查。',
  ],
  onlyGenesis: [
    '{channel}: FTL has verified no block after block 0, which nobody signs.',
    '{channel}：FTL 尚未验证区块 0 之后的任何区块，而区块 0 没有人签名。',
  ],
  mixed: [
    '{channel}: FTL has {count} different first blocks, so it has mixed several networks with this name. Give each its own store.',
    '{channel}：FTL 有 {count} 个不同的首个区块，说明混入了多个同名网络。请为每个网络使用单独的存储。',
  ],
  metadata: [
    '{channel}: in block {block}{source}, a part that nobody signs, such as the peer’s commit hash, does not fit the rest. The copy is damaged or was edited.',
    '{channel}：在区块 {block}{source} 中，某个无人签名的部分（例如节点的提交哈希）与其余内容不符。该副本已损坏或被编辑过。',
  ],
  commit_hashes: [
    '{channel}: two copies of block {block}{source} have different commit hashes, which nobody signs. One of them is damaged or was edited, or their validation codes differ in an earlier block.',
    '{channel}：区块 {block}{source} 的两份副本的提交哈希不同，而该哈希没有人签名。其中一份已损坏或被编辑过，或者两者在更早区块中的验证码不同。',
  ],
  surplus_signature: [
    '{channel}: block {block}{source} has enough signatures of orderers, but also an invalid one.',
    '{channel}：区块 {block}{source} 有足够的排序节点签名，但也有一个无效签名。',
  ],
  unreadable: [
    '{channel}: FTL cannot read what should be block {block}{source}. The copy is damaged or incomplete.',
    '{channel}：FTL 无法读取本应是区块 {block}{source} 的内容。该副本已损坏或不完整。',
  ],
  order: [
    '{channel}: block {block}{source} is out of its order in the ledger file. No node writes such a file.',
    '{channel}：区块 {block}{source} 在账本文件中的顺序不对。节点不会写出这样的文件。',
  ],
  restored: [
    '{channel}: block {block}{source} came as JSON, from which its hash cannot be computed. Import the original block.',
    '{channel}：区块 {block}{source} 以 JSON 形式提供，无法由此计算其哈希。请导入原始区块。',
  ],
  sm3: [
    '{channel}: the network uses Chinese national cryptography. FTL checks its hashes (SM3), but not its signatures (SM2).',
    '{channel}：该网络使用国密算法。FTL 会检查其哈希（SM3），但不检查其签名（SM2）。',
  ],
  unsupported: ['{channel}: FTL cannot verify block {block}{source}.', '{channel}：FTL 无法验证区块 {block}{source}。'],
  source: [' ({source})', '（{source}）'],
});

/** These stop all further checks of a block. */
export const isObstacle = ({ reason }: DoubtSpan): boolean => reason === 'sm3' || reason === 'unsupported';

export function doubtFacts(period: VerifiedPeriod, isMeant: (doubt: DoubtSpan) => boolean): Fact[] {
  const { channel, found } = period;
  const verified = blocksOf(found.runs);
  // What cannot be read may have any later time, until another copy has supplied it.
  const applies = (doubt: DoubtSpan) =>
    doubt.reason === 'unreadable'
      ? !verified.has(doubt.last) && period.overlaps({ ...doubt, to: Infinity })
      : period.overlaps(doubt);
  const byReason = Map.groupBy(
    found.doubts.filter((one) => isMeant(one) && applies(one)),
    ({ reason }) => reason,
  );
  return Array.from(byReason.values(), ([doubt]) => {
    const { reason, first: block, subject } = doubt!;
    const source = subject === '' ? '' : TEXTS.source({ source: subject });
    return fact('unknown', TEXTS[reason as (typeof BLOCK_DOUBTS)[number]]({ channel, block, source }), {
      path: blockPath(channel, block),
    });
  });
}

/** Why blocks of the period have not been through the verifier, if that is so. */
export async function pendingFact(period: VerifiedPeriod, open: NumberRanges): Promise<Fact | null> {
  const { channel, found } = period;
  if (found.backlog !== null && period.isChecking) {
    return fact('unknown', TEXTS.checking({ channel, ...counted(found.backlog.blocks) }), {
      path: blocksPath(channel),
    });
  }
  const gaps = period.gaps.gaps.map(({ firstBlock, lastBlock }) => [firstBlock, lastBlock] as const);
  const [block] = (await period.firstUsed(open.without(examinedBlocks(found).ranges).without(gaps))) ?? [];
  return block === undefined
    ? null
    : fact('unknown', TEXTS.unread({ channel, block }), { path: blockPath(channel, block) });
}

async function openFacts(period: VerifiedPeriod): Promise<Fact[]> {
  const { channel, found, stored, faulty } = period;
  const facts = doubtFacts(period, () => true);
  const wrong = (await period.faultsInside()).find(({ fault }) => fault.kind === 'code');
  if (wrong !== undefined) {
    facts.push(
      fact('unknown', TEXTS.wrongCode({ channel, block: wrong.first }), { path: blockPath(channel, wrong.first) }),
    );
  }
  if (found.genesis.length > 1) {
    return [
      ...facts,
      fact('unknown', TEXTS.mixed({ channel, count: found.genesis.length }), { path: blockPath(channel, 0) }),
    ];
  }
  const explained = [...faulty.ranges, ...blocksOf(found.doubts.filter(isObstacle)).ranges];
  const open = stored.without(authenticBlocks(found).ranges).without(explained);
  const used = await period.firstUsed(open);
  if (used === undefined) {
    return facts;
  }
  const [block] = examinedBlocks(found).within([used]).ranges[0] ?? used;
  const [failed] = faulty.without(authenticBlocks(found).ranges).within([[0, block]]).ranges[0] ?? [];
  const later =
    failed === undefined ? TEXTS.unanchored({ channel, block }) : TEXTS.afterFault({ channel, block, failed });
  const text = block === 0 && found.genesis.length === 1 ? TEXTS.onlyGenesis({ channel }) : later;
  return [...facts, (await pendingFact(period, open)) ?? fact('unknown', text, { path: blockPath(channel, block) })];
}

/** Whether the period's blocks are those that the orderers signed. @param isLacking whether other facts deny a Yes already */
export async function chainFacts({ verified }: Basis, isLacking: boolean): Promise<Fact[]> {
  const open = (await Promise.all(verified.map(openFacts))).flat();
  const whole = verified
    .map(({ channel, found }) => ({ channel, blocks: authenticBlocks(found), genesis: found.genesis[0] ?? '' }))
    .filter(({ blocks }) => blocks.size > 0);
  if (open.length > 0 || isLacking) {
    return open;
  }
  if (whole.length === 0) {
    return [fact('unknown', TEXTS.noBlocks(), { path: '/sources' })];
  }
  const count = whole.reduce((sum, { blocks }) => sum + blocks.size, 0);
  const each = whole.map(({ channel, blocks }) => {
    const [first, last] = blocks.ranges.at(-1)!;
    return fact('yes', TEXTS.whole({ channel, first, last }), { path: blocksPath(channel) });
  });
  return [
    ...(whole.length > MAX_CHANNELS
      ? [fact('yes', TEXTS.allWhole({ ...counted(count), channels: whole.length }), { path: '/blocks' })]
      : each),
    fact(null, TEXTS.root({ hash: whole.length === 1 ? TEXTS.hash({ hash: whole[0]!.genesis }) : '' }), {
      path: blockPath(whole[0]!.channel, 0),
    }),
  ];
}
