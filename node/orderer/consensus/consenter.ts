import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { ConfigCheck, ProcessedMessage } from '../messageProcessor.ts';

/** Whether the whole orderer stops, or only this channel is removed. Default `shutdown`. */
export type StopReason = 'shutdown' | 'removal';

/** The orderer's role in a channel's consensus (Fabric, `orderer/common/types`). */
export type ConsensusRelation = 'consenter' | 'follower' | 'config-tracker' | 'other';
export type ChannelStatus = 'active' | 'onboarding' | 'inactive' | 'failed';

export interface ConsenterStatus {
  readonly relation: ConsensusRelation;
  readonly status: ChannelStatus;
}

/**
 * Orders the messages of one channel (Fabric, `consensus.Chain`). Messages are checked before they arrive. If the configuration has changed
 * since, they are checked again before they go into a block, and dropped if they no longer pass.
 */
export interface Consenter {
  /**
   * Accepts a normal message. When it resolves, the message will be in a block, unless an earlier configuration forbids it. With BFT that
   * holds once a quorum has accepted it. Calls made one after the other, without waiting, keep their order.
   * @param sequence sequence of the configuration that the message was checked under
   * @throws OrdererError `unavailable` if the message was not accepted
   */
  order(envelope: EnvelopeView, sequence: number): Promise<void>;
  /** Accepts a CONFIG envelope, which gets a block of its own. @throws OrdererError `unavailable` */
  configure(envelope: EnvelopeView, sequence: number): Promise<void>;
  /** Resolves when the queue has room, which applies backpressure to clients. @throws OrdererError `unavailable` */
  waitReady(): Promise<void>;
  /**
   * Why the consenter cannot tell now whether its ledger is current, for example because it has no leader; null otherwise. Deliver ends its
   * streams, so that clients change to another orderer (Fabric, `Errored`). The node stays healthy.
   */
  readonly unavailable: string | null;
  /**
   * Why the consenter has stopped or needs an operator, with the remedy; null while it is healthy. A failure ends Deliver streams, and
   * appears in the log, in `/healthz` and as participation status `failed`. Call `ConsenterSupport.statusChanged` when it changes.
   */
  readonly failure: string | null;
  readonly status: ConsenterStatus;
  /**
   * Checks that the consensus settings of `next` may replace the current settings, given the running state. The consensus type is the same.
   * @throws OrdererError `config_rejected`
   */
  validateTransition(next: ChannelBundle): void;
  start(): void;
  /**
   * The first step of a graceful stop, while the node's services still run: a leader transfers its leadership. It resolves in bounded time
   * and never rejects. `halt` follows. As in Fabric, removing a channel starts no election, because all orderers may be removing it.
   */
  handOver(reason?: StopReason): Promise<void>;
  /** Stops accepting messages, orders or saves the accepted messages, and stops. Calling it again is not an error. */
  halt(): Promise<void>;
}

/** What a channel provides to its consenter. Only one `writeBlock` or `pullBlocks` may run at a time. */
export interface ConsenterSupport {
  readonly channelId: string;
  readonly height: number;
  /** The configuration in force. */
  readonly bundle: ChannelBundle;
  /** The last block in the ledger. */
  readonly lastBlock: BlockView;
  /** Whether the ledger got blocks since the orderer started. */
  readonly hasGrown: boolean;
  /** The metadata of Raft or Kafka in `lastBlock`; empty if it wrote none. */
  readonly consenterMetadata: Uint8Array;
  /** Reads a block from the ledger; null if it does not exist. */
  block(number: number): Promise<BlockView | null>;
  /** The configuration in a block, for example before it is written; null for other blocks. @throws OrdererError `config_rejected` */
  bundleOf(block: BlockView): ChannelBundle | null;
  /** Revalidates a message that was checked under an older configuration. @throws OrdererError */
  processNormal(envelope: EnvelopeView): Promise<number>;
  /** @throws OrdererError */
  processConfig(envelope: EnvelopeView, check?: ConfigCheck): Promise<ProcessedMessage>;
  /** Creates an unsigned block after the last created block, or after `lastBlock` if that is later. It is encoded exactly as in Go. */
  createBlock(envelopes: readonly EnvelopeView[]): BlockView;
  /**
   * Like `createBlock`, but for a single configuration envelope, which must be the successor of the current configuration.
   * @throws OrdererError `config_rejected` if no block was created
   */
  createConfigBlock(envelope: EnvelopeView): Promise<BlockView>;
  /** Forgets the blocks that were created but not written, for example at a change of leader. The next block follows `lastBlock`. */
  resetTip(): void;
  /**
   * Signs the next block, which any node may have created, and appends it to the ledger. A configuration (`isConfigBlock`) takes effect with
   * its block. A failed write leaves nothing behind and can be retried.
   * @returns whether the block survives a power failure
   * @throws BlockStoreError for a block that does not follow `lastBlock`; OrdererError `config_rejected` for a configuration that this
   * orderer cannot use; errors of the disk
   */
  writeBlock(block: BlockView, consenterMetadata: Uint8Array): Promise<boolean>;
  /** Like `writeBlock`, but for a block that a quorum of consenters has already signed. The block is appended unchanged. */
  appendSigned(block: BlockView): Promise<boolean>;
  /** Makes all blocks survive a power failure. */
  flush(): Promise<void>;
  /**
   * Pulls the blocks up to and including `last` from the channel's other orderers, verifies each under the configuration before it, and
   * appends it with its signatures. It changes orderers and retries until it is done. The blocks survive a power failure when it resolves.
   * @param onBlock called when a block is appended: `lastBlock`, `consenterMetadata` and `bundle` are then those of this block
   * @throws the signal's reason; what `onBlock` throws; as `writeBlock`
   */
  pullBlocks(last: number, signal: AbortSignal, onBlock?: (block: BlockView) => void | Promise<void>): Promise<void>;
  /**
   * Like `pullBlocks`, but pulls whichever blocks another orderer has now, without retries. The whole ledger is synced when it resolves.
   * @param addresses further orderers to ask, if their TLS certificates are from an ordering organisation of the current configuration
   */
  pullAvailable(signal: AbortSignal, onBlock: (block: BlockView) => void, addresses: readonly string[]): Promise<void>;
  /** Like `pullAvailable`, for orderers that may lie. Pulls up to the highest block that is signed or that enough orderers report. */
  pullAttested(signal: AbortSignal, onBlock: (block: BlockView) => void): Promise<void>;
  /**
   * Asks the other orderers once for the configuration block of the longest chain, and verifies its signatures under the configuration in
   * force. Appends nothing.
   * @returns null if no orderer that answered has a later configuration than the one in force
   * @throws OrdererError `unavailable` if none answered, or if the only later configuration cannot be verified; the signal's reason
   */
  pullLastConfig(signal: AbortSignal): Promise<BlockView | null>;
  /**
   * Reports that a configuration has removed this orderer or changed the consensus type, and that the consenter has finished. The channel
   * then calls `halt` and follows the other orderers. It opens a new consenter as soon as a configuration names this orderer.
   */
  evicted(): void;
  /** Reports that the consenter's `failure` or `status` may have changed, for the log and the participation metrics. */
  statusChanged(): void;
}

/** A consensus type. */
export interface ConsensusType {
  /** Name in the channel's configuration. */
  readonly name: string;
  /** False if no channel may migrate to this type. */
  readonly isMigrationTarget?: boolean;
  /** True if no channel may migrate from this type to another. */
  readonly isFinal?: boolean;
  /** The message for a consenter whose certificate the channel no longer lists. Set it if consenters are not identified by TLS. */
  readonly wrongCertificate?: string;
  /** Checks the extra rules for a migration to this consensus type. @throws OrdererError `config_rejected` */
  readonly validateMigration?: (current: ChannelBundle, next: ChannelBundle) => void;
  /**
   * Whether a configuration makes this orderer one of the channel's consenters.
   * @throws OrdererError for an invalid configuration
   */
  isMember(bundle: ChannelBundle): boolean;
  /**
   * Opens the consenter of a channel that this orderer is a member of. If the height is above 1 and the consenter has no files yet, it
   * joins a running cluster.
   * @throws any error, whose message names the cause and the remedy. Only this channel stops
   */
  open(support: ConsenterSupport): Promise<Consenter>;
  /** Deletes all data of a channel except the blocks. Calling it again is not an error. */
  remove(channelId: string): Promise<void>;
}
