import { defineTexts } from '#trace/texts/templates.ts';
import { isSymptom } from '../observations/observation.ts';
import { type BlockGap, blockGapsAt, orderersInGap } from '../reach/blockGaps.ts';
import { configsOf, consentersOf } from '../signals/consenters.ts';
import { STALL_MS } from '../signals/durations.ts';
import { nodeList } from '../signals/seen.ts';
import { between } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Candidate, Check } from './candidate.ts';

const TEXTS = defineTexts('incident.unansweredOrderers', {
  title: ['Our peers cannot reach the ordering service', '我方节点无法连接排序服务'],
  ended: ['Our peers could not reach the ordering service', '我方节点曾无法连接排序服务'],
  silent: [
    'All {count} orderers that were called fell silent at once, and orderers rarely fail together.',
    '被调用的 {count} 个排序节点同时失去响应，而排序节点很少同时发生故障。',
  ],
  ordered: [
    'Blocks that arrived afterwards show that the orderers kept working for other members.',
    '之后到达的区块表明，排序节点一直在为其他成员工作。',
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

/** Fewer blocks may have been cut early, by their size or by a configuration update. */
const MIN_TIMED_BLOCKS = 3;

/**
 * Whether the blocks that arrived right after a gap were cut during it. Transactions that waited for the end of a standstill fill few
 * blocks. Many more blocks need the batch timeout to have expired again and again.
 */
function wereOrderedMeanwhile(timeline: Timeline, { channel, from, to }: BlockGap): boolean {
  const maxCount = configsOf(timeline, channel).at(-1)?.value.max_message_count;
  if (maxCount === undefined || to === Infinity || consentersOf(timeline, channel).isBft) {
    return false;
  }
  const burst = between(timeline.blocks(channel), to - 1, to + STALL_MS / 2).filter(
    ({ work: { requestedAt } }) => requestedAt !== null && requestedAt > from && requestedAt < to - STALL_MS,
  );
  const waiting = timeline.evidence.traffic.count({ channel, chaincode: null }, from, to);
  return burst.length - waiting / maxCount >= MIN_TIMED_BLOCKS;
}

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
    const areAllSilent = !wasReached && silent.length > Math.max(1, consenters.length / 2);
    const [wereOrdered, orderer] = [wereOrderedMeanwhile(timeline, gap), silent[0] ?? consenters[0]];
    if (orderer === undefined || !(wereOrdered || areAllSilent)) {
      continue;
    }
    const suspects = collected.filter(({ channels }) => channels.has(gap.channel)).map(({ id }) => id);
    const candidate: Candidate = {
      name: (group.to === null ? TEXTS.title : TEXTS.ended)(),
      kind: 'node_cut_off',
      suspects,
      reasons: [wereOrdered ? TEXTS.ordered() : TEXTS.silent({ count: silent.length })],
      ...(!wereOrdered && { against: TEXTS.against() }),
      test: TEXTS.test({ peers: nodeList(suspects), orderer: { node: orderer } }),
    };
    return [candidate];
  }
  return [];
};
