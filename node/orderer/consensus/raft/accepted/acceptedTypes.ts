import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { ConsenterSupport } from '../../consenter.ts';
import type { LateReason } from './handOverTracker.ts';
import type { PendingDurability, PendingEntry } from './pendingLog.ts';

export interface AcceptedOptions {
  /** The channel's folder below `Consensus.WALDir`. */
  readonly folder: string;
  readonly durability: PendingDurability;
  /** `raft_index` of the last block. */
  readonly raftIndex: number;
  /** The term in the restored hard state, or 0. No message was handed over in a later term. */
  readonly term: number;
  /** Size after which a new file starts. Default 16 MiB. */
  readonly segmentBytes?: number;
}

/** A message that this orderer has answered SUCCESS for. */
export interface AcceptedMessage extends Omit<PendingEntry, 'envelope'> {
  readonly envelope: EnvelopeView;
  /** `performance.now()` when it was stored, or recovered after a restart. */
  readonly acceptedAt: number;
}

export interface HandedMessage extends AcceptedMessage {
  /** The attempt number: 1, plus the number of earlier hand-overs that may have left this node. */
  readonly attempt: number;
  /** Null for a first hand-over without delay. `waitedUs` counts from the acceptance, the restart or the last hand-over. */
  readonly late: { readonly reason: LateReason; readonly waitedUs: number } | null;
}

export interface AcceptedModules {
  readonly support: Pick<ConsenterSupport, 'height' | 'bundle' | 'block' | 'processNormal' | 'processConfig'>;
  /**
   * Gives a message to the leader: to this node's cutter, or to `Submit`. It is called in the order of the messages, without waiting. A
   * rejection means that the message did not leave this node.
   */
  readonly handOver: (message: HandedMessage, leader: number) => Promise<void> | void;
  /** Called for a message that will not be in a block, because a later configuration forbids it. */
  readonly dropped?: (message: AcceptedMessage, error: OrdererError) => void;
  /** Called for an extra copy in a block of a message that this orderer handed over more than once. */
  readonly duplicated?: (envelope: EnvelopeView, blockNumber: number) => void;
}
