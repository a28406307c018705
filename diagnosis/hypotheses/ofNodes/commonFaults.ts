import { defineTexts, paragraph } from '#trace/texts/templates.ts';
import { exitAt } from '../../signals/containers.ts';
import type { Timeline } from '../../signals/timeline.ts';
import { type Hypothesis, spanning } from '../hypothesis.ts';
import { nodeList } from '../../signals/seen.ts';
import { theOnly, uniqueIds } from '../../basics/distinct.ts';
import { isOfNode, type NodeHypothesis, unresponsive } from './nodeIncidents.ts';
import { whatFailed } from '../ofOrdering/quorum.ts';
import { isOnlyHeardOf } from './outageCase.ts';
import { REMEDIES } from './outageTexts.ts';
import { isOfLag } from '../../outages/symptoms.ts';
import { NOTICE_MS, SETTLING_MS, STALL_MS } from '../../signals/durations.ts';
import { between, endOf, groupsOf, isWithin, MINUTE, overlaps, runsBy, SECOND } from '../../signals/time.ts';

const TEXTS = defineTexts('incident.common', {
  behind: ['{nodes} are behind', '{nodes} 落后'],
  fellBehind: ['{nodes} fell behind', '{nodes} 曾落后'],
  together: [
    '{nodes} committed blocks late at the same time. The cause is unknown.',
    '{nodes} 在同一时间延迟提交区块。原因未知。',
  ],
  failed: ['{nodes} became unreachable at the same time', '{nodes} 同时变得无法访问'],
  wentDown: ['{nodes} went down at the same time', '{nodes} 同时宕机'],
  shared: [
    'They became unavailable within seconds of each other, as happens when a shared host or network fails.',
    '它们在几秒之内相继不可用，可能是共用的主机或网络发生了故障。',
  ],
  lookAtShared: [
    'Check what {nodes} share: a host, its power or its network.',
    '检查 {nodes} 共用的部分：主机、电源或网络。',
  ],
});

/** Whether the node was running and only lacked blocks. */
export const isStarved = (one: Hypothesis): one is NodeHypothesis =>
  isOfNode(one) && one.outage.starts.length === 0 && one.outage.symptoms.every(isOfLag);

const isPlainLag = (one: Hypothesis): boolean => one.kind === 'peer_behind' && isStarved(one);

/** Merges the incidents of peers that fall behind together, because they have a common cause. */
export function withCommonLags(hypotheses: readonly Hypothesis[]): Hypothesis[] {
  const groups = groupsOf(
    hypotheses.filter(isPlainLag),
    (other, hypothesis) =>
      other.channel === hypothesis.channel &&
      isWithin(hypothesis.from, other, 0, SETTLING_MS) &&
      (other.to !== null || hypothesis.from - other.from < MINUTE),
  );
  return [...hypotheses.filter((hypothesis) => !isPlainLag(hypothesis)), ...groups.map(commonLag)];
}

const joined = (group: readonly Hypothesis[]): Hypothesis => ({
  ...group.reduce(spanning),
  nodes: uniqueIds(group.flatMap(({ nodes }) => nodes)),
});

function commonLag(group: readonly Hypothesis[]): Hypothesis {
  const all = joined(group);
  if (all.nodes.length === 1) {
    return group.reduce(relapsed);
  }
  const nodes = nodeList(all.nodes);
  const title = (all.to === null ? TEXTS.behind : TEXTS.fellBehind)({ nodes });
  const denied = group.find((one) => 'reports' in one);
  const { cause, remedy } = denied ?? { cause: TEXTS.together({ nodes }), remedy: REMEDIES.catchUp({ node: nodes }) };
  return { ...all, relapses: group.length - all.nodes.length, title, cause, remedy };
}

/** Merges the incidents of nodes that vanish at the same time, unless one node outlived the other, or one froze and the other died. */
export function withCommonFailures(timeline: Timeline, hypotheses: readonly Hypothesis[]): Hypothesis[] {
  // Leave out nodes that logged a fault. Also leave out requested stops, because a rollout stops several nodes at once.
  const isUnexplained = (one: Hypothesis): one is NodeHypothesis =>
    isOfNode(one) &&
    one.basis !== 'blocks' &&
    one.outage.own.every(({ kind }) => kind === 'behind') &&
    exitAt(timeline, one.outage.node, one.from)?.requestedAt === undefined;
  const groups = groupsOf(
    hypotheses.filter(isUnexplained).toSorted((a, b) => a.outage.from - b.outage.from),
    (a, b) =>
      a.outage.node !== b.outage.node &&
      overlaps(a.outage, b.outage) &&
      b.outage.from - a.outage.from <= STALL_MS &&
      between(timeline.node(b.outage.node).life, a.outage.from + SECOND, b.outage.from).length === 0 &&
      (a.kind === b.kind || [a.kind, b.kind].includes('node_unreachable')),
  );
  const common = groups.map((group) => (group.length === 1 ? group[0]! : commonFailure(timeline, group)));
  return [...hypotheses.filter((one) => !isUnexplained(one)), ...common];
}

function commonFailure(timeline: Timeline, group: readonly NodeHypothesis[]): Hypothesis {
  const all = joined(group);
  const nodes = nodeList(all.nodes);
  const kind = theOnly(group.map((one) => one.kind)) ?? 'node_unreachable';
  const areDown = kind === 'node_down' && !group.some(({ outage }) => isOnlyHeardOf(timeline, outage));
  const open = group.filter(({ to }) => to === null);
  const wouldTell = group.find((one) => one.wouldTell)?.wouldTell;
  return {
    ...all,
    ...(wouldTell && { wouldTell }),
    observed: open.length === 1 ? open[0]!.observed! : unresponsive(all.nodes),
    kind,
    area: group.some(({ area }) => area === 'ordering') ? 'ordering' : 'peers',
    channel: theOnly(group.map(({ channel }) => channel)),
    subject: group[0]!.nodes[0]!,
    title: open.length === 1 ? open[0]!.title : (areDown ? TEXTS.wentDown : TEXTS.failed)({ nodes }),
    cause: paragraph(whatFailed(group), TEXTS.shared()),
    remedy: paragraph(TEXTS.lookAtShared({ nodes }), ...open.map(({ remedy }) => remedy)),
  };
}

/** Merges repeated outages of a peer whose log is not collected. Its restarts are unknown, and other nodes only lose contact repeatedly. */
export function withRelapses(timeline: Timeline, hypotheses: readonly Hypothesis[]): Hypothesis[] {
  const hasNoLog = (one: Hypothesis) =>
    isOfNode(one) && one.area === 'peers' && one.ifHarmless !== 'drop' && !timeline.hasLog(one.outage.node);
  const runs = runsBy(hypotheses.filter(hasNoLog), ['nodes', 'kind'], (a, b) => b.from - endOf(a) > NOTICE_MS);
  return [...hypotheses.filter((one) => !hasNoLog(one)), ...runs.map((run) => run.reduce(relapsed))];
}

/** Continues an incident with a recurrence of its fault. */
export function relapsed(first: Hypothesis, next: Hypothesis): Hypothesis {
  const { title, remedy, observed } = first.severity === 'critical' && next.severity !== 'critical' ? first : next;
  return {
    ...spanning(first, next),
    title,
    remedy,
    ...(observed && { observed }),
    relapses: (first.relapses ?? 0) + 1,
  };
}
