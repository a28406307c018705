import type { Standstill } from '../basics/standstill.ts';
import { type Group, groupOf, withStandstill } from '../observations/group.ts';
import type { Observation } from '../observations/observation.ts';
import { CONSENTER_CUT, didLeaderKeepQuorum } from '../reach/stalls.ts';
import { IN_FLIGHT_MS, STALL_MS } from '../signals/durations.ts';
import { gapAround } from '../signals/terms.ts';
import { between, endOf, lastUntil, laterEnd, type Period } from '../signals/time.ts';
import type { Timeline } from '../signals/timeline.ts';

type Leaderless = Observation<'leaderless'>;

/** How long the channel did not work. Null if the time was too short to mention. */
function pastStandstill(timeline: Timeline, cause: Observation, period: Leaderless): Standstill | null {
  const [channel, { waitingSince }] = [period.channel!, period];
  const measured = (state: Extract<Standstill, { ms: number }>['state'], gap: Period) => {
    const ms = Math.min(endOf(gap), timeline.at) - gap.from;
    return ms >= STALL_MS ? { channel, state, ms } : null;
  };
  if (cause.subject === CONSENTER_CUT && didLeaderKeepQuorum(timeline, channel, period.from)) {
    return null;
  }
  // Do not use the gap between terms for a misbehaving leader, or one whose followers wait: its term lasts until the view change.
  if (cause.accusation !== undefined) {
    return measured('was_leaderless', period);
  }
  if (waitingSince === undefined) {
    const gap = gapAround(timeline, channel, period);
    // Without both terms, only the pause of the blocks is known. Peers may get a block long after it was ordered.
    const [next] = between(timeline.blocks(channel), period.from + IN_FLIGHT_MS, endOf(period));
    return gap
      ? measured('was_leaderless', gap)
      : measured('saw_no_block', { from: period.from, to: next?.at ?? period.to });
  }
  const lastBlock = lastUntil(timeline.blocks(channel), period.from)?.at ?? -Infinity;
  return measured('ordered_nothing', { from: Math.max(lastBlock, Math.min(cause.from, waitingSince)), to: period.to });
}

/** Adds the time without a leader to the group that caused it. The group lasts until the channel works again. */
export function withLeaderlessTime(timeline: Timeline, cause: Group, period: Leaderless): Group {
  const { to, waitingSince, ifHarmless, fact } = period;
  const from = Math.min(cause.from, period.from);
  if (fact.isLed || (cause.kind === 'orderer_removed' && ifHarmless === 'drop')) {
    return { ...cause, from };
  }
  const channel = period.channel!;
  const standstill: Standstill | null = fact.hasNeverHadOne
    ? { channel, state: 'never_led' }
    : to === null && ifHarmless !== 'drop'
      ? { channel, state: 'leaderless' }
      : pastStandstill(timeline, cause, period);
  const group = {
    ...cause,
    from,
    // A node that is still catching up keeps the period's group open, although the quorum is back.
    to: laterEnd(
      cause.to,
      cause.kind === 'quorum_lost' && to === null && !groupOf(period).relapses ? groupOf(period).main.to : to,
    ),
    ...(cause.kind === 'no_leader' && cause.channel !== channel && { channel: null }),
    ...(waitingSince !== undefined &&
      cause.kind !== 'quorum_lost' && { waitingSince: Math.min(waitingSince, cause.waitingSince ?? Infinity) }),
  };
  return standstill === null || cause.severity === 'critical' ? group : withStandstill(group, standstill);
}
