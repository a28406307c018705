import { z } from 'zod';
import { FINDING_CODES } from '#trace/findings/codes.ts';
import type { Frozen } from '#base/frozen.ts';

export const LEDGER_STATES = ['same', 'partly_known', 'different', 'unknown'] as const;
const UNKNOWN_REASONS = ['commits_not_collected', 'no_commit_hash', 'no_other_peer', 'no_common_block'] as const;

export const HashSide = z.object({ kind: z.enum(['block', 'commit']), hash: z.string(), nodes: z.string().array() });

const LedgerConflict = z.object({
  block: z.int(),
  /** When a node first recorded the block. */
  at: z.string().nullable(),
  /** The finding that reports the conflict, and a transaction with that finding; null until its trace is refreshed. */
  finding: z.enum(FINDING_CODES).nullable(),
  txId: z.string().nullable(),
  /** The store contains records of several networks with the same channel name, which explains conflicting hashes. */
  severalNetworks: z.boolean(),
  /** Conflicting hashes, with the nodes that recorded them. Empty if only the validation codes conflict. */
  sides: z.array(HashSide),
});
export type LedgerConflict = Frozen<z.infer<typeof LedgerConflict>>;

export const LedgerPeer = z.object({
  id: z.string(),
  /** Number of its last known block; null if none of its commits is known. */
  lastBlock: z.int().nullable(),
  ledger: z.enum(['same', 'different', 'unknown']),
  /** Why `ledger` is unknown. */
  reason: z.enum(UNKNOWN_REASONS).nullable(),
  /** `behind`: it lacks a block that another peer committed. `unknown`: its records end before that commit. */
  progress: z.enum(['current', 'behind', 'unknown']),
  blocksBehind: z.int().describe('Number of blocks that it lacks; 0 unless it is `behind`'),
  /** When another peer committed the first block that it lacks, or the newest if that is unknown; null if no peer has such a block. */
  lacksSince: z.string().nullable(),
});
export type LedgerPeer = Frozen<z.infer<typeof LedgerPeer>>;

/**
 * What the records show about the ledgers of one channel's peers. Each peer computes a commit hash over the validation codes and the state
 * changes of a block and over the commit hash before it. Peers with the same commit hash therefore have the same state, and have had it
 * since their first block.
 */
export const LedgerComparison = z.object({
  channel: z.string(),
  /** Highest block number known + 1, without blocks that a leader has only proposed. */
  height: z.int(),
  /**
   * - `same`: all peers of the channel have the same commit hash at `upTo`.
   * - `partly_known`: those whose commit hashes are known have the same, others are unknown.
   * - `different`: nodes recorded conflicting hashes or validation codes.
   * - `unknown`: there are no two commit hashes to compare.
   */
  state: z.enum(LEDGER_STATES),
  /** The highest block up to which the ledgers with state `same` are known to be equal, and when the last of them committed it. */
  upTo: z.object({ number: z.int(), at: z.string() }).nullable(),
  /** The first block with a conflict. */
  conflict: LedgerConflict.nullable(),
  /** Sorted by ID. */
  peers: z.array(LedgerPeer),
});
export type LedgerComparison = Frozen<z.infer<typeof LedgerComparison>>;
