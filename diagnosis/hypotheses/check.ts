import type { Harm } from '../harm/harm.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { Hypothesis } from './hypothesis.ts';
import type { Outage } from '../outages/outages.ts';

/** The input of every check. */
export interface Signals {
  readonly timeline: Timeline;
  /** Sorted by start. */
  readonly transactions: readonly ReadTransaction[];
  readonly outages: readonly Outage[];
  readonly harms: readonly Harm[];
}

/** Tests one possible cause, independently of all other checks. */
export type Check = (signals: Signals) => readonly Hypothesis[];
