import { mspIdOf } from '#trace/organizationOf.ts';
import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import { absorb, type Hypothesis, spanning } from '../hypothesis.ts';
import { nodeList, seenIn } from '../../signals/seen.ts';
import { theOnly, uniqueIds } from '../../basics/distinct.ts';
import { between, endOf, groupsOf, isWithin, MINUTE, type Period, SECOND, timeValue } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { NodeHypothesis } from '../ofNodes/nodeIncidents.ts';
import { keptUp } from '../../signals/lags.ts';
import { reasonOf } from '../ofNodes/outageCase.ts';
import { isOnlyProbed, probeFailuresIn, type Symptom } from '../../outages/symptoms.ts';
import { neverReached } from '../../reach/newAddresses.ts';
import { consentersOf, quorumOf } from '../../signals/consenters.ts';
import { fitOfStandstill, withStandstill } from './orderingFit.ts';
import { APART_MS, IN_FLIGHT_MS, NOTICE_MS, REPORT_HOLDS_MS } from '../../signals/durations.ts';
import { stressing } from '../briefCause.ts';
import { REMEDIES } from '../ofNodes/outageTexts.ts';
import { mutualCutsOf } from '../../reach/cuts.ts';
import { describeLinks, nodesOf } from '../../reach/describeLinks.ts';
import type { Link } from '../../reach/matrix.ts';
import { PROBE_TEXTS } from '../probeTexts.ts';

const TEXTS = defineTexts('incident.quorum', {
  title: ['Nothing can be ordered on {channel}: the quorum is lost', '通道 {channel} 无法排序：已失去法定人数'],
  ended: ['The ordering service of {channel} lost its quorum', '通道 {channel} 的排序服务曾失去法定人数'],
  ofAll: ['Nothing can be ordered: the quorum is lost', '无法排序：已失去法定人数'],
  endedOfAll: ['The ordering service lost its quorum', '排序服务曾失去法定人数'],
  failures: ['Errors about {nodes}', '出现与 {nodes} 有关的错误'],
  oneResponds: [
    '1 of {count} orderers responds, and {needed} are needed.',
    '{count} 个排序节点中有 1 个响应，需要 {needed} 个。',
  ],
  respond: [
    '{responding} of {count} orderers respond, and {needed} are needed.',
    '{count} 个排序节点中有 {responding} 个响应，需要 {needed} 个。',
  ],
  responded: [
    '{responding} of {count} orderers responded, and {needed} are needed.',
    '{count} 个排序节点中有 {responding} 个响应，需要 {needed} 个。',
  ],
  atMost: [
    'At most {responding} of {count} orderers respond, and {needed} are needed.',
    '{count} 个排序节点中最多有 {responding} 个响应，需要 {needed} 个。',
  ],
  noQuorum: [
    '{needed} of the {count} orderers must all be able to reach each other, and no group of {needed} could.',
    '{count} 个排序节点中必须有 {needed} 个彼此都能访问，而当时没有。',
  ],
  asLogged: [
    'The channel’s configuration was not collected, so FTL counts the orderers that the logs mention.',
    '未收集到通道配置，因此这些是日志中提到的排序节点。',
  ],
  oneWitness: [
    'Only {node} reported this, so the fault may be in the network on that side.',
    '只有 {node} 报告了这一情况，因此故障也可能出在报告方一侧的网络。',
  ],
  since: ['{what} (from {time})', '{what}（自 {time} 起）'],
  suspected: ['{what} (suspected, from {time})', '{what}（疑似，自 {time} 起）'],
  separator: ['; ', '；'],
  failed: ['{faults}.', '{faults}。'],
  added: [
    'An update had added {nodes} to the consenters, but no collected log shows that any node has reached it.',
    '一次配置更新已将 {nodes} 加入共识节点，但已采集的日志均未显示此后曾连通。',
  ],
  startFirst: [
    'Start {nodes} or make it reachable, or remove it from the consenters. Stop no other orderer until then.',
    '请启动 {nodes} 或使其可访问，或将其从共识节点中移除。在此之前不要停止其他排序节点。',
  ],
  start: ['Start or reconnect at least {count} of {nodes}.', '启动或重新连接 {nodes} 中的至少 {count} 个。'],
  repair: [
    'Repair the channel on {nodes}. The incident of each orderer gives its cause. No consenter can be replaced until the quorum is back.',
    '请修复 {nodes} 上的通道。各排序节点的故障给出了原因。在恢复法定人数之前无法替换共识节点。',
  ],
  lookAt: [
    'Find out why {nodes} failed at the same time. Run the orderers on separate hosts, and stop only one orderer at a time.',
    '查明 {nodes} 为何同时故障。请在不同的主机上运行排序节点，并且一次只停止一个。',
  ],
  none: ['No orderer of {channel} could order at that time.', '当时通道 {channel} 没有任何排序节点能够排序。'],
  only: [
    'It is the only orderer of {channel}, so nothing can be ordered without it.',
    '它是通道 {channel} 唯一的排序节点，没有它就无法排序。',
  ],
});

/** Merges the outages that broke a channel's quorum into one incident. */
export function withLostQuorums(timeline: Timeline, hypotheses: readonly NodeHypothesis[]): Hypothesis[] {
  const quorums: Hypothesis[] = [];
  const kept = new Map<NodeHypothesis, Hypothesis>(hypotheses.map((one) => [one, one]));
  for (const channel of timeline.channels) {
    const consenters = consentersOf(timeline, channel);
    for (const { period, away } of standstills(timeline, channel, hypotheses)) {
      // Without logs, blocks have no times. A transaction that was committed meanwhile shows that only FTL lost the orderers.
      const committedAt = () =>
        timeline.evidence.firstSuccess({ after: period.from + APART_MS, channel, isCommitted: true });
      const until = Math.min(endOf(period) - NOTICE_MS, period.from + NOTICE_MS);
      if (away.some(({ outage }) => isOnlyProbed(outage.symptoms)) && (committedAt() ?? Infinity) < until) {
        continue;
      }
      const isAlone = consenters.at(period.from).length === 1;
      if (isAlone || consenters.isOnKafkaAt(period.from)) {
        // On Kafka, the last orderer to fail stops the channel.
        const only = isAlone ? away[0]! : away.reduce((a, b) => (b.from > a.from ? b : a));
        const known = withStandstill(kept.get(only) ?? only, channel, period);
        const cause = stressing(known.cause, (isAlone ? TEXTS.only : TEXTS.none)({ channel }));
        // Call it critical only if the configuration is known, because otherwise there may be orderers that no log names.
        kept.set(only, consenters.isComplete ? { ...known, severity: 'critical', cause } : known);
        continue;
      }
      // Without the configuration there may be more orderers than the logs name, so the loss of one proves nothing.
      if (!consenters.isComplete && uniqueIds(away.map(({ outage }) => outage.node)).length < 2) {
        continue;
      }
      let quorum = lostQuorum(timeline, channel, period, away);
      for (const hypothesis of away) {
        // An orderer without a collected log counts as back with the quorum, because its return may leave no record.
        const { node, symptoms } = hypothesis.outage;
        const isOnlyHeardOf =
          !timeline.hasLog(node) && probeFailuresIn(symptoms).length === 0 && symptoms.at(-1)!.at < endOf(period);
        const isBack =
          isOnlyHeardOf || endOf(hypothesis) <= endOf(period) + NOTICE_MS || timeline.at < endOf(period) + APART_MS;
        if (hypothesis.from >= period.from - NOTICE_MS && isBack && (commonReason(away) || !hasOwnCause(hypothesis))) {
          quorum = { ...absorb(quorum, hypothesis), from: Math.min(quorum.from, hypothesis.from) };
          kept.delete(hypothesis);
        }
      }
      quorums.push(quorum);
    }
  }
  return [...kept.values(), ...acrossChannels(timeline, quorums)];
}

/** Merges a fault that the same orderers have on every channel. Fewer channels stay apart, because no channel means all channels. */
export function acrossChannels(timeline: Timeline, faults: readonly Hypothesis[]): Hypothesis[] {
  const until = ({ to }: Period) => to ?? timeline.at;
  const areAlike = (a: Hypothesis, b: Hypothesis) =>
    a.severity === b.severity &&
    a.nodes.join() === b.nodes.join() &&
    Math.max(Math.abs(a.from - b.from), Math.abs(until(a) - until(b))) <= NOTICE_MS;
  const openFirst = faults.toSorted((a, b) => Number(b.to === null) - Number(a.to === null) || a.from - b.from);
  return groupsOf(openFirst, areAlike).flatMap((group) => {
    const all = { ...group.reduce(spanning), channel: null };
    const title = all.kind === 'quorum_lost' ? (all.to === null ? TEXTS.ofAll : TEXTS.endedOfAll)() : all.title;
    return uniqueIds(group.map(({ channel }) => channel)).length < Math.max(2, timeline.channels.length)
      ? group
      : Object.assign(all, { title });
  });
}

/** Whether the remedy involves more than starting the orderer. */
const hasOwnCause = ({ outage }: NodeHypothesis): boolean => outage.own.some(({ kind }) => kind !== 'stopped');

/** The reason that all these orderers gave for their failures. Stopped channels have their own remedy. */
function commonReason(away: readonly NodeHypothesis[]) {
  const reasons = away.map(({ kind, reports }) =>
    reports && kind !== 'channel_stopped' ? reasonOf(reports.at(-1)!) : null,
  );
  return reasons.length > 1 && reasons.every((one) => one?.id === reasons[0]?.id) ? reasons[0] : null;
}

/** The outages that make one of the channel's consenters unavailable. */
const membersOf = (timeline: Timeline, channel: string, all: readonly NodeHypothesis[]): NodeHypothesis[] =>
  all
    .filter(({ outage }) => !outage.isBrief && consentersOf(timeline, channel).at(outage.from).includes(outage.node))
    // An orderer that only writes its blocks late still votes.
    .filter(
      ({ kind, outage }) =>
        kind !== 'peer_behind' || outage.symptoms.length > outage.lags.length + probeFailuresIn(outage.symptoms).length,
    )
    // An orderer that has lost the leader of one channel may still work on the others.
    .filter(({ kind, outage }) => kind !== 'node_cut_off' || !keptUp(timeline, outage, channel))
    .filter((one) => one.kind !== 'channel_stopped' || (one.channel ?? channel) === channel);

/** Whether no broken link is left once at most `spare` consenters are set aside. */
function canAvoid(cuts: readonly Link[], spare: number): boolean {
  const without = (id: string) => cuts.filter(({ ends }) => !ends.includes(id));
  return cuts[0] === undefined || (spare > 0 && cuts[0].ends.some((id) => canAvoid(without(id), spare - 1)));
}

/**
 * The periods without a block in which too many orderers were unavailable. With `cuts`, returns instead the periods in which enough of them
 * ran, but could not all reach each other. `back` is the time when enough of the faults had ended.
 */
function standstills(timeline: Timeline, channel: string, outages: readonly NodeHypothesis[], cuts: Link[] = []) {
  const consenters = consentersOf(timeline, channel);
  const members = membersOf(timeline, channel, outages);
  const isLost = (at: number, since: number) => {
    const count = consenters.at(since).length;
    const away = members.filter((one) => isAwayAt(timeline, one, cuts.length > 0 ? at : since) && endOf(one) > at);
    const absent = new Set([...away.map(({ outage }) => outage.node), ...neverReached(timeline, channel, since)]);
    const spare = count - absent.size - (consenters.isOnKafkaAt(since) ? 1 : quorumOf(count, consenters.isBft));
    const broken = cuts.filter((cut) => cut.from <= at && at < endOf(cut) && !cut.ends.some((id) => absent.has(id)));
    return cuts.length > 0 ? spare >= 0 && !canAvoid(broken, spare) : spare < 0 && away.length > 0;
  };
  const changes = [...members, ...cuts].flatMap(({ from, to }) => [from, to ?? from]).toSorted((a, b) => a - b);
  const found: { period: Period; back: number; away: NodeHypothesis[] }[] = [];
  for (const from of changes) {
    if (isLost(from, from) && !found.some(({ period }) => isWithin(from, period))) {
      const back = changes.find((at) => at > from && !isLost(at, from)) ?? Infinity;
      // The times of faults are not exact enough to prove a shorter overlap.
      const period = back - from < SECOND ? null : standstillFrom(timeline, channel, from, back);
      if (period !== null) {
        const until = Math.min(endOf(period), back);
        const away = members.filter((one) => (one.from > from ? one.from < until : isAwayAt(timeline, one, from)));
        found.push({ period, back, away });
      }
    }
  }
  return found;
}

/** The quorums of BFT channels that broken links have split. */
export const splitQuorums = (timeline: Timeline, outages: readonly NodeHypothesis[]): Hypothesis[] =>
  [...Map.groupBy(mutualCutsOf(timeline), ({ channel }) => channel!)].flatMap(([channel, all]) =>
    standstills(timeline, channel, outages, all).map(({ period, back, away }) => {
      const count = consentersOf(timeline, channel).at(period.from).length;
      const cuts = all.filter((cut) => cut.from < back && endOf(cut) > period.from);
      const [ends, needed] = [nodesOf(cuts), quorumOf(count, true)];
      return Object.assign(quorumLost(channel, period), {
        nodes: uniqueIds([...ends, ...away.flatMap(({ nodes }) => nodes)]),
        cause: paragraph(TEXTS.noQuorum({ count, needed }), describeLinks(cuts), whatFailed(away)),
        remedy: paragraph(REMEDIES.networkAmong({ nodes: nodeList(ends) }), ...away.map(({ remedy }) => remedy)),
        evidence: cuts.map(({ reports }) => seenIn(reports[0]!)),
      });
    }),
  );

/** The time without a block after a quorum was lost; null if it is too short. @param back when enough orderers worked again */
function standstillFrom(timeline: Timeline, channel: string, from: number, back: number): Period | null {
  // A block proves a quorum, whatever the outages suggest. The last block may have been agreed just before the loss.
  const next = timeline.blockAfter(channel, from + IN_FLIGHT_MS) ?? Infinity;
  const isIdle = back !== Infinity && between(timeline.blocks(channel), back, back + NOTICE_MS).length === 0;
  const to = isIdle ? Math.min(back, next) : next;
  if (to === Infinity) {
    return timeline.at >= from ? { from, to: null } : null;
  }
  return Math.min(to, timeline.at) - from >= APART_MS ? { from, to } : null;
}

export const quorumLost = (channel: string, period: Period) =>
  ({
    kind: 'quorum_lost',
    area: 'ordering',
    severity: 'critical',
    channel,
    ...period,
    title: (period.to === null ? TEXTS.title : TEXTS.ended)({ channel }),
    fit: fitOfStandstill(channel, period),
  }) as const;

export function whatFailed(faults: readonly Hypothesis[]): Text | null {
  const parts = faults.map(({ title, from, wouldTell }) =>
    (wouldTell ? TEXTS.suspected : TEXTS.since)({ what: title, time: timeValue(from) }),
  );
  return parts.length === 0 ? null : TEXTS.failed({ faults: { parts, separator: TEXTS.separator() } });
}

/** An orderer without a collected log may have recovered unnoticed, so old complaints do not prove that it is still unavailable. */
export function isAwayAt(timeline: Timeline, hypothesis: NodeHypothesis, at: number): boolean {
  const { node, symptoms } = hypothesis.outage;
  const isKnown = (one: Symptom) =>
    one.type !== 'complaint' ||
    one.isStanding === true ||
    // A complaint about silence holds only for a minute, because no node reports when a silent orderer responds again.
    isWithin(one.at, { from: at, to: at }, one.failure === 'silent' ? MINUTE : REPORT_HOLDS_MS, REPORT_HOLDS_MS);
  const { life, contacts } = timeline.node(node);
  // A contact by another node overrides the complaint, because a gateway repeats an old "connection refused" until it reconnects.
  const isReached = between(contacts, at, Math.min(at + APART_MS, symptoms.at(-1)!.at)).length > 0;
  return isWithin(at, hypothesis) && (life.length > 0 || (symptoms.some(isKnown) && !isReached));
}

function lostQuorum(timeline: Timeline, channel: string, period: Period, away: readonly NodeHypothesis[]): Hypothesis {
  const consenters = consentersOf(timeline, channel);
  const isOpen = period.to === null;
  const unstarted = neverReached(timeline, channel, period.from);
  const nodes = uniqueIds([...away.map(({ outage }) => outage.node), ...unstarted]);
  const all = consenters.at(period.from);
  const count = all.length;
  const needed = quorumOf(count, consenters.isBft);
  const stillAway = away.map(({ to, outage }) => (to === null ? outage.node : null));
  const absent = isOpen ? uniqueIds([...stillAway, ...unstarted]) : nodes;
  const responding = count - absent.length;
  // An orderer whose channel has stopped is already running, so starting it is not the remedy.
  const failed = absent.filter((id) =>
    away.some(({ kind, to, outage }) => kind === 'channel_stopped' && to === null && outage.node === id),
  );
  const down = absent.filter((id) => !failed.includes(id));
  const start = TEXTS.start({ count: Math.min(needed - responding, down.length), nodes: nodeList(down) });
  const remedy =
    failed.length === 0 ? start : paragraph(down.length > 0 ? start : null, TEXTS.repair({ nodes: nodeList(failed) }));
  // The other orderers may never have been called, so their state may be unknown.
  const isKnown = all.every((id) => absent.includes(id) || timeline.nextLife(id, period.from + SECOND) !== null);
  const current = !isKnown ? TEXTS.atMost : responding === 1 ? TEXTS.oneResponds : TEXTS.respond;
  const tally = isOpen ? current : TEXTS.responded;
  // A node that is cut off also reports all others as unreachable. If only some refuse its connections, it did reach their hosts.
  const witnesses = away
    .flatMap(({ outage }) => outage.symptoms)
    .map((one) => (one.type === 'complaint' && (one.failure !== 'refused' || nodes.length === count) ? one.by : null));
  // The peers of one organisation often share their connection to the orderers.
  const side = theOnly(witnesses.map((id) => (id && timeline.isPeer(id) ? (mspIdOf(id) ?? id) : id)));
  const reason = commonReason(away);
  const added = unstarted.length === 0 ? null : TEXTS.added({ nodes: nodeList(unstarted) });
  const caveat = consenters.isComplete || side !== null ? null : TEXTS.asLogged();
  return {
    ...quorumLost(channel, period),
    ...(away.some(({ outage }) => isOnlyProbed(outage.symptoms)) && { wouldTell: PROBE_TEXTS.onlyProbed() }),
    ...(side !== null && { wouldTell: TEXTS.oneWitness({ node: nodeList(uniqueIds(witnesses)) }) }),
    nodes,
    observed: { title: TEXTS.failures({ nodes: nodeList(nodes) }), nodes },
    cause: paragraph(tally({ responding, count, needed }), reason?.cause ?? null, whatFailed(away), added, caveat),
    remedy:
      reason?.remedy ??
      (isOpen ? remedy : (added ? TEXTS.startFirst : TEXTS.lookAt)({ nodes: nodeList(added ? unstarted : nodes) })),
    evidence: away.flatMap(({ evidence }) => evidence.slice(0, 1)),
  };
}
