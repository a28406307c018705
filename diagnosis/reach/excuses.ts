import { isWithin, overlaps, type Period, between } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';
import { NOTICE_MS, BRIEF_MS } from '../signals/durations.ts';
import { failedLinksOf } from './matrix.ts';

/** Whether a failed link or a configuration update can explain why a node waited for an orderer in vain. Nobody is then accused. */
export function isExcused(
  timeline: Timeline,
  channel: string | null,
  [reporter, suspect]: readonly [string, string | null],
  wait: Period,
): boolean {
  const isBetween = (ends: readonly string[]) => ends.includes(reporter) && ends.includes(suspect ?? reporter);
  const isBroken = failedLinksOf(timeline).some(({ ends, from, failedUntil: to, reports: [first] }) => {
    // Dropped packets are reported only when a timer expires.
    const since = first!.failure === 'silent' ? from - NOTICE_MS : from;
    // After a restart of the called node, a gateway repeats its last error although the peer has connected again.
    const isOutdated =
      first!.failure !== 'silent' &&
      between(timeline.node(ends[1]).contacts, from, wait.from + BRIEF_MS).some(({ by }) => by === ends[0]);
    return isBetween(ends) && !isOutdated && overlaps({ from: since, to }, wait);
  });
  const updates = timeline.evidence.network.configs(channel ?? '').slice(1);
  return isBroken || updates.some(({ at }) => isWithin(Date.parse(at), wait));
}
