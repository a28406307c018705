import { defineTexts } from '#trace/texts/templates.ts';
import { isSymptom } from '../observations/observation.ts';
import { blockGapsAt, orderersInGap } from '../reach/blockGaps.ts';
import { consentersOf } from '../signals/consenters.ts';
import { nodeList } from '../signals/seen.ts';
import type { Candidate, Check } from './candidate.ts';

const TEXTS = defineTexts('incident.unansweredOrderers', {
  title: ['Our peers cannot reach the ordering service', '我方节点无法连接排序服务'],
  ended: ['Our peers could not reach the ordering service', '我方节点曾无法连接排序服务'],
  silent: [
    'All {count} orderers that were called fell silent at once, and orderers rarely fail together.',
    '被调用的 {count} 个排序节点同时失去响应，而排序节点很少同时发生故障。',
  ],
  against: [
    'A failure of the site or network of all orderers would look the same.',
    '所有排序节点所在的机房或网络发生故障时，表现也会相同。',
  ],
  test: [
    'Check the firewall, proxy and DNS on the path from {peers} to {orderer}. If they work, call the operator of the ordering service.',
    '请检查从 {peers} 到 {orderer} 的防火墙、代理和 DNS。如果它们正常，请联系排序服务的运维方。',
  ],
});

/** To a member without the orderers' logs, its own firewall looks like an ordering service that stands still. */
export const unansweredOrderers: Check = (group, { timeline, transactions }) => {
  const collected = timeline.nodes.filter(({ id }) => timeline.hasLog(id));
  const isUnexplained = isSymptom(group) || group.kind === 'quorum_lost';
  if (group.area !== 'ordering' || !isUnexplained || collected.some(({ id }) => timeline.isOrderer(id))) {
    return [];
  }
  // The peers' connection is the same for all channels, so one gap is enough.
  for (const gap of blockGapsAt(timeline, group)) {
    const { silent, wasReached } = orderersInGap(timeline, transactions, gap);
    const consenters = consentersOf(timeline, gap.channel).at(gap.from);
    // A single silent orderer may have failed itself, even if it was the one from which our peers got their blocks.
    if (wasReached || silent.length <= Math.max(1, consenters.length / 2)) {
      continue;
    }
    const suspects = collected.filter(({ channels }) => channels.has(gap.channel)).map(({ id }) => id);
    const candidate: Candidate = {
      name: (group.to === null ? TEXTS.title : TEXTS.ended)(),
      kind: 'node_cut_off',
      suspects,
      reasons: [TEXTS.silent({ count: silent.length })],
      against: TEXTS.against(),
      test: TEXTS.test({ peers: nodeList(suspects), orderer: { node: silent[0]! } }),
    };
    return [candidate];
  }
  return [];
};
