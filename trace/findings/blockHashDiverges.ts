import { memoised } from '#base/memoised.ts';
import type { HashWitness } from '../assemble/traceWithoutFindings.ts';
import { joined, SEMICOLON } from '../texts/phrases.ts';
import { defineTexts } from '../texts/templates.ts';
import type { Text } from '../texts/text.ts';
import { commitsOfMost } from '../topology/commitsOfMost.ts';
import { adoptedCodes } from './adoptedCodes.ts';
import type { FindingRule } from './rule.ts';
import { distinct, enumerate, listOf } from './wording.ts';

const TEXTS = defineTexts('blockHashDiverges', {
  side: ['{hash}… ({seenBy})', '{hash}…（{seenBy}）'],
  collectedBlock: ['collected block', '已收集的区块'],
  versus: [' and ', '与 '],
  blockHashes: ['conflicting block hashes: {sides}', '区块哈希相互冲突：{sides}'],
  commitHashes: ['conflicting commit hashes: {sides}', '提交哈希相互冲突：{sides}'],
  severalNetworks: [
    'The store contains records of {count} networks that each have a channel {channel}.',
    '存储中包含 {count} 个网络的记录，每个网络都有通道 {channel}。',
  ],
  committedAgain: [
    'Most peers committed block {block} again, and agree on its new commit hash. The network was probably created again. If not, the ledger’s history was rewritten.',
    '多数节点再次提交了区块 {block}，且新的提交哈希一致。网络很可能已重新创建；否则，其历史已被改写。',
  ],
  created: ['Their genesis blocks were created {times}.', '它们的创世区块分别创建于 {times}。'],
  at: ['at {time}', '{time}'],
  separateStores: [
    'Parts of this trace may belong to another network. Use a separate store for each network (`--store`).',
    '此追踪的某些部分可能属于另一个网络。请为每个网络使用单独的存储（`--store`）。',
  ],
  conflicts: ['Block {block} has {conflicts}.', '区块 {block} 的 {conflicts}。'],
});

/** The witnesses of each kind of hash on which they disagree. Memoised, because up to a thousand transactions of a block share them. */
const diverging = memoised((all: readonly HashWitness[]): readonly (readonly HashWitness[])[] =>
  ['hash', 'commit']
    .map((kind) => all.filter((one) => one.kind === kind))
    .filter((witnesses) => witnesses.some(({ hash }) => hash !== witnesses[0]!.hash)),
);

const hashesIn = (some: readonly HashWitness[]) => new Set(some.map(({ hash }) => hash)).size;

/** Whether most peers have committed each of the hashes. In a fork, each side has committed only one. */
const isCommittedAgain = memoised((witnesses: readonly HashWitness[]): boolean => {
  const all = hashesIn(witnesses);
  const peers = [...Map.groupBy(witnesses, ({ peer }) => peer).values()].filter((own) => own[0]!.peer !== null);
  return witnesses[0]!.kind === 'commit' && peers.length > 1 && commitsOfMost(peers.map(hashesIn)) === all;
});

export const blockHashDiverges: FindingRule = ({ hashWitnesses, block, channel, beginnings, commits }) => {
  const told: Text[] = [];
  const records: string[] = [];
  const identities: string[] = [];
  for (const witnesses of diverging(hashWitnesses)) {
    const hashes = distinct(witnesses.map(({ hash }) => hash)).toSorted();
    const sides = hashes.map((hash) => {
      const who = distinct(witnesses.filter((one) => one.hash === hash).map(({ peer }) => peer ?? '')).toSorted();
      const peers = who.filter((id) => id !== '');
      return TEXTS.side({
        hash: hash.slice(0, 16),
        seenBy: peers.length === 0 ? TEXTS.collectedBlock() : listOf(peers),
      });
    });
    const values = { sides: joined(sides, TEXTS.versus()) };
    told.push(witnesses[0]!.kind === 'hash' ? TEXTS.blockHashes(values) : TEXTS.commitHashes(values));
    records.push(...witnesses.map(({ record }) => record));
    identities.push(...witnesses.flatMap(({ peer }) => peer ?? []));
  }
  if (told.length === 0) {
    return null;
  }
  if (beginnings.length > 1) {
    return {
      severity: 'warning',
      message: [
        TEXTS.severalNetworks({ count: beginnings.length, channel }),
        TEXTS.created({
          times: enumerate(beginnings.map((time) => TEXTS.at({ time }))),
        }),
        TEXTS.separateStores(),
      ],
      records: distinct(records),
    };
  }
  // Without a genesis block, repeated commits in the logs are the only sign of a second network.
  if (beginnings.length === 0 && diverging(hashWitnesses).every((one) => isCommittedAgain(one))) {
    return {
      severity: 'warning',
      message: [TEXTS.committedAgain({ block: `${block?.number}` }), TEXTS.separateStores()],
      records: distinct(records),
    };
  }
  return {
    severity: 'critical',
    message: [
      TEXTS.conflicts({
        block: `${block?.number}`,
        conflicts: joined(told, SEMICOLON),
      }),
      ...adoptedCodes(commits),
    ],
    records: distinct(records),
    identities,
  };
};
