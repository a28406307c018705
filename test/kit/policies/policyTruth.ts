import type { Position } from '#trace/keys/keyHistory.ts';
import type { KeyInChannel } from '#trace/keys/keySet.ts';
import type { KeyState } from './ledgerModel.ts';

/** What is known about a transaction apart from its block. */
export interface TransactionTruth extends Position {
  /** The kinds of cases that it is an example of. */
  readonly kinds: readonly string[];
  /**
   * Each policy that applied, as `describePolicy` writes it, with the written key to which it applied. `isContested`: an earlier transaction
   * of the block tried to change the key's policy.
   */
  readonly applied: readonly { readonly policy: string; readonly key?: string; readonly isContested?: true }[];
  /** The sets of endorsers without which a Go peer gave the transaction the same code, after the same history. */
  readonly twins: (readonly string[])[];
}

export interface PolicyTruth {
  readonly transactions: readonly TransactionTruth[];
  /** All keys that were used. */
  readonly keys: readonly KeyInChannel[];
  /** The keys that had a policy after these blocks, according to the Go peer's snapshots. */
  readonly states: readonly { readonly block: number; readonly keys: readonly KeyState[] }[];
}

/** @param setBy a block, or for a key the block and the position in it */
export const describePolicy = (kind: string, owner: string, setBy: number | Position | undefined): string =>
  `${kind} ${owner}, set in ${typeof setBy === 'object' ? `${setBy.block}:${setBy.index}` : setBy}`;
