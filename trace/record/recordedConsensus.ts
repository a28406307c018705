import { z } from 'zod';

/** An orderer's view of its channel's consensus. Orderers are named by their consenter numbers. */
export const RecordedConsensus = z.looseObject({
  /** The orderer that wrote the record. */
  node: z.int().optional(),
  /** In a record of a BFT block: the leader that proposed it. */
  leader: z.int().optional(),
  /** Raft's term. Only FTL's own orderers record it. */
  term: z.int().optional(),
  /** BFT's view. */
  view: z.int().optional(),
  quorum: z.int().optional(),
  /** The leader of this BFT channel changes after this number of blocks. Absent if leaders do not rotate. */
  rotation: z.int().optional(),
  /** The orderers that the rotation skips. */
  blacklist: z.array(z.int()).optional(),
  /** For a new view: the orderers whose complaints the writer had received, including its own. */
  complainers: z.array(z.int()).optional(),
});
export type RecordedConsensus = z.infer<typeof RecordedConsensus>;

/**
 * Why a BFT orderer asks for another leader. `heartbeat`: the leader is silent. `request`: it has not ordered a transaction that was
 * forwarded to it. `proposal`: the orderer refused its proposal. `joined`: enough others have complained. `view_change`: the view that was
 * to replace it has not begun in time.
 */
export const COMPLAINT_REASONS = ['heartbeat', 'request', 'proposal', 'joined', 'view_change'] as const;
export type ComplaintReason = (typeof COMPLAINT_REASONS)[number];

/** The steps of a BFT orderer from a proposal to the block in its ledger: the keys of `durations_us` in its `order.block`. */
export const BFT_PHASES = ['prepare', 'commit', 'write'] as const;
