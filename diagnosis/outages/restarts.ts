import { APART_MS, NOTICE_MS } from '../signals/durations.ts';
import type { Harm } from '../harm/harm.ts';
import { isWithin } from '../signals/time.ts';
import type { Outage } from './outages.ts';

/** Whether a harm around a brief restart reaches too far from it for the node's absence to be the cause. */
export function isBeyond({ isBrief, from, starts }: Outage, harms: readonly Harm[]): boolean {
  const isFar = ({ at }: { at: number }) => !isWithin(at, { from, to: starts[0]! }, NOTICE_MS, NOTICE_MS);
  return isBrief && harms.some((harm) => isWithin(from, harm, NOTICE_MS, APART_MS) && harm.transactions.some(isFar));
}
