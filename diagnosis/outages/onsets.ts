import { BRIEF_MS, IN_FLIGHT_MS } from '../signals/durations.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Outage } from './outage.ts';

// No record dates a kill or a freeze. These functions give the times between which it must have happened.

/**
 * The times at which the failure was recorded. A failed contact may be dated back, so the time of its record is used. A lag is left out,
 * because the node may still have been working when the missing block was ordered.
 */
const failureTimesOf = ({ signals }: Outage): number[] =>
  signals.filter(({ type }) => type !== 'lag').map((one) => (one.type === 'failed_contact' ? one.seen.at : one.at));

/** The time of the last record that the node wrote before it failed; -Infinity without one. */
export function lastLifeBefore(timeline: Timeline, { node, from, starts }: Outage): number {
  // The old process may finish its work after the first signal, but a new process logs its settings before it logs its start.
  const newProcessFrom = Math.max(from, (starts[0] ?? Infinity) - BRIEF_MS);
  return timeline.lastLife(node, Math.min(from + IN_FLIGHT_MS, newProcessFrom));
}

/**
 * The interval in which the node failed, from its last record to the first recorded failure.
 *
 * @param backAt when the node ran again
 */
export function onsetOf(timeline: Timeline, outage: Outage, backAt: number): [earliest: number, latest: number] {
  const earliest = lastLifeBefore(timeline, outage);
  return [earliest, Math.min(backAt, ...failureTimesOf(outage).filter((at) => at > earliest))];
}

/** The time of the last recorded failure before the node ran again; -Infinity without one. */
export const lastFailureBefore = (outage: Outage, backAt: number): number =>
  Math.max(...failureTimesOf(outage).filter((at) => at < backAt));
