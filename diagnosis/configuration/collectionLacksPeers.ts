import { enumerate, listOf } from '#trace/findings/wording.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { canDisseminate } from './dissemination.ts';
import { type ChannelEvidence, type ChannelFinding, hasLeft, newestDefinitions } from './networkFinding.ts';

const TEXTS = defineTexts('collectionLacksPeers', {
  needs: [
    'Collection {collection} of chaincode {chaincode} on channel {channel} has requiredPeerCount {required}, so {members} must run {needed} peers: the endorser and {required} more.',
    '通道 {channel} 上链码 {chaincode} 的私有数据集合 {collection} 的 requiredPeerCount 为 {required}，因此 {members} 必须运行 {needed} 个节点：背书节点和另外 {required} 个。',
  ],
  left: [
    'The peers of {names} do not count without membership of the channel.',
    '{names} 不是通道成员时，其节点不计入。',
  ],
  knowsOnly: ['FTL knows only {peers}.', 'FTL 只知道 {peers}。'],
  knowsNone: ['FTL knows none of these peers.', 'FTL 不知道其中任何一个节点。'],
  consequence: [
    'If there are no other peers, members cannot endorse writes to the collection. Add a member peer, or commit a definition with a lower requiredPeerCount.',
    '如果没有其他节点，成员将无法为写入该集合的交易背书。请添加成员节点，或提交 requiredPeerCount 更低的链码定义。',
  ],
});

/** A collection whose members have too few known peers to endorse a write. */
export interface ShortCollection {
  readonly chaincode: string;
  readonly collection: string;
  readonly required: number;
  /** Without the organisations that have left the channel. */
  readonly members: readonly string[];
  /** The number of known peers that may be members. */
  readonly peers: number;
  /** Whether FTL reads the log of a peer of each member. */
  readonly isObserved: boolean;
  readonly definedAt: string;
  readonly sentences: readonly (Text | null)[];
}

export function shortCollections({ channel, history, nodes }: Omit<ChannelEvidence, 'now'>): ShortCollection[] {
  const peers = nodes.filter(({ kind }) => kind === 'peer');
  return newestDefinitions(history).flatMap(({ at: definedAt, value: { name: chaincode, collections = [] } }) =>
    collections.flatMap(({ name: collection, members: named, required_peer_count: required }) => {
      const left = named.filter((msp) => hasLeft(history, msp));
      const members = named.filter((msp) => !left.includes(msp));
      // A peer of an unknown organisation may be a member, and any member's peer may have joined the channel.
      const possible = peers.filter(({ msp }) => msp === null || members.includes(msp));
      if (members.length === 0 || canDisseminate(required, possible.length, true)) {
        return [];
      }
      const isObserved = members.every((member) => possible.some(({ msp, observed }) => observed && msp === member));
      const sentences = [
        TEXTS.needs({ collection, chaincode, channel, required, members: enumerate(members), needed: required + 1 }),
        left.length === 0 ? null : TEXTS.left({ names: enumerate(left) }),
        possible.length === 0 ? TEXTS.knowsNone() : TEXTS.knowsOnly({ peers: listOf(possible.map(({ id }) => id)) }),
        TEXTS.consequence(),
      ];
      return { chaincode, collection, required, members, peers: possible.length, isObserved, definedAt, sentences };
    }),
  );
}

export const collectionsLackingPeers = (evidence: ChannelEvidence): ChannelFinding[] =>
  shortCollections(evidence).map(({ chaincode, collection, required, members, isObserved, definedAt, sentences }) => ({
    code: 'collection_lacks_peers',
    severity: isObserved ? 'warning' : 'info',
    sentences,
    subject: collection,
    chaincode,
    key: [chaincode, required],
    organizations: members,
    firstSeenAt: definedAt,
  }));
