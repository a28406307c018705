import type { Network } from '../topology/network.ts';
import type { ReadMark } from '../checkpoints/readMarks.ts';
import type { BlockSummary } from '../block.ts';
import type { OwnPolicies } from '../policies/appliedPolicies.ts';

/** Input of `assemble` in addition to the records of the transaction. Plain data, so that `assemble` stays pure. */
export interface AssembleContext {
  readonly channel: string;
  readonly txId: string;
  /** Result of `buildNetwork`. If absent, it is built from the given records. */
  readonly network?: Network;
  /** Highest block that each peer (`service.node.name`) committed in the channel. If absent, it is taken from the given records. */
  readonly heights?: ReadonlyMap<string, number>;
  /**
   * The current time in microseconds. Records of recent transactions may still arrive. If absent, the given records are complete.
   */
  readonly now?: number;
  /** Position up to which collectors have read the logs; absent if no collector is running. */
  readonly read?: ReadMark;
  /** The channel's blocks after the transaction's first record, ascending. Only needed if it is in no block (blocksWanted.ts). */
  readonly laterBlocks?: readonly BlockSummary[];
  /** Transactions that wrote keys which this transaction had read. Only needed for a whole trace, not for its summary. */
  readonly writers?: readonly KeyWriter[];
  /** The policies of the keys that it writes. Only needed for a whole trace. If absent, they are unknown. */
  readonly ownPolicies?: OwnPolicies;
  /** Several transactions of the channel have the same shortened ID, so records with only that ID cannot be assigned. */
  readonly ambiguousPrefix?: true;
}

/** A transaction that wrote a key, according to its block. */
export interface KeyWriter {
  readonly namespace: string;
  readonly key: string;
  readonly txId: string;
  readonly block: number;
  readonly index: number;
}
