import { APART_MS, STOPPING_MS } from '../signals/durations.ts';
import { type Lag, workOutsideLog } from '../signals/lags.ts';
import { between, endOf, lastUntil } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { contactsProveOutage } from './contactRules.ts';
import type { Outage } from './outage.ts';
import { type OutageSignal, splitByType } from './outageSignal.ts';
import type { Recovery } from './recovery.ts';
import { wasLeftStopped } from './shutdowns.ts';
import { wasStoppedAlone } from './tearDowns.ts';
import { hasWitness } from './witnesses.ts';

/** One rule for each type of signal. An outage needs one proof. `durationMs` ends now if the outage is still open. */
const PROOFS: readonly ((timeline: Timeline, outage: Outage, durationMs: number) => boolean)[] = [
  probesProveOutage,
  lagsProveOutage,
  ownFailuresProveOutage,
  contactsProveOutage,
];

/**
 * The outage from the first signal until the recovery; null if the signals prove none.
 *
 * @param signals of one node, sorted by time, and at least one
 */
export function judgeOutage(
  timeline: Timeline,
  signals: readonly OutageSignal[],
  recovery: Recovery | null,
): Outage | null {
  const { node, at: from } = signals[0]!;
  const to = recovery?.at ?? null;
  const starts = between(timeline.node(node).starts, from, to ?? Infinity).map(({ at }) => at);
  const outage = { node, from, to, signals, ...splitByType(signals), recovery, starts, isBrief: false };
  const durationMs = Math.min(endOf(outage), timeline.at) - from;
  if (PROOFS.some((proves) => proves(timeline, outage, durationMs))) {
    return outage;
  }
  return isBriefRestart(timeline, outage) ? { ...outage, isBrief: true } : null;
}

/** A node that had been running restarted and recovered, while another node kept running. */
function isBriefRestart(timeline: Timeline, outage: Outage): boolean {
  const { node, from, to, starts } = outage;
  const hadRun = lastUntil(timeline.node(node).life, from) !== undefined;
  return starts.length > 0 && to !== null && hadRun && hasWitness(timeline, outage, 0);
}

/** FTL asked the node itself. If only FTL's own link was broken, `refutations/` turns the outage into a blind spot. */
function probesProveOutage(_: Timeline, { probes }: Outage): boolean {
  return probes.length > 0;
}

/** The node lacked blocks. If no other signal confirms that, a gap in its log must be ruled out. */
function lagsProveOutage(timeline: Timeline, { node, signals, lags }: Outage): boolean {
  const hasOtherSignals = signals.length > lags.length;
  return lags.some((lag) => lag.isProved && (hasOtherSignals || !isBlindSpot(timeline, node, lag)));
}

/**
 * Whether only the node's log is missing. That is so if other nodes of its kind are running and would have reported it, or if the node
 * still signs blocks or endorses.
 */
function isBlindSpot(timeline: Timeline, node: string, lag: Lag): boolean {
  const isSameKind = (id: string) => timeline.names.kindOf(id) === timeline.names.kindOf(node);
  return lag.isSilent && (lag.last.times.keys().some(isSameKind) || workOutsideLog(timeline, node, lag) !== null);
}

/** A failure that the node logs itself proves an outage, except for the kinds that also occur in a healthy network. */
function ownFailuresProveOutage(timeline: Timeline, outage: Outage, durationMs: number): boolean {
  const { node, from, to, own } = outage;
  const isOpen = to === null;
  return own.some(({ kind }) => {
    switch (kind) {
      case 'stopped':
        // Every node logs a stop when the whole network is shut down.
        return (
          hasWitness(timeline, outage, STOPPING_MS) ||
          wasStoppedAlone(timeline, node, from) ||
          wasLeftStopped(timeline, outage)
        );
      case 'block_refused':
        // A refused block matters only if the peer stays stuck, because the next orderer or peer usually sends a valid copy.
        return isOpen && durationMs >= APART_MS && timeline.isPeer(node);
      case 'behind':
      case 'state_database_unreachable':
        // The node retries, and often succeeds at once.
        return isOpen || durationMs >= APART_MS;
      default:
        return true;
    }
  });
}
