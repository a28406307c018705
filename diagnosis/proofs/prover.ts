import type { ProofKind } from '../basics/proofKinds.ts';
import type { Claim } from '../refutations/claim.ts';
import type { Timeline } from '../signals/timeline.ts';
import type { CitedRecords } from './citedRecords.ts';

export type RecordIds = readonly [string, ...string[]];

/** Looks for one kind of proof. */
export interface Prover {
  readonly kind: ProofKind;
  /**
   * Returns the records that prove the claim, or null.
   * @param timeline has the records that no observation cites, such as a channel's configuration and a node's next start
   */
  readonly prove: (claim: Claim, cited: CitedRecords, timeline: Timeline) => RecordIds | null;
}

export const prover = (kind: ProofKind, prove: Prover['prove']): Prover => ({ kind, prove });

/** Null if there is no record, or if one of the needed records is missing. */
export function allOf(records: readonly (string | undefined)[]): RecordIds | null {
  // A failure that only a metric counted has an empty ID.
  const [first, ...others] = new Set(records.map((id) => id ?? ''));
  return !first || others.includes('') ? null : [first, ...others];
}

/** The first result of an attempt that is a proof. */
export const firstProof = <T>(items: Iterable<T>, attempt: (item: T) => RecordIds | null): RecordIds | null =>
  Iterator.from(items)
    .map(attempt)
    .find((records) => records !== null) ?? null;
