import type { Harm } from '../harm/harm.ts';
import { APART_MS, NOTICE_MS } from '../signals/durations.ts';
import { isWithin, type Moment } from '../signals/time.ts';
import type { Outage } from './outage.ts';

/** A brief restart can harm transactions this long before and after it. */
const RESTART_REACH_MS = NOTICE_MS;

/** Whether the outage is a brief restart during a harm that began too early or ended too late for the restart to be its cause. */
export function isTooBriefForHarm({ isBrief, from, starts }: Outage, harms: readonly Harm[]): boolean {
  if (!isBrief) {
    return false;
  }
  const restart = { from, to: starts[0]! };
  const isOutOfReach = ({ at }: Moment) => !isWithin(at, restart, RESTART_REACH_MS, RESTART_REACH_MS);
  const simultaneous = harms.filter((harm) => isWithin(from, harm, NOTICE_MS, APART_MS));
  return simultaneous.some(({ transactions }) => transactions.some(isOutOfReach));
}
