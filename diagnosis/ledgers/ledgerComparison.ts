import type { FindingCode } from '#trace/findings/codes.ts';

export const LEDGER_STATES = ['same', 'partly_known', 'different', 'unknown'] as const;
export const PEER_LEDGERS = ['same', 'different', 'unknown'] as const;
export const UNKNOWN_REASONS = ['commits_not_collected', 'no_commit_hash', 'no_other_peer', 'no_common_block'] as const;
export const PROGRESS = ['current', 'behind', 'unknown'] as const;

/**
 * What the records show about the ledgers of one channel's peers. Each peer computes a commit hash over the validation codes and the state
 * changes of a block and over the commit hash before it. Peers with the same commit hash therefore have the same state, and have had it
 * since their first block.
 */
export interface LedgerComparison {
  readonly channel: string;
  /** Highest block number known + 1, without blocks that a leader has only proposed. */
  readonly height: number;
  /**
   * - `same`: all peers of the channel have the same commit hash at `upTo`.
   * - `partly_known`: those whose commit hashes are known have the same, others are unknown.
   * - `different`: nodes recorded conflicting hashes or validation codes.
   * - `unknown`: there are no two commit hashes to compare.
   */
  readonly state: (typeof LEDGER_STATES)[number];
  /** The highest block up to which the ledgers with state `same` are known to be equal, and when the last of them committed it. */
  readonly upTo: { readonly number: number; readonly at: string } | null;
  /** The first block with a conflict. */
  readonly conflict: LedgerConflict | null;
  /** Sorted by ID. */
  readonly peers: readonly LedgerPeer[];
}

export interface LedgerConflict {
  readonly block: number;
  /** When a node first recorded the block. */
  readonly at: string | null;
  /** The finding that reports the conflict, and a transaction with that finding; null until its trace is refreshed. */
  readonly finding: FindingCode | null;
  readonly txId: string | null;
  /** The store contains records of several networks with the same channel name, which explains conflicting hashes. */
  readonly severalNetworks: boolean;
  /** Conflicting hashes, with the nodes that recorded them. Empty if only the validation codes conflict. */
  readonly sides: readonly {
    readonly kind: 'block' | 'commit';
    readonly hash: string;
    readonly nodes: readonly string[];
  }[];
}

export interface LedgerPeer {
  readonly id: string;
  /** Number of its last known block; null if none of its commits is known. */
  readonly lastBlock: number | null;
  readonly ledger: (typeof PEER_LEDGERS)[number];
  /** Why `ledger` is unknown. */
  readonly reason: (typeof UNKNOWN_REASONS)[number] | null;
  /** `behind`: it lacks a block that another peer committed. `unknown`: its records end before that commit. */
  readonly progress: (typeof PROGRESS)[number];
  /** Number of blocks that it lacks; 0 unless it is `behind`. */
  readonly blocksBehind: number;
  /** When another peer committed the first block that it lacks, or the newest if that is unknown; null if no peer has such a block. */
  readonly lacksSince: string | null;
}
