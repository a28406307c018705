import type { BftAgreement } from './bftOrdering.ts';
import type { CommitStages } from './commitStages.ts';
import type { BlockSignatures, GossipMethod } from './record/record.ts';

/**
 * How the proposer is known. `record`: it logged the creation, or BFT orderers name it. `block`: the block's metadata names it (BFT).
 * `leader`: it led when the block was written.
 */
export type ProposerSource = 'record' | 'block' | 'leader';

export interface BlockSummary {
  readonly channel: string;
  readonly number: number;
  readonly hash: string | null;
  readonly previousHash: string | null;
  readonly dataHash: string | null;
  /** Number of transactions from the block or a node's records, otherwise from commit lines; null if unknown. */
  readonly txCount: number | null;
  readonly txs: readonly { readonly id: string; readonly type: string | null; readonly code: string | null }[];
  readonly commits: readonly { readonly peer: string; readonly at: string; readonly commitHash: string | null }[];
  readonly firstSeenAt: string | null;
  /** Distinct block hashes with the nodes that recorded them, if any did. More than one hash means a fork. */
  readonly hashes: readonly { readonly hash: string; readonly nodes: readonly string[] }[];
  /** `txs` and `txCount` contain only visible transactions, and there are others. Absent if nothing is hidden. */
  readonly hidden?: readonly 'txs'[];
}

/** The path of a block from the ordering service to the peers. Times are after clock correction. */
export interface BlockPath {
  /** Orderers that created (`created`, the consensus leader) and wrote (`written`) the block. */
  readonly ordering: readonly {
    readonly orderer: string;
    readonly stage: 'created' | 'written';
    readonly at: string;
  }[];
  /** Other blocks with this number, which a leader created before it was deposed. No ledger has them. */
  readonly discarded: readonly { readonly orderer: string; readonly at: string }[];
  /** Absent unless BFT orderers made the block. */
  readonly bft?: BftAgreement;
  readonly deliveries: readonly {
    readonly from: string;
    readonly to: string;
    /** `deliver`: from an orderer; otherwise from a peer, null if it is unknown how. */
    readonly method: 'deliver' | GossipMethod | null;
    readonly sentAt: string | null;
    readonly receivedAt: string | null;
    /** The peer already had the block from another node. */
    readonly redundant: boolean;
    /** `derived`: no record shows this delivery, but it follows from others. */
    readonly source: 'record' | 'derived';
  }[];
  /** Peers of the channel on which the block is missing. */
  readonly missing: readonly string[];
  /** Peers of the channel whose commit is unknown. */
  readonly unobserved: readonly string[];
}

/** When a peer committed a block, compared with the other peers. */
export interface CommitTiming {
  /** The time after clock correction. */
  readonly correctedAt: string;
  /** Microseconds after the first commit; null if the clocks cannot be compared. */
  readonly delayUs: number | null;
  /** The peer was down, joined later or was behind. */
  readonly catchUp: boolean;
  /** The number of transactions for each validation code that the peer recorded; null if its records do not list them. */
  readonly outcomes: Readonly<Record<string, number>> | null;
  /** Absent unless the peer is one of FTL's and validated the block itself. */
  readonly stagesUs?: CommitStages;
}

/** A row of a list of blocks. */
export interface BlockOverview extends BlockSummary {
  /** Size of its transactions; null if no copy was collected, if an earlier release collected it, or if some transactions are hidden. */
  readonly dataBytes: number | null;
  /** The consensus leader that created the block; null if unknown or ambiguous. */
  readonly createdBy: string | null;
  /** The orderers that signed the collected copies, or whose signatures BFT orderers logged. With Raft, each orderer signs its own copy. */
  readonly signedBy: readonly string[];
  /** Microseconds from the first to the last commit, without peers that were catching up; null if unknown. */
  readonly spreadUs: number | null;
  /** Until this time, peers without the block may just be a moment later than the others; null once it has passed. */
  readonly settlesAt: string | null;
  readonly missing: readonly string[];
  readonly unobserved: readonly string[];
}

export interface BlockDetails extends BlockOverview, BlockPath {
  readonly commits: readonly (BlockSummary['commits'][number] & CommitTiming)[];
  /** How `createdBy` is known. */
  readonly createdBySource: ProposerSource | null;
  /** Whether a copy of the block was collected, whose hash was computed. */
  readonly collected: boolean;
  /** Whether the data hash was verified when the block was collected; null if no block was collected, or if it is a configuration block. */
  readonly dataHashMatches: true | null;
  /**
   * Whether the orderers' signatures were valid when the block was collected; null if no block was collected, or if an earlier release
   * collected it.
   */
  readonly signatures: BlockSignatures | null;
}
