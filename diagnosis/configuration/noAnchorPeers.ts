import { enumerate } from '#trace/findings/wording.ts';
import type { ChannelConfig } from '#trace/record/recordedNetwork.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { type ChannelEvidence, type ChannelFinding, membersOf } from './networkFinding.ts';

const TEXTS = defineTexts('noAnchorPeers', {
  none: [
    'No organisation of channel {channel} has an anchor peer, so peers do not find the peers of other organisations. Gateways cannot collect their endorsements, and private data does not reach them.',
    '通道 {channel} 的所有组织都没有锚节点，因此节点无法发现其他组织的节点。网关无法收集它们的背书，私有数据也无法送达它们。',
  ],
  some: [
    'Channel {channel} has no anchor peer for {lacking}. Its peers find other organisations only while an anchor peer of {others} is running.',
    '通道 {channel} 中没有 {lacking} 的锚节点。只有在 {others} 的锚节点运行时，其节点才能发现其他组织。',
  ],
  remedy: [
    'Add AnchorPeers to each organisation with a configuration update, and set peer.gossip.externalEndpoint on the peers.',
    '请通过配置更新为每个组织添加 AnchorPeers，并在节点上设置 peer.gossip.externalEndpoint。',
  ],
});

export function missingAnchorPeers(config: ChannelConfig, { channel }: ChannelEvidence): ChannelFinding[] {
  const members = membersOf(config).filter(({ idemix }) => idemix !== true);
  const lacking = members.filter(({ anchor_peers: anchors = [] }) => anchors.length === 0).map(({ msp }) => msp);
  if (members.length < 2 || lacking.length === 0) {
    return [];
  }
  const others = members.map(({ msp }) => msp).filter((msp) => !lacking.includes(msp));
  const what =
    others.length === 0
      ? TEXTS.none({ channel })
      : TEXTS.some({ channel, lacking: enumerate(lacking), others: enumerate(others) });
  const severity = others.length === 0 ? 'warning' : 'info';
  const sentences = [what, TEXTS.remedy()];
  return [{ code: 'no_anchor_peers', severity, sentences, key: lacking, organizations: lacking }];
}
