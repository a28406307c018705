import type { LeaderTerm } from '#trace/topology/summaries.ts';
import type { Period } from './time.ts';
import type { Timeline } from './timeline.ts';

export const termsOf = ({ evidence }: Timeline, channel: string): LeaderTerm[] =>
  evidence.network.leaders(channel).filter(({ kind }) => kind === 'consensus');

/** The last term of a consensus leader that began before a time. */
export const termBefore = (timeline: Timeline, channel: string, at: number): LeaderTerm | undefined =>
  termsOf(timeline, channel).findLast(({ from }) => Date.parse(from) < at);

/** The time between two terms that contains a period. Returns the period itself if the terms show no such gap. */
export function gapAround(timeline: Timeline, channel: string, period: Period): Period {
  const ended = termBefore(timeline, channel, period.from)?.to;
  const next = termsOf(timeline, channel).find(({ from }) => Date.parse(from) >= period.from);
  return ended && next !== undefined ? { from: Date.parse(ended), to: Date.parse(next.from) } : period;
}
