import { quorumOf } from '#base/quorums.ts';
import { between, overlaps, type Period } from '../../signals/time.ts';
import type { Timeline } from '../../signals/timeline.ts';
import type { Outage } from '../../outages/outage.ts';
import { consentersOf } from '../../signals/consenters.ts';
import { isExcused } from '../../reach/excuses.ts';
import type { Claim } from './claims.ts';
import { IN_FLIGHT_MS } from '../../signals/durations.ts';

export const waitedMs = ({ misbehaviour }: Claim): number => (misbehaviour.waited_us ?? 0) / 1000;

/**
 * Whether a complaint about a transaction concerns a leader that could have ordered it. Followers make the same complaint about a leader
 * that has crashed, is frozen, lacks a quorum or is clearing a backlog. Followers also complain after being unavailable themselves.
 */
export function couldHaveOrdered(timeline: Timeline, outages: readonly Outage[], claim: Claim): boolean {
  const { at, channel, reporter, suspect, misbehaviour } = claim;
  const waited = waitedMs(claim);
  const isSilent = (misbehaviour.silent_us ?? Infinity) / 1000 >= waited / 2;
  const isBacklog =
    misbehaviour.overtaken !== true && between(timeline.blocks(channel), at - waited / 2, at).length > 0;
  if (isSilent || isBacklog) {
    return false;
  }
  const period = { from: at - waited, to: at };
  const consenters = consentersOf(timeline, channel).at(at);
  const away = consenters.filter(
    (id) =>
      outages.some(
        (outage) => outage.node === id && overlaps(id === suspect ? untilRestart(outage, consenters) : outage, period),
      ) ||
      // A restart may be too quick to count as an outage, but the pending requests are still lost.
      timeline.node(id).starts.some((start, index) => index > 0 && start.at > period.from && start.at <= at),
  );
  const isBehind = between(timeline.blocks(channel), -Infinity, at - IN_FLIGHT_MS).some(
    ({ number }) => number >= misbehaviour.number,
  );
  return (
    !isBehind &&
    !isExcused(timeline, channel, [reporter, suspect], { from: at - waited / 2, to: at }) &&
    !away.includes(suspect) &&
    !away.includes(reporter) &&
    consenters.length - away.length >= quorumOf(consenters.length, true)
  );
}

/**
 * Ends an outage at the restart if no consenter missed it later. Otherwise it would last until the leader's next block, which a censor
 * never proposes. Late reports of peers about a lost connection say nothing about consensus.
 */
function untilRestart({ from, to, starts, signals }: Outage, consenters: readonly string[]): Period {
  const start = starts.at(-1);
  const relevant = signals.filter((one) => one.type !== 'failed_contact' || consenters.includes(one.by));
  return { from, to: start !== undefined && relevant.every(({ at }) => at <= start) ? start : to };
}
