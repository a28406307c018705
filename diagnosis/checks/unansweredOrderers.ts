import { mspIdOf } from '#trace/organizationOf.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import { uniqueIds } from '../basics/distinct.ts';
import { isSymptom } from '../observations/observation.ts';
import type { Signals } from '../observations/signals.ts';
import { configsOf, consentersOf } from '../signals/consenters.ts';
import { IN_FLIGHT_MS, NOTICE_MS, STALL_MS } from '../signals/durations.ts';
import type { Failure } from '../signals/failures.ts';
import { nodeList } from '../signals/seen.ts';
import { between, indexAfter, lastUntil } from '../signals/time.ts';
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

/** A stopped orderer refuses connections, and one without a leader says so. These failures show no sign of any orderer. */
const WITHOUT_RESPONSE: ReadonlySet<Failure | null> = new Set(['silent', 'unresolved', 'unroutable']);
/** Fewer blocks may have been cut early, by their size or by a configuration update. */
const MIN_TIMED_BLOCKS = 3;

/** A time in which no collected node got a block of a channel. `to` is Infinity while it lasts. */
interface Gap {
  readonly channel: string;
  readonly from: number;
  readonly to: number;
}

/** The gap in which a fault began. A fault may be dated by a call that began just before the last block. */
function gapAt(timeline: Timeline, channel: string, at: number): Gap | [] {
  const blocks = timeline.blocks(channel);
  const last = lastUntil(blocks, at + STALL_MS / 2);
  const to = blocks[indexAfter(blocks, last?.at ?? Infinity)]?.at ?? Infinity;
  return last === undefined || Math.min(to, timeline.at) - last.at < STALL_MS ? [] : { channel, from: last.at, to };
}

/** The orderers that our peers called in a gap, if none of them gave any sign of life. */
function silentOrderers({ timeline, transactions }: Signals, { channel, from, to }: Gap): string[] {
  const [start, end] = [from + IN_FLIGHT_MS, Math.min(to - STALL_MS, from + 2 * NOTICE_MS)];
  const failed = between(transactions, start, end).filter(
    ({ summary, errors }) => summary.channel === channel && errors.some(({ isOfOrdering }) => isOfOrdering),
  );
  const attempts = [
    ...failed.flatMap(({ errors, orderers }) =>
      errors.flatMap(({ isOfOrdering, called, failure, at }) =>
        isOfOrdering && at < end ? { orderer: called ?? orderers.at(-1)!, failure } : [],
      ),
    ),
    ...between(timeline.reports, start, end).flatMap(({ other, failure, isEnd }) =>
      other !== null && timeline.isOrderer(other) && !isEnd ? { orderer: other, failure } : [],
    ),
  ];
  // Logs do not show that an orderer accepted a transaction, except that its call did not fail while later ones did.
  const failedIds = new Set(failed.map(({ summary }) => summary.txId));
  const own = new Set(failed.map(({ gateway }) => mspIdOf(gateway ?? '')));
  const wasAccepted = timeline.evidence.traffic
    .calls({ channel, chaincode: null }, start, failed.at(-1)?.at ?? start)
    .filter(({ summary }) => summary.creator === null || own.has(mspIdOf(summary.creator)))
    .some(({ summary }) => !failedIds.has(summary.txId) && summary.participants.some((id) => timeline.isOrderer(id)));
  // A connection that breaks says nothing about the side that broke it.
  const hasSign = attempts.some(({ failure }) => failure !== 'closed' && !WITHOUT_RESPONSE.has(failure));
  const silent = uniqueIds(attempts.flatMap(({ orderer, failure }) => (WITHOUT_RESPONSE.has(failure) ? orderer : [])));
  const isMajority = silent.length > Math.max(1, consentersOf(timeline, channel).at(from).length / 2);
  return isMajority && !hasSign && !wasAccepted ? silent : [];
}

/**
 * Whether the blocks that arrived right after a gap were cut during it. Transactions that waited for the end of a standstill fill few
 * blocks. Many more blocks need the batch timeout to have expired again and again.
 */
function wereOrderedMeanwhile(timeline: Timeline, { channel, from, to }: Gap): boolean {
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
export const unansweredOrderers: Check = (group, signals): Candidate[] => {
  const { timeline } = signals;
  const collected = timeline.nodes.filter(({ id }) => timeline.hasLog(id));
  const isUnexplained = isSymptom(group) || group.kind === 'quorum_lost';
  if (group.area !== 'ordering' || !isUnexplained || collected.some(({ id }) => timeline.isOrderer(id))) {
    return [];
  }
  const channels = group.channel === null ? timeline.channels : [group.channel];
  for (const gap of channels.flatMap((channel) => gapAt(timeline, channel, group.from))) {
    const [silent, wereOrdered] = [silentOrderers(signals, gap), wereOrderedMeanwhile(timeline, gap)];
    const [orderer] = [...silent, ...consentersOf(timeline, gap.channel).at(gap.from)];
    if (orderer !== undefined && (wereOrdered || silent.length > 0)) {
      const suspects = collected.filter((node) => node.channels.has(gap.channel)).map(({ id }) => id);
      return [
        {
          name: (group.to === null ? TEXTS.title : TEXTS.ended)(),
          kind: 'node_cut_off',
          suspects,
          reasons: [wereOrdered ? TEXTS.ordered() : TEXTS.silent({ count: silent.length })],
          ...(!wereOrdered && { against: TEXTS.against() }),
          test: TEXTS.test({ peers: nodeList(suspects), orderer: { node: orderer } }),
        },
      ];
    }
  }
  return [];
};
