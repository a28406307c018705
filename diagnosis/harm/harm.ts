import type { Place } from '../basics/incident.ts';
import type { ReadTransaction } from '../signals/readTransaction.ts';
import type { Report } from '../signals/reports.ts';
import type { Period } from '../signals/time.ts';
import type { StateKey } from '../signals/troubledTransaction.ts';
import type { Normal } from '../signals/normal.ts';

/** Where one transaction failed or lost most of its time. */
export interface Located {
  readonly transaction: ReadTransaction;
  /** `client`: between its endorsement and its submission. */
  readonly stage: Place['stage'] | 'client';
  /** The nodes that may have failed or delayed the transaction. */
  readonly nodes: readonly string[];
  /** For a slow transaction, the time that it spent in that stage. */
  readonly ms: number;
}

/** Failures, losses or delays that clients experienced, that exceed the baseline, and that have one location. */
export interface Harm extends Period {
  readonly channel: string;
  /** `waiting`: transactions were submitted, and no block has come. */
  readonly effect: 'slow' | 'rejected' | 'invalid' | 'lost' | 'waiting';
  /** The key that `outcomeOf` returns. */
  readonly outcome: string;
  /** The end of its last transaction. */
  readonly lastAt: number;
  /** Sorted by start. */
  readonly transactions: readonly ReadTransaction[];
  readonly located: readonly Located[];
  /** The harmed calls' share of all calls in that period. */
  readonly share: number;
  /** The baseline before the harm began. */
  readonly normal: Normal;
  readonly place: Place;
  /** More precise than the stage in `place`. `submit` means that a gateway reached no orderer. */
  readonly step: Located['stage'] | 'submit';
  /** The function and the key that distinguish the harmed transactions. Other organisations must not see them. */
  readonly function: string | null;
  readonly key: StateKey | null;
  /** For calls that reached no block: the function that was missing from the blocks at that time. */
  readonly missingFunction: string | null;
  /** The gateways' log lines about failed or slow calls in that period that name no transaction. */
  readonly untraced: readonly Report[];
  /** The harm is a brief glitch, and not an incident by itself. */
  readonly isBrief: boolean;
}
