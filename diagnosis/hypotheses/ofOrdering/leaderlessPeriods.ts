import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Hypothesis } from '../hypothesis.ts';
import { nodeList, type Seen, seenAt, seenIn } from '../../signals/seen.ts';
import { uniqueIds } from '../../basics/distinct.ts';
import type { Report } from '../../signals/reports.ts';
import { between, MINUTE, overlaps, SECOND, timeValue } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { failedLinksOf } from '../../reach/matrix.ts';
import { isRequestTimeout } from '../../outages/symptoms.ts';
import { consentersOf, quorumOf } from '../../signals/consenters.ts';
import { fitOfStandstill } from './orderingFit.ts';
import { APART_MS, IN_FLIGHT_MS, SETTLING_MS, STALL_MS, STARTUP_MS } from '../../signals/durations.ts';
import type { Signals } from '../check.ts';
import type { End } from '../../signals/episodes.ts';

const TEXTS = defineTexts('incident.noLeader', {
  title: ['Nothing can be ordered on {channel}: there is no leader', '通道 {channel} 无法排序：没有领导者'],
  ended: ['The ordering service of {channel} had no leader', '通道 {channel} 的排序服务曾没有领导者'],
  reported: [
    'According to {nodes}, the ordering service had no leader, starting at {time}.',
    '据 {nodes} 报告，排序服务自 {time} 起没有领导者。',
  ],
  ofOne: ['An orderer of {channel} had no leader', '通道 {channel} 的一个排序节点曾没有领导者'],
  reportedOfOne: [
    'According to {nodes}, {orderer} had no leader at {time}, but the channel’s next block followed within seconds.',
    '据 {nodes} 报告，{orderer} 在 {time} 没有领导者，但通道在几秒内就产生了下一个区块。',
  ],
  never: ['The channel has never had a leader, so nothing can be ordered.', '该通道从未有过领导者，因此无法排序。'],
  unknownWhy: [
    'FTL found no reason, but may lack the logs of some orderers.',
    'FTL 未找到原因，但可能缺少部分排序节点的日志。',
  ],
  noneFailed: ['FTL found no orderer failure in the orderers’ logs.', 'FTL 未在排序节点的日志中发现故障。'],
  remedy: [
    'Check that a quorum of the orderers works, and that they can reach each other at the addresses in the channel’s configuration.',
    '检查是否有达到法定人数的排序节点正常工作，并且它们能通过通道配置中的地址相互访问。',
  ],
  late: ['Transactions are not ordered in time', '交易未被及时排序'],
  wereLate: ['Transactions were not ordered in time', '交易曾未被及时排序'],
  waited: [
    '{nodes} complained at {time} that a transaction had not been ordered in time, which a faulty leader, broken links or a missing quorum can cause.',
    '{nodes} 于 {time} 投诉有交易未被及时排序，原因可能是领导者故障、连接中断或不足法定人数。',
  ],
  hadStalled: [
    'Leader {leader} did not order transactions on {channel}',
    '领导者 {leader} 曾未对通道 {channel} 的交易排序',
  ],
  complained: [
    '{nodes} complained at {time} that the leader {leader} had not ordered a transaction in time. Ordering resumed under another leader.',
    '{nodes} 于 {time} 投诉领导者 {leader} 未及时对交易排序。更换领导者后排序恢复。',
  ],
  askLeader: [
    'The other orderers replace such a leader automatically. Read the log of {leader} for this period, and check its load and its connections to the others.',
    '其他排序节点会自行更换这样的领导者。请查看 {leader} 在此期间的日志，并检查其负载以及与其他排序节点的连接。',
  ],
  elected: ['{node} saw {leader} become the leader', '{node} 看到 {leader} 成为领导者'],
});

export interface NoLeaderHypothesis extends Hypothesis {
  readonly channel: string;
  readonly hasNeverHadOne: boolean;
  /** A quorum had a leader, and only the reporting orderers did not know it. */
  readonly isLed: boolean;
}

export const NEVER_HAD_LEADER = TEXTS.never();

/** An orderer without a leader refuses to deliver blocks, so the logs of peers show it too. */
const isSign = ({ kind, says, isEnd }: Report): boolean =>
  !isEnd &&
  (kind === 'no_leader' ||
    (kind === 'delivery_refused' && says.has('service_unavailable')) ||
    says.has('consenter_error'));

/** Finds the periods in which a channel had no leader. Most of them are consequences of other incidents. */
export function leaderlessPeriods(signals: Signals): NoLeaderHypothesis[] {
  const { timeline } = signals;
  return timeline.channels.flatMap((channel) => {
    const { isOnKafkaAt } = consentersOf(timeline, channel);
    const signs = timeline.reports.filter((one) => one.channel === channel && isSign(one) && !isOnKafkaAt(one.at));
    const hypotheses: NoLeaderHypothesis[] = [];
    for (let index = 0; index < signs.length; ) {
      const own = [signs[index++]!];
      let end = endOfSigns(timeline, channel, own);
      for (; index < signs.length && signs[index]!.at <= (end?.holdsAt ?? Infinity); index++) {
        own.push(signs[index]!);
        end = endOfSigns(timeline, channel, own);
      }
      hypotheses.push(periodOf(signals, channel, own, end));
    }
    return hypotheses;
  });
}

type Return = End & { readonly seen: readonly Seen[] };

function endOfSigns(timeline: Timeline, channel: string, signs: readonly Report[]): Return | null {
  // While a request waits, the channel is not idle, and followers announce their leader again without any progress.
  const end = endAfter(timeline, channel, signs.at(-1)!.at, isRequestTimeout(signs[0]!) ? MINUTE : STALL_MS);
  const at = leaderHeardAgain(timeline, channel, signs);
  return at < (end?.at ?? Infinity) ? { at, holdsAt: at, seen: [] } : end;
}

/**
 * When FTL's BFT followers heard from the same leader again, or infinity. An idle channel has no election and no block that would show
 * this.
 */
function leaderHeardAgain(timeline: Timeline, channel: string, signs: readonly Report[]): number {
  if (!signs.every(({ source, says }) => source === 'node' && says.has('heartbeat_timeout'))) {
    return Infinity;
  }
  const isEnd = (one: Report) => one.isEnd && one.kind === 'no_leader' && one.channel === channel;
  const endOf = (sign: Report) => timeline.reportsBy(sign.node, sign.at).find(isEnd)?.at ?? Infinity;
  const at = Math.max(...new Map(signs.map((sign) => [sign.node, sign])).values().map(endOf));
  return between(timeline.viewsOf(channel), signs[0]!.at, at + SECOND).length > 0 ? Infinity : at;
}

/** The period ends with the next block. On an idle channel, a lasting election ends it, because an election needs a quorum. */
function endAfter(timeline: Timeline, channel: string, after: number, holdMs: number): Return | null {
  const block = timeline.blockAfter(channel, after);
  const view = timeline.views.find(({ at, channel: own, leader }) => own === channel && leader !== null && at >= after);
  if (view?.leader === null || view === undefined) {
    return block === null ? null : { at: block, holdsAt: block, seen: [] };
  }
  const { at, orderer, leader, record } = view;
  const seen = [seenAt(at, orderer, TEXTS.elected({ node: { node: orderer }, leader: { node: leader } }), record)];
  if (block !== null && block <= at + holdMs) {
    return { at: block, holdsAt: block, seen: at <= block ? seen : [] };
  }
  return at + holdMs <= timeline.at ? { at, holdsAt: at + holdMs, seen } : null;
}

function periodOf(signals: Signals, channel: string, signs: readonly Report[], end: Return | null): NoLeaderHypothesis {
  const { timeline } = signals;
  const from = signs[0]!.at;
  const until = end?.seen[0]?.at ?? end?.at ?? timeline.at;
  const views = timeline.viewsOf(channel);
  const latest = new Map(views.filter(({ at }) => at <= until - SECOND).map((view) => [view.orderer, view.leader]));
  const consenters = consentersOf(timeline, channel);
  const reporters = uniqueIds(signs.map(({ node }) => node));
  // One orderer that has lost contact with the others does not mean that the channel has no leader.
  const led = [...latest].filter(([orderer, leader]) => leader !== null && !reporters.includes(orderer));
  const isLed = led.length >= quorumOf(consenters.at(from).length, consenters.isBft);
  // The first election belongs to the start, because Raft's first term has no leader.
  const isFirstElection = signs.some(({ says }) => says.has('first_election'));
  const isAtStart = isFirstElection || signs.every(({ node, at }) => at - timeline.lastStart(node, at) < STARTUP_MS);
  const isElected = views.some(({ at, leader }) => leader !== null && at >= signs.at(-1)!.at);
  // Peers do not log when an orderer has a leader again, so only their repeated reports show that the orderer still had none.
  const lasted = (isElected || signs.some(({ kind }) => kind === 'no_leader') ? until : signs.at(-1)!.at) - from;
  const usualMs = !isAtStart ? STALL_MS : isElected ? STARTUP_MS : SETTLING_MS;
  const isOpen = end === null;
  const hasAllLogs = consenters.isComplete && consenters.at(from).every((id) => timeline.hasLog(id));
  const hasNeverHadOne =
    isFirstElection &&
    !views.some(({ leader }) => leader !== null) &&
    timeline.blocks(channel).every(({ number }) => number === 0);
  // If only one orderer lacked a leader, the fault may be its own.
  const orderers = uniqueIds(signs.map((one) => (one.kind === 'delivery_refused' && one.other) || one.node));
  const isOfOne =
    orderers.length === 1 &&
    timeline.isOrderer(orderers[0]!) &&
    (timeline.blockAfter(channel, from) ?? Infinity) - from < APART_MS;
  const values = { nodes: nodeList(reporters), time: timeValue(from) };
  const reported = isOfOne ? TEXTS.reportedOfOne({ ...values, orderer: nodeList(orderers) }) : TEXTS.reported(values);
  const stall = stalledLeader(signals, channel, signs, end);
  return {
    kind: 'no_leader',
    area: 'ordering',
    // Only a critical incident counts against the channel's availability.
    severity: isOfOne && stall === null ? 'error' : 'critical',
    channel,
    nodes: [],
    affectedNodes: reporters,
    from,
    to: end?.at ?? null,
    hasNeverHadOne,
    isLed,
    ...(orderers.length === 1 && { element: { nodes: orderers } }),
    ifHarmless: isLed || (isOpen && isElected) || lasted < usualMs ? 'drop' : null,
    title: (isOpen ? TEXTS.title : isOfOne ? TEXTS.ofOne : TEXTS.ended)({ channel }),
    cause: paragraph(hasNeverHadOne ? TEXTS.never() : reported, (hasAllLogs ? TEXTS.noneFailed : TEXTS.unknownWhy)()),
    observed: 'title',
    remedy: TEXTS.remedy(),
    ...stall,
    evidence: [...signs.map(seenIn), ...(end?.seen ?? [])],
    fit: fitOfStandstill(channel, { from, to: end?.at ?? null }),
  };
}

/** Finds a BFT leader that is running but, according to its followers, does not order their requests. */
function stalledLeader({ timeline, outages }: Signals, channel: string, signs: readonly Report[], end: End | null) {
  const timeouts = signs.filter(isRequestTimeout);
  const logged = timeouts.flatMap(({ at, node, leaderSeat }) =>
    leaderSeat === null ? [] : { at, orderer: node, leader: timeline.names.ofSeat(channel, leaderSeat) },
  );
  // FTL's orderers record their complaints separately, at the time of the view change.
  const recorded = between(timeline.complaints, signs[0]!.at - IN_FLIGHT_MS, signs[0]!.at + IN_FLIGHT_MS);
  const complaints =
    logged.length > 0 ? logged : recorded.filter((one) => one.reason === 'request' && one.channel === channel);
  if (complaints[0] === undefined) {
    return null;
  }
  const leader = { node: complaints[0].leader };
  const nodes = nodeList(uniqueIds(complaints.map(({ orderer }) => orderer)));
  const values = { nodes, leader, time: timeValue(complaints[0].at) };
  const period = { from: signs[0]!.at - SETTLING_MS, to: end?.at ?? null };
  const isOrderer = (id: string) => timeline.isOrderer(id);
  const next = between(timeline.views, period.from, end?.at ?? 0).findLast((one) => one.channel === channel)?.leader;
  // Followers complain about the leader whatever stops the ordering, so blame it only if replacing it helped and nothing else failed.
  const isAtFault =
    (next ?? leader.node) !== leader.node &&
    !outages.some((one) => isOrderer(one.node) && one.node !== leader.node && overlaps(one, period)) &&
    !failedLinksOf(timeline).some((one) => one.ends.every(isOrderer) && overlaps(one, period));
  return {
    // Blame the leader only for complaints in Go's logs. FTL's orderers report their evidence against a leader in a separate record.
    ...(logged.length > 0 && { nodes: isAtFault ? [leader.node] : [], ifHarmless: null }),
    waitingSince: timeouts.reduce((first, { at, waitedMs }) => Math.min(first, at - (waitedMs ?? 0)), signs[0]!.at),
    title: isAtFault ? TEXTS.hadStalled({ leader, channel }) : (end === null ? TEXTS.late : TEXTS.wereLate)(),
    cause: (isAtFault ? TEXTS.complained : TEXTS.waited)(values),
    ...(isAtFault && { observed: { title: TEXTS.wereLate(), nodes: [] }, remedy: TEXTS.askLeader({ leader }) }),
  };
}
