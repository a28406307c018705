import type { Timer } from '#base/clock.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { Waiters } from '#base/waiters.ts';
import { batchBytesOf, BlockCutter } from '../../blockCutter.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { Wakeup } from '../../wakeup.ts';
import { covers, type PayloadId, type Reference } from '../payloads/reference.ts';
import { microsecondsSince } from '../chainLog.ts';
import type { ChainContext } from './chainContext.ts';
import type { ChannelOptions } from './channelOptions.ts';

/** A message on its way into a block. */
export interface Proposal {
  readonly envelope: EnvelopeView;
  readonly kind: 'normal' | 'config';
  /** Sequence of the configuration that the message was checked under. */
  readonly configSequence: number;
  /** The consenter that forwarded it. Missing if this orderer accepted it. */
  readonly from?: number;
  /** Its number among the messages that this orderer has accepted. Missing if it was forwarded. */
  readonly sequence?: number;
  /** Present if a majority of the consenters has stored the envelope. */
  readonly reference?: Reference;
}

export interface BlockProposerModules {
  readonly ledger: { readonly height: number; readonly options: ChannelOptions };
  /** Whether the log of earlier terms is applied, and no change of membership is half done. */
  readonly isSettled: () => boolean;
  /**
   * @param ids for each envelope that may be ordered by its ID; null for the others
   * @returns false if Raft currently accepts no proposals
   */
  readonly propose: (block: BlockView, ids: readonly (PayloadId | null)[]) => boolean;
  /** Called before a configuration block is proposed. The leadership may end meanwhile. */
  readonly beforeConfig: (block: BlockView, proposal: Proposal) => Promise<void>;
  /** A message does not pass its checks under the configuration in force. */
  readonly onRejected: (proposal: Proposal, error: OrdererError) => void;
}

/** Forwarded messages beyond these limits wait at their senders. The leader's own messages are limited when they are accepted. */
const MAX_FORWARDED = 5000;
const MAX_FORWARDED_BYTES = 32 * 1024 * 1024;

/**
 * Cuts and proposes blocks during one term as the leader. Messages that it still holds at the end are discarded, and the orderers that
 * accepted them send them again.
 */
export class BlockProposer {
  readonly #context: ChainContext;
  readonly #modules: BlockProposerModules;
  readonly #cutter: BlockCutter<Proposal>;
  readonly #end = new AbortController();
  readonly #wakeup = new Wakeup();
  readonly #room = new Waiters();
  #queue: Proposal[] = [];
  #forwarded = 0;
  #forwardedBytes = 0;
  /** The ledger's height once all proposed blocks are written. */
  #proposedHeight = 0;
  /** The batch timeout starts with the first pending message. Blocks that are cut while others are pending do not restart it. */
  #timer: Timer | null = null;
  #isDue = false;
  #isFinishing = false;
  #isWaiting = false;

  constructor(context: ChainContext, modules: BlockProposerModules) {
    this.#context = context;
    this.#modules = modules;
    this.#cutter = new BlockCutter<Proposal>({
      batchSize: () => modules.ledger.options.batchSize,
      sizeOf: ({ envelope }) => batchBytesOf(envelope),
      onCut: (seconds) => context.metrics.blockFill.observe(seconds),
    });
  }

  /** Whether every message that this proposer accepted is in the ledger. */
  get isIdle(): boolean {
    const isEmpty = this.#queue.length === 0 && this.#cutter.pending === 0;
    return this.#isWaiting && isEmpty && this.#modules.ledger.height >= this.#proposedHeight;
  }

  get isFinishing(): boolean {
    return this.#isFinishing;
  }

  /** @returns a promise if the sender of a forwarded message must wait before the next one */
  push(proposal: Proposal): Promise<void> | undefined {
    this.#queue.push(proposal);
    this.#wakeup.wake();
    if (proposal.from === undefined) {
      return undefined;
    }
    this.#forwarded++;
    this.#forwardedBytes += proposal.envelope.bytes.length;
    const isFull = this.#forwarded >= MAX_FORWARDED || this.#forwardedBytes >= MAX_FORWARDED_BYTES;
    return isFull ? this.#room.wait(this.#end.signal) : undefined;
  }

  /** Call it when the ledger or Raft has made progress. */
  resume(): void {
    if (!this.#isWaiting) {
      this.#wakeup.wake();
    }
  }

  /** From now on, no message waits for the batch timeout. */
  finish(): void {
    this.#isFinishing = true;
    this.#wakeup.wake();
  }

  close(): void {
    this.#end.abort();
    this.#stopTimer();
    this.#wakeup.wake();
  }

  /** Resolves after `close`. */
  async run(): Promise<void> {
    const { signal } = this.#end;
    try {
      await this.#until(this.#modules.isSettled);
      this.#context.support.resetTip();
      this.#context.log.info(`Start accepting requests as Raft leader at block [${this.#modules.ledger.height - 1}]`);
      while (!signal.aborted) {
        await this.#step();
      }
    } catch (error) {
      if (error !== signal.reason) {
        this.#context.fail(error);
      }
    }
  }

  async #step(): Promise<void> {
    if (this.#queue.length > 0) {
      await this.#orderAll(this.#takeQueue());
    } else if (this.#cutter.pending > 0 && (this.#isDue || this.#isFinishing)) {
      await this.#cutPending();
    } else {
      this.#isWaiting = true;
      if (this.#isFinishing) {
        this.#context.changed();
      }
      await this.#wakeup.wait();
      this.#isWaiting = false;
    }
  }

  #takeQueue(): readonly Proposal[] {
    const queue = this.#queue;
    this.#queue = [];
    this.#forwarded = 0;
    this.#forwardedBytes = 0;
    this.#room.wake();
    return queue;
  }

  async #orderAll(proposals: readonly Proposal[]): Promise<void> {
    const { support } = this.#context;
    for (const proposal of proposals) {
      try {
        const isStale = proposal.configSequence < support.bundle.sequence;
        if (proposal.kind === 'config') {
          const { envelope } = isStale ? await support.processConfig(proposal.envelope) : proposal;
          await this.#orderConfig(envelope, proposal);
          continue;
        }
        if (isStale) {
          await support.processNormal(proposal.envelope);
        }
        for (const batch of this.#add(proposal)) {
          await this.#proposeBatch(batch);
        }
      } catch (error) {
        this.#end.signal.throwIfAborted();
        if (!(error instanceof OrdererError)) {
          throw error;
        }
        this.#modules.onRejected(proposal, error);
      }
    }
  }

  /** @returns the batches that are complete */
  #add(proposal: Proposal): readonly (readonly Proposal[])[] {
    this.#end.signal.throwIfAborted();
    const { batches, pending } = this.#cutter.ordered(proposal);
    if (pending) {
      this.#timer ??= this.#context.clock.after(this.#modules.ledger.options.batchTimeoutMs, () => {
        this.#isDue = true;
        this.#wakeup.wake();
      });
    } else {
      this.#stopTimer();
    }
    return batches;
  }

  async #orderConfig(envelope: EnvelopeView, proposal: Proposal): Promise<void> {
    const { ledger, isSettled, beforeConfig } = this.#modules;
    await this.#cutPending();
    await this.#untilRoom();
    const started = performance.now();
    const block = await this.#context.support.createConfigBlock(envelope);
    const durationUs = microsecondsSince(started);
    await beforeConfig(block, proposal);
    await this.#propose(block, [null], durationUs);
    // Later messages must be checked under the new configuration, and committed by the new consenters.
    await this.#until(() => ledger.height > block.number && isSettled());
  }

  async #cutPending(): Promise<void> {
    this.#stopTimer();
    if (this.#cutter.pending > 0) {
      await this.#proposeBatch(this.#cutter.cut());
    }
  }

  async #proposeBatch(batch: readonly Proposal[]): Promise<void> {
    await this.#untilRoom();
    const started = performance.now();
    const { support } = this.#context;
    const block = support.createBlock(batch.map(({ envelope }) => envelope));
    const ids = batch.map(({ reference }) =>
      reference !== undefined && covers(reference, block.number, support.bundle.sequence) ? reference : null,
    );
    await this.#propose(block, ids, microsecondsSince(started));
  }

  async #propose(block: BlockView, ids: readonly (PayloadId | null)[], durationUs: number): Promise<void> {
    const { tracer, support } = this.#context;
    await this.#until(() => this.#modules.propose(block, ids));
    this.#proposedHeight = block.number + 1;
    tracer.orderBlock(support.channelId, block, 'created', durationUs);
  }

  #untilRoom(): Promise<void> {
    const { ledger } = this.#modules;
    return this.#until(() => this.#proposedHeight - ledger.height < ledger.options.maxInflightBlocks);
  }

  /** @throws when the term has ended */
  async #until(condition: () => boolean): Promise<void> {
    const { signal } = this.#end;
    for (signal.throwIfAborted(); !condition(); signal.throwIfAborted()) {
      await this.#wakeup.wait();
    }
  }

  #stopTimer(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#isDue = false;
  }
}
