import type { ContainerFact } from '../observations/facts.ts';
import { type Group, groupOf } from '../observations/group.ts';
import { isOfType, type Observation } from '../observations/observation.ts';
import { absencesOf } from '../observations/ofCalls/absences.ts';
import { withLostQuorums } from '../observations/ofOrdering/quorum.ts';
import type { Signals } from '../observations/signals.ts';
import { wasStoppedAlone } from '../outages/tearDowns.ts';
import { withoutRefuted } from '../refutations/withoutRefuted.ts';
import type { Timeline } from '../signals/timeline.ts';
import { withHarms } from './assignHarms.ts';
import { joinRoots, joinStarved } from './joinRoots.ts';
import { isNovelty, withNovelties } from './notices.ts';
import { withPlatformEvent } from './platformEvents.ts';
import { idleGateways, untracedHarms } from './untracedCalls.ts';

/**
 * Groups the observations so that one group remains for each fault. Each harm ends up in a group. No check has run yet, so no guess
 * decides what belongs together.
 */
export function relate(signals: Signals, observations: readonly Observation[]): Group[] {
  const { timeline } = signals;
  const ofPlatform = observations.filter((one) => isOfType(one, 'container'));
  const withEvents = (groups: readonly Group[], ...proofs: ContainerFact['proves'][]) =>
    proofs
      .flatMap((proof) => ofPlatform.filter(({ fact }) => fact.proves === proof))
      .reduce((known, added) => withPlatformEvent(timeline, known, added), groups);
  // Relate starved nodes first, so that an orderer that only waits for a failed leader does not count against the quorum.
  const outages = joinStarved(timeline, observations.filter(({ type }) => type === 'outage').map(groupOf));
  const ofNodes = [
    ...withLostQuorums(
      timeline,
      outages.filter((one) => isOfType(one, 'outage')),
      (loss) => withoutRefuted(signals, [loss]).length === 0,
    ),
    ...observations.filter((one) => one.type !== 'outage' && one.type !== 'container' && !isNovelty(one)),
  ];
  const groups = withHarms(signals, withEvents(ofNodes.map(groupOf), 'failure', 'reason'));
  groups.push(...untracedHarms(signals, groups).map(groupOf));
  groups.push(...[...idleGateways(timeline, groups), ...absencesOf(timeline)].map(groupOf));
  // The observations of calls exist only now, so they have yet to be tested against contrary evidence.
  const tested = new Set(ofNodes.concat(ofPlatform).map((one) => groupOf(one).main));
  const standing = groups.flatMap((one) => (tested.has(one.main) ? one : withoutRefuted(signals, [one]).map(groupOf)));
  // What proves nothing comes last, so that no harm is attributed to it.
  const faults = withEvents(joinRoots(timeline, standing), 'nothing').map((one) => sparingMaintenance(timeline, one));
  return withNovelties(faults, observations.filter(isNovelty));
}

/**
 * Hides a restart in progress that affects no transaction, so that it wakes nobody up. A stop that the platform confirms is still shown.
 */
function sparingMaintenance(timeline: Timeline, one: Group): Group {
  if (one.ifHarmless !== 'warn') {
    return one;
  }
  const isConfirmed = (node: string) => wasStoppedAlone(timeline, node, one.from);
  const isUnderWay = one.to === null && timeline.isFollowedAt(timeline.at) && !one.nodes.some(isConfirmed);
  return { ...one, ifHarmless: one.severity !== 'error' ? null : isUnderWay ? 'drop' : 'warn' };
}
