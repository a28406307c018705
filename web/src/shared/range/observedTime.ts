import type { Statistics, Status } from '../api/types.ts';
import type { TimeWindow } from '../model/range.ts';
import type { Recorded } from './pageRange.ts';

/**
 * The time in which FTL observed the network.
 * @param counted statistics whose sums of expired transactions may begin before the oldest trace
 */
export const observedTime = (
  { oldest, newest }: Pick<Recorded, 'oldest' | 'newest'>,
  status: Pick<Status, 'about' | 'at'>,
  now: number,
  counted: readonly (Pick<Statistics, 'expired'> | undefined)[],
): TimeWindow => ({
  from: Math.min(oldest, ...counted.flatMap((one) => (one?.expired ? Date.parse(one.expired.from) : []))),
  to: status.about === 'now' ? now : Math.max(newest, Date.parse(status.at ?? '') || 0),
});

/** The part of a time range in which FTL observed the network, in milliseconds. Rates divide by it, because the rest is unknown, not idle. */
export const observedMs = ({ from, to }: TimeWindow, observed: TimeWindow): number =>
  Math.min(to, observed.to) - Math.max(from, observed.from);
