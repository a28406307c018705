import { shutdownsOf } from '../../outages/shutdowns.ts';
import { tearDownsOf } from '../../outages/tearDowns.ts';
import { seenIn } from '../../signals/seen.ts';
import { between, byTime, firstAfter, isWithin } from '../../signals/time.ts';
import { APART_MS, RECREATION_MS, SETTLING_MS, STALL_MS, STARTUP_MS, STOPPING_MS } from '../../signals/durations.ts';
import { mspIdOf } from '#trace/organizationOf.ts';
import type { NodeHistory, Timeline } from '../../signals/timeline.ts';
import { observedAt, type Observer } from '../observation.ts';
import { absencesOf } from '../ofCalls/absences.ts';

/**
 * Observes that all followed logs have stopped, when no node is left that could report an outage. This is not an incident afterwards, or at
 * the end of imported logs.
 */
export const stoppedNetwork: Observer = ({ timeline, outages }) => {
  const logged = timeline.nodes.filter(({ life }) => life.length > 0);
  const ids = logged.map(({ id }) => id).filter((id) => !outages.some(({ node, to }) => to === null && node === id));
  const hasLasted = (since: number, ms: number) => timeline.isFollowedAt(since) && timeline.at - since >= ms;
  const stops = logged.flatMap((node) => finalStop(timeline, node)).toSorted(byTime);
  const areStopped = ids.length > 0 && ids.every((id) => stops.some(({ node }) => node === id));
  const down = { fact: null, kind: 'node_down', to: null } as const;
  if (areStopped && hasLasted(stops.at(-1)!.at, STALL_MS)) {
    const [from, evidence] = [stops[0]!.at, stops.map(seenIn)];
    return [observedAt(timeline, ids, { ...down, type: 'stops', severity: 'critical', from, evidence })];
  }
  // Without a logged stop, look for the peers whose organisation disappeared from the blocks at the same time.
  const from = Math.max(...logged.map(({ life }) => life.at(-1)!.at));
  const hasStop = between(timeline.reports, from - STOPPING_MS, from).some(({ kind }) => kind === 'stopped');
  const absences = hasLasted(from, SETTLING_MS) && !hasStop ? absencesOf(timeline) : [];
  const begun = absences.filter((one) => one.to === null && Math.abs(one.from - from) <= SETTLING_MS);
  const peers = ids.filter((id) => begun.some(({ element }) => element?.organization === mspIdOf(id)));
  const evidence = begun.flatMap((one) => one.evidence);
  return peers.length === 0
    ? []
    : [observedAt(timeline, peers, { ...down, type: 'silence', isAmbiguous: true, from, evidence })];
};

/**
 * Observes an orderly stop of FTL's own nodes while a collector follows them. Like a tear-down of containers, it is a warning, and remains
 * an incident only if it was long. The demonstration's collector stops with its nodes, so it reports no pause.
 */
export const shutdown: Observer = ({ timeline }) =>
  shutdownsOf(timeline)
    .filter(({ from, to, stops }) => {
      const hasLasted = to === null ? timeline.at - stops.at(-1)!.at >= STOPPING_MS : to - from >= RECREATION_MS;
      const isTearDown = tearDownsOf(timeline).some((one) => isWithin(from, one, STARTUP_MS));
      return hasLasted && timeline.isFollowedAt(from) && !isTearDown;
    })
    .map(({ from, to, stops }) =>
      observedAt(timeline, [...new Set(stops.map(({ node }) => node))], {
        type: 'stops',
        fact: null,
        kind: 'network_stopped',
        severity: 'warning',
        from,
        to,
        evidence: stops.map(seenIn),
      }),
    );

/** The stops of FTL's own nodes are a `shutdown` instead. */
function finalStop({ reports }: Timeline, { id, life, starts }: NodeHistory) {
  const stop = reports.findLast(({ node, kind, isEnd }) => node === id && kind === 'stopped' && !isEnd);
  return stop?.source === 'log' && life.at(-1)!.at < stop.at + APART_MS && !firstAfter(starts, stop.at) ? stop : [];
}
