import { enumerate, listOf } from '#trace/findings/wording.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type ChannelEvidence, type ChannelFinding, newestDefinitions } from './networkFinding.ts';

const TEXTS = defineTexts('collectionLacksPeers', {
  needs: [
    'Collection {collection} of chaincode {chaincode} on channel {channel} has requiredPeerCount {required}, so {members} must run {needed} peers: the endorser and {required} more.',
    '通道 {channel} 上链码 {chaincode} 的私有数据集合 {collection} 的 requiredPeerCount 为 {required}，因此 {members} 必须运行 {needed} 个节点：背书节点和另外 {required} 个。',
  ],
  knowsOnly: ['FTL knows only {peers}.', 'FTL 只知道 {peers}。'],
  knowsNone: ['FTL knows none of these peers.', 'FTL 不知道其中任何一个节点。'],
  consequence: [
    'If there are no other peers, members cannot endorse writes to the collection. Add a member peer, or commit a definition with a lower requiredPeerCount.',
    '如果没有其他节点，成员将无法为写入该集合的交易背书。请添加成员节点，或提交 requiredPeerCount 更低的链码定义。',
  ],
});

export function collectionsLackingPeers({ channel, history, nodes }: ChannelEvidence): ChannelFinding[] {
  const peers = nodes.filter(({ kind }) => kind === 'peer');
  return newestDefinitions(history).flatMap(({ at, value: { name: chaincode, collections = [] } }) =>
    collections.flatMap(({ name: collection, members, required_peer_count: required }) => {
      // A peer of an unknown organisation may be a member, and any member's peer may have joined the channel.
      const possible = peers.filter(({ msp }) => msp === null || members.includes(msp));
      if (required === 0 || members.length === 0 || possible.length > required) {
        return [];
      }
      const isObserved = members.every((member) => possible.some(({ msp, observed }) => observed && msp === member));
      return {
        code: 'collection_lacks_peers',
        severity: isObserved ? 'warning' : 'info',
        sentences: [
          TEXTS.needs({ collection, chaincode, channel, required, members: enumerate(members), needed: required + 1 }),
          possible.length === 0 ? TEXTS.knowsNone() : TEXTS.knowsOnly({ peers: listOf(possible.map(({ id }) => id)) }),
          TEXTS.consequence(),
        ],
        subject: collection,
        key: [chaincode, required],
        organizations: members,
        firstSeenAt: at,
      };
    }),
  );
}
