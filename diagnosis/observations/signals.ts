import type { Harm } from '../harm/harm.ts';
import type { Outage } from '../outages/outage.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Timeline } from '../signals/timeline.ts';

/** What the records say, in the form that observers and checks read. */
export interface Signals {
  readonly timeline: Timeline;
  /** Sorted by start. */
  readonly transactions: readonly ReadTransaction[];
  readonly outages: readonly Outage[];
  readonly harms: readonly Harm[];
}
