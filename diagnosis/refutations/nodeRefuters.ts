// The facts that show that a node was not away.
import { EXITS } from '#trace/record/nodeEvents.ts';
import type { Signals } from '../observations/signals.ts';
import type { Outage } from '../outages/outage.ts';
import { isOnlySeenByFtl } from '../outages/outageSignal.ts';
import { exitAt } from '../signals/containers.ts';
import { IN_FLIGHT_MS, NOTICE_MS, STALL_MS } from '../signals/durations.ts';
import { silencesOf, workedDuring } from '../signals/silences.ts';
import { between, overlaps, type Period } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { DROPPED, type Refuter } from './claim.ts';

/** Whether a node has an outage in this period, and only FTL's own unanswered requests show it. */
export function isOnlySilentToFtl({ outages }: Signals, node: string, period: Period): boolean {
  const own = outages.filter((one) => one.node === node && overlaps(one, period));
  return own.length > 0 && own.every(({ signals, starts }) => starts.length === 0 && isOnlySeenByFtl(signals));
}

/**
 * The silences of a node in a period that were a fault of FTL's own route. An idle node cannot show that it works, so it is enough that
 * FTL lost a working node in the same way at the same time.
 */
export function ownLinkSilences(timeline: Timeline, node: string, period: Period) {
  const all = silencesOf(timeline);
  return all.filter(
    (own) =>
      own.node === node &&
      overlaps(own, period) &&
      all.some(
        (one) =>
          Math.abs(one.from - own.from) <= STALL_MS &&
          one.report.failure === own.report.failure &&
          workedDuring(timeline, one),
      ),
  );
}

/** Only FTL missed the nodes, and they kept working. */
export const keptWorking: Refuter = (claim, signals) => {
  const isUnreached = (node: string) =>
    isOnlySilentToFtl(signals, node, claim) && ownLinkSilences(signals.timeline, node, claim).length > 0;
  return claim.nodes.length > 0 && claim.nodes.every(isUnreached) ? { outcome: 'replaced', kind: 'blind_spot' } : null;
};

/** A missing start proves something only in a log that shows starts. A fault may have begun some time before anybody noticed it. */
function neverExited(timeline: Timeline, node: string, { from, to }: Period): boolean {
  const since = from - NOTICE_MS;
  return (
    to !== null &&
    timeline.lastStart(node, since) > -Infinity &&
    timeline.ranThrough(node, since, to) &&
    exitAt(timeline, node, from) === undefined &&
    !timeline.reportsBy(node, timeline.lastStart(node, since), to).some(({ kind }) => EXITS.has(kind))
  );
}

/** One process logged before and after the time in which the node is said to have been down. Others may still have failed to reach it. */
export const sameProcess: Refuter = (claim, signals) => {
  const nodes = claim.nodes.filter((node) => !neverExited(signals.timeline, node, claim));
  if (nodes.length > 0) {
    return nodes.length < claim.nodes.length ? { outcome: 'narrowed', nodes } : null;
  }
  const wasMissed = signals.outages.some((one) => claim.nodes.includes(one.node) && overlaps(one, claim));
  return wasMissed ? { outcome: 'replaced', kind: 'node_unreachable' } : claim.nodes.length > 0 ? DROPPED : null;
};

/** Only open connections broke, as after a firewall has dropped them, and a caller that lost its connection got a new one at once. */
export const reconnected: Refuter = (claim, { timeline, outages }) => {
  const isStale = ({ node, signals, failedContacts, starts }: Outage) => {
    const { contacts } = timeline.node(node);
    const last = new Map(failedContacts.map(({ by, at }) => [by, at]));
    return (
      starts.length === 0 &&
      signals.every((one) => one.type === 'failed_contact' && one.failure === 'closed') &&
      [...last].some(([caller, at]) => between(contacts, at, at + IN_FLIGHT_MS).some(({ by }) => by === caller))
    );
  };
  const own = outages.filter((one) => claim.nodes.includes(one.node) && overlaps(one, claim));
  return own.length > 0 && own.every(isStale) ? DROPPED : null;
};
