import type { Signals } from '../hypotheses/check.ts';
import type { Clue, Incident, Place } from '../basics/incident.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Period } from '../signals/time.ts';

/** The time and place of an incident. It leaves out the cause, so that no question depends on what the checks believe. */
export interface Scene extends Period {
  readonly channel: string | null;
  readonly place: Place;
  /** The nodes of the place, the nodes that reported the fault, and the nodes at which its calls failed. */
  readonly involved: ReadonlySet<string>;
  /** The harmed calls, oldest first. */
  readonly transactions: readonly ReadTransaction[];
}

/** One answer to a question. */
export interface Answer extends Omit<Clue, 'at'> {
  readonly at: number;
  /**
   * How well the answer matches the scene, from 0 to 1. At 0.3 only the time matches. At 0.6 the place matches too. At 0.9 it also ended
   * together with the harm, or the errors of the harmed calls point to it.
   */
  readonly score: number;
  /** What an incident without a known cause may suspect because of this answer, and how to test that. Equal IDs mean one suspect. */
  readonly suspicion?: Pick<Incident, 'id' | 'remedy'> &
    Partial<Pick<Incident, 'title' | 'cause' | 'nodes' | 'channel'>>;
}

/** A question that an operator asks about any fault. The outer call does the work that all incidents share. */
export type Question = (signals: Signals) => (scene: Scene) => readonly Answer[];
