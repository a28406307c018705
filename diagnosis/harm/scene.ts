import type { Place } from '../basics/incident.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Period } from '../signals/time.ts';

/** The time and place of an incident. It leaves out the cause, so that no question depends on what the checks believe. */
export interface Scene extends Period {
  readonly channel: string | null;
  readonly place: Place;
  /** The nodes of the place, the nodes that reported the fault, and the nodes at which its calls failed. */
  readonly involved: ReadonlySet<string>;
  /** The endorsers, if their results differ. */
  readonly disagreeing?: readonly string[];
  /** The IDs of the records from which the fault was observed. */
  readonly records?: ReadonlySet<string>;
  /** The harmed calls, oldest first. */
  readonly transactions: readonly ReadTransaction[];
  /** Nodes responded to most of the harmed calls with an error, which says more than any metric. */
  readonly isRefused?: boolean;
  /** Nearly all harmed calls failed because of their caller or their contents, which no trouble of a node or a link explains. */
  readonly isOfRequests?: boolean;
}
