import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { absorb, bestFit, type Hypothesis, nodeList, seenIn, uniqueIds } from '../hypothesis.ts';
import {
  between,
  endOf,
  endOfAll,
  groupsOf,
  isWithin,
  laterEnd,
  MINUTE,
  overlaps,
  type Period,
  SECOND,
} from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { lateBlocks } from '../../outages/observedStates.ts';
import { ledChannels, type NodeHypothesis, nodeIncident } from '../../outages/nodeIncidents.ts';
import { consentersOf, quorumOf } from '../../ordering/consenters.ts';
import { type Cut, cutsOf, isDuring } from '../../ordering/cuts.ts';
import { fitOfLateDelivery, fitOfStandstill } from '../../ordering/orderingFit.ts';
import { isAwayAt, membersOf, quorumLost, standstillsOf, whatFailed } from '../../ordering/quorum.ts';
import { orderedNothing, type Stall, stallsAfter } from '../../ordering/stalls.ts';
import { APART_MS, IN_FLIGHT_MS, SETTLING_MS, STALL_MS } from '../durations.ts';
import { centresOf, cutOff, nodesOf, sentencesOf } from '../nodes/links.ts';
import type { Check } from '../check.ts';
import { theOnly } from '../faultOf.ts';

const TEXTS = defineTexts('incident.cut', {
  title: ['Connections among {nodes} are broken', '{nodes} 之间有连接中断'],
  ended: ['Connections among {nodes} were broken', '{nodes} 之间曾有连接中断'],
  bothEnds: [
    'Both nodes were running, and each reported that the other did not respond.',
    '两端都在运行，并且都报告了对方无响应。',
  ],
  noQuorum: [
    '{needed} of the {count} orderers must all be able to reach each other, and no group of {needed} could.',
    '{count} 个排序节点中必须有 {needed} 个彼此都能访问，而当时没有。',
  ],
  remedy: [
    'Check the network, firewall and DNS among {nodes}. Their logs show a refused connection at once, but an error caused by dropped packets appears only after a minute or more.',
    '检查 {nodes} 之间的网络、防火墙和 DNS。连接被拒绝时，它们的日志会立即给出错误；数据包被丢弃时，则要一分钟或更久之后才会给出。',
  ],
});

/** The incident's ID uses this fixed subject, because the incident's nodes change with each further report. */
const SUBJECT = 'cut';

/** Finds broken connections between BFT consenters, with the blocks that they delay and the quorums that they break. */
export const consenterCut: Check = ({ timeline, outages }) => {
  const hypotheses = outages.map((one) => nodeIncident(timeline, one));
  const groups = groupsOf(
    cutsOf(timeline),
    (first, next) => beganTogether(first, next) || continues(timeline, first, next),
  );
  const { isolated = [], failed = [] } = Object.groupBy(hypotheses, ({ outage }) =>
    outage.isIsolated === true ? 'isolated' : 'failed',
  );
  const lagging = Map.groupBy(isolated, ({ outage: { node, from } }) =>
    groups.findLast((group) => group.some((cut) => cut.ends.includes(node) && isDuring(from, cut))),
  );
  const incidents = groups.map((group) => cutIncident(timeline, group, lagging.get(group) ?? []));
  const absorbed = new Set<Hypothesis>();
  const quorums = uniqueIds(cutsOf(timeline).map(({ channel }) => channel)).flatMap((channel) =>
    lostQuorums(timeline, channel, failed).map((quorum) => {
      const parts = incidents.filter(
        (one) =>
          (one.channel ?? channel) === channel &&
          overlaps(one, quorum) &&
          // A broken link that had already kept a node from receiving its blocks is a separate incident.
          one.from >= quorum.from - (one.severity === 'warning' ? MINUTE : STALL_MS) &&
          Math.min(endOf(one), timeline.at) <= endOf(quorum) + MINUTE &&
          (one.to !== null || quorum.to === null),
      );
      parts.forEach((one) => absorbed.add(one));
      return parts.reduce(absorb, quorum);
    }),
  );
  const isOwn = (stall: Stall) => !quorums.some((one) => one.channel === stall.channel && overlaps(one, stall));
  return [
    ...incidents.flatMap((one, index) =>
      absorbed.has(one) ? [] : stallsAfter(timeline, groups[index]!).filter(isOwn).reduce(withStall, one),
    ),
    ...quorums,
  ];
};

export const isOfCuts = ({ subject }: Hypothesis): boolean => subject === SUBJECT;

const withStall = (hypothesis: Hypothesis, stall: Stall): Hypothesis => ({
  ...absorb(hypothesis, { evidence: [], nodes: [], fit: fitOfStandstill(stall.channel, stall) }),
  severity: 'critical',
  cause: paragraph(hypothesis.cause, orderedNothing(stall.channel, stall.to - stall.from)),
});

const beganTogether = (first: Cut, next: Cut): boolean =>
  overlaps(first, next) &&
  next.from - first.from <= MINUTE &&
  (first.channel === next.channel || first.ends.some((id) => next.ends.includes(id)));

/** Whether both cuts are of the same link, separated only by a restart of one end or by a moment in which the link worked. */
function continues(timeline: Timeline, first: Cut, next: Cut): boolean {
  const hasRestarted = first.ends.some(
    (id) => between(timeline.node(id).starts, first.from, next.from + SECOND).length > 0,
  );
  return (
    first.ends.every((id) => next.ends.includes(id)) &&
    isWithin(next.from, first, 0, hasRestarted ? SETTLING_MS : APART_MS)
  );
}

function cutIncident(timeline: Timeline, cuts: readonly Cut[], lagging: readonly NodeHypothesis[]): Hypothesis {
  const { from } = cuts[0]!;
  const healed = endOfAll(cuts);
  const channels = uniqueIds(cuts.map(({ channel }) => channel));
  const all = nodesOf(cuts);
  const centres = centresOf(cuts);
  const led = (node: string) => ledChannels(timeline, { node, from }).filter((one) => channels.includes(one));
  const centre = centres.find((id) => lagging.some(({ nodes }) => nodes.includes(id))) ?? centres[0];
  const late = [...Map.groupBy(lagging, ({ outage }) => outage.node).values()].map(([first]) =>
    lateBlocks(timeline, first!.outage),
  );
  const withLeader = all.flatMap(led);
  const fits = [
    // A leader that is cut off from too many consenters produces no block.
    ...withLeader.map((channel) =>
      fitOfStandstill(channel, { from, to: timeline.blockAfter(channel, from + IN_FLIGHT_MS) ?? healed }),
    ),
    fitOfLateDelivery(withLeader, { from, to: healed }),
  ];
  const nodes = nodeList(all);
  const hypothesis: Hypothesis = {
    ...cutOff(cuts, centre ?? all[0]!, centres.length === 1 && led(centres[0]!).length > 0),
    ...(centre === undefined && {
      title: (healed === null ? TEXTS.title : TEXTS.ended)({ nodes }),
      remedy: TEXTS.remedy({ nodes }),
    }),
    area: 'ordering',
    severity: lagging.length > 0 ? 'error' : 'warning',
    channel: theOnly(channels),
    subject: SUBJECT,
    to: lagging.map(({ to }) => to ?? healed).reduce(laterEnd, healed),
    cause: paragraph(...sentencesOf(cuts), TEXTS.bothEnds(), ...late),
    fit: (transaction) => bestFit(fits.map((fit) => fit(transaction))),
  };
  return lagging.reduce(absorb, hypothesis);
}

/** Whether no broken link is left once at most `spare` consenters are set aside. */
function canAvoid(cuts: readonly Cut[], spare: number): boolean {
  const without = (id: string) => cuts.filter(({ ends }) => !ends.includes(id));
  return cuts[0] === undefined || (spare > 0 && cuts[0].ends.some((id) => canAvoid(without(id), spare - 1)));
}

/** Periods in which enough consenters were running, but too few of them could all reach each other. */
function lostQuorums(timeline: Timeline, channel: string, outages: readonly NodeHypothesis[]): Hypothesis[] {
  const consenters = consentersOf(timeline, channel);
  const all = cutsOf(timeline).filter((cut) => cut.channel === channel);
  const members = membersOf(timeline, channel, outages);
  const stateAt = (at: number) => {
    const count = consenters.at(at).length;
    const needed = quorumOf(count, true);
    const away = members.filter((one) => isAwayAt(timeline, one, at) && one.to !== at);
    const absent = uniqueIds(away.map(({ outage }) => outage.node));
    const cuts = all.filter((cut) => isWithin(at, cut) && cut.to !== at && !cut.ends.some((id) => absent.includes(id)));
    const spare = count - needed - absent.length;
    return { count, needed, away, isLost: spare >= 0 && !canAvoid(cuts, spare) };
  };
  const describe = ({ from, to, back }: Period & { readonly back: number }): Hypothesis => {
    const { count, needed, away } = stateAt(from);
    const cuts = all.filter((cut) => cut.from < back && endOf(cut) > from);
    return {
      ...quorumLost(channel, { from, to }),
      nodes: uniqueIds([...nodesOf(cuts), ...away.flatMap(({ nodes }) => nodes)]),
      cause: paragraph(TEXTS.noQuorum({ count, needed }), ...sentencesOf(cuts), ...away.map(whatFailed)),
      remedy: paragraph(TEXTS.remedy({ nodes: nodeList(nodesOf(cuts)) }), ...away.map(({ remedy }) => remedy)),
      evidence: cuts.map(({ reports }) => seenIn(reports[0]!)),
    };
  };
  return standstillsOf(timeline, channel, [...all, ...members], (at) => stateAt(at).isLost).map(describe);
}
