import type { Text } from '#trace/texts/text.ts';
import type { IncidentKind } from '../basics/kinds.ts';
import type { AlternativeKind } from '../causes/entry.ts';
import type { Signals } from '../observations/signals.ts';
import type { Period } from '../signals/time.ts';

/** What FTL is about to say. It lacks the facts that suggested it, so that neither a prover nor a refuter can just repeat them. */
export interface Claim<Kind extends ClaimKind = IncidentKind> extends Period {
  readonly kind: Kind;
  readonly nodes: readonly string[];
  readonly channel: string | null;
  /** The chaincode that the failed calls were for, if they all name the same one. */
  readonly chaincode?: string | null;
  /** The MSP ID of the organisation whose endorsers were missing. */
  readonly organization?: string | null;
}

export type ClaimKind = IncidentKind | AlternativeKind;

/** What is left of a claim that stored facts contradict. */
export type Refutation =
  /** Nothing. `instead` says what the records show, if that explains the same failures. */
  | { readonly outcome: 'dropped'; readonly instead?: Text }
  /** It holds only for these nodes. */
  | { readonly outcome: 'narrowed'; readonly nodes: readonly string[] }
  /** It did not hold at this time. What was seen afterwards is a claim of its own. */
  | { readonly outcome: 'interrupted'; readonly at: number }
  /** The records prove only this weaker claim. */
  | { readonly outcome: 'replaced'; readonly kind: 'blind_spot' | 'node_unreachable' };

/** Looks for one kind of stored fact that contradicts a claim. Missing records refute nothing. */
export type Refuter = (claim: Claim<ClaimKind>, signals: Signals) => Refutation | null;

export const DROPPED: Refutation = { outcome: 'dropped' };
