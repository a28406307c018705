import { MINUTE_MS, SECOND_MS } from '#base/timeUnits.ts';
import { theOnly, uniqueIds } from '../basics/distinct.ts';
import { allMembers, type Group, including, membersBy, spanning } from '../observations/group.ts';
import { factOf, type Observation } from '../observations/observation.ts';
import { lastLifeBefore } from '../outages/onsets.ts';
import type { Outage } from '../outages/outage.ts';
import { withoutSecondNames } from '../signals/consenters.ts';
import { exitAt } from '../signals/containers.ts';
import { BRIEF_MS, NOTICE_MS, SETTLING_MS, STALL_MS } from '../signals/durations.ts';
import { between, endOf, isWithin, overlaps } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { isPlainLag } from './sameFault.ts';

/** A group, and what it has become by the joining of another one. */
export interface Join {
  readonly root: Group;
  readonly joined: Group;
}

/** Joins a group with an earlier one that has the same fault: again at the same place, or at another node at the same time. */
export function joinedToEqual(timeline: Timeline, next: Group, earlier: readonly Group[]): Join | undefined {
  for (const root of earlier.filter(({ type }) => type === next.type)) {
    const parts = [root.main, ...membersBy(root, 'together')];
    const [isLag, hasSameNodes] = [lagsWith(root, next), next.nodes.every((id) => root.nodes.includes(id))];
    if (isRelapse(timeline, root, next) || (isLag && hasSameNodes)) {
      return { root, joined: relapsed(root, next) };
    }
    if (isLag || parts.some((part) => vanishedTogether(timeline, part, next))) {
      return { root, joined: together(timeline, root, next) };
    }
  }
  return undefined;
}

/** Peers that fall behind together have a common cause. */
const lagsWith = (root: Group, next: Group): boolean =>
  [root, next].every(isPlainLag) &&
  root.channel === next.channel &&
  isWithin(next.from, root, 0, SETTLING_MS) &&
  (root.to !== null || next.from - root.from < MINUTE_MS);

/** The outage of a node that logged no fault. Requested stops do not count, because a rollout stops several nodes at once. */
function unexplainedOutage(timeline: Timeline, one: Observation): Outage | undefined {
  const fact = factOf(one, 'outage');
  const isUnexplained =
    fact !== undefined &&
    fact.state.basis !== 'blocks' &&
    fact.outage.own.every(({ kind }) => kind === 'behind') &&
    exitAt(timeline, fact.outage.node, one.from)?.requestedAt === undefined;
  return isUnexplained ? fact.outage : undefined;
}

/** Whether nodes vanished at the same time, unless one node outlived the other, or one froze and the other died. */
function vanishedTogether(timeline: Timeline, first: Observation, next: Observation): boolean {
  const [a, b] = [first, next].map((one) => unexplainedOutage(timeline, one));
  return (
    a !== undefined &&
    b !== undefined &&
    a.node !== b.node &&
    overlaps(a, b) &&
    (Math.abs(b.from - a.from) <= STALL_MS || fellSilentWith(timeline, a, b)) &&
    between(timeline.node(b.node).life, a.from + SECOND_MS, b.from).length === 0 &&
    (first.kind === next.kind || [first.kind, next.kind].includes('node_unreachable'))
  );
}

/**
 * A host that fails closes no connection, so its nodes are missed at different times. Their logs still end together. A node's silence
 * counts only if most nodes of its kind had something to log.
 */
function fellSilentWith(timeline: Timeline, first: Outage, next: Outage): boolean {
  const [since, last] = [lastLifeBefore(timeline, first), lastLifeBefore(timeline, next)];
  const { names } = timeline;
  const siblings = timeline.nodes.filter(
    ({ id }) => names.kindOf(id) === names.kindOf(next.node) && timeline.lastLife(id, next.from) > last - BRIEF_MS,
  );
  const { silent = [], logging = [] } = Object.groupBy(siblings, ({ id }) =>
    timeline.lastLife(id, next.from) > last + BRIEF_MS ? 'logging' : 'silent',
  );
  return Math.abs(last - since) <= BRIEF_MS && next.from - first.from <= NOTICE_MS && logging.length >= silent.length;
}

/** Joins a node with the lost quorum whose orderers vanished together with it. A node that stays away longer keeps its own incident. */
export function joinedToQuorum(timeline: Timeline, one: Group, groups: readonly Group[]): Join | undefined {
  const root = groups.find(
    (quorum) =>
      quorum.type === 'quorum' &&
      Math.min(endOf(one), timeline.at) <= endOf(quorum) + NOTICE_MS &&
      allMembers(quorum).some(({ group, relation }) => relation === 'quorum' && vanishedTogether(timeline, group, one)),
  );
  return (
    root && {
      root,
      joined: {
        ...including(root, one, 'together'),
        channel: theOnly([root.channel, one.channel]),
        nodes: nodesOfBoth(timeline, root, one),
      },
    }
  );
}

const nodesOfBoth = (timeline: Timeline, root: Group, next: Group): string[] =>
  withoutSecondNames(timeline, uniqueIds([...root.nodes, ...next.nodes]));

const together = (timeline: Timeline, root: Group, next: Group): Group => ({
  ...spanning(root, next, 'together'),
  kind: root.kind === next.kind ? root.kind : 'node_unreachable',
  area: next.area === 'ordering' ? 'ordering' : root.area,
  channel: theOnly([root.channel, next.channel]),
  nodes: nodesOfBoth(timeline, root, next),
  isAmbiguous: root.isAmbiguous || next.isAmbiguous || false,
  ...(!isPlainLag(root) && { subject: root.main.nodes[0]! }),
});

/** Whether a fault returned soon after its end. A node whose log is collected shows its own restarts instead. */
function isRelapse(timeline: Timeline, root: Group, next: Group): boolean {
  const isUnlogged = (one: Group) =>
    one.area === 'peers' && one.ifHarmless !== 'drop' && !timeline.hasLog(one.nodes[0]!);
  const isSame =
    root.type === 'outage'
      ? [root, next].every(isUnlogged)
      : ['leaderless', 'errors', 'conflicts'].includes(root.type) && root.subject === next.subject;
  const pause = next.from - (root.openUntil === undefined ? endOf(root) : (root.openUntil ?? Infinity));
  return (
    isSame &&
    root.kind === next.kind &&
    root.nodes.join() === next.nodes.join() &&
    root.from <= next.from &&
    pause <= NOTICE_MS
  );
}

function relapsed(root: Group, next: Group): Group {
  const { openUntil: _earlier, ...all } = spanning(root, next, 'relapse');
  const { openUntil } = next;
  return { ...all, ...(openUntil !== undefined && { openUntil }), relapses: (root.relapses ?? 0) + 1 };
}
