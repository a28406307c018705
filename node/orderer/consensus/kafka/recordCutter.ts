import { randomBytes } from 'node:crypto';
import { sameBytes } from '#base/bytes.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { Timer } from '#base/clock.ts';
import { batchBytesOf, BlockCutter } from '../../blockCutter.ts';
import { type OrdererError, textOfError, rejected } from '#fabric/ordering/ordererError.ts';
import { microsecondsSince } from '../chainLog.ts';
import { type ChannelOptions, channelOptionsOf } from '../raft/channelOptions.ts';
import { type BlockOffsets, digestOf, encodeOffsets } from './blockOffsets.ts';
import type { KafkaContext } from './kafkaContext.ts';
import { decodeMessage, encodeMessage, type RegularMessage, type TimeToCutMessage } from './kafkaMessage.ts';
import type { PartitionRecord } from './partition.ts';
import type { Producer } from './producer.ts';
import type { ReadProgress } from './readProgress.ts';
import { postAgain, type StaleMessage } from './staleMessages.ts';
import { ledgerDiverged, messageOfLaterRelease, recordsLost } from './topicFailures.ts';
import { TopicOpening } from './topicOpening.ts';

/** A record, and what has been processed with it. */
interface Position {
  readonly record: PartitionRecord;
  readonly lastOriginalOffset: number;
}

type Batch = readonly EnvelopeView[];

export interface RecordCutterModules {
  readonly producer: Producer;
  readonly progress: ReadProgress;
  readonly signal: AbortSignal;
}

/**
 * Turns the records of a partition into blocks. What goes into a block depends on the records and the ledger alone, so every orderer cuts
 * the same blocks, from whichever block it starts. Its own timer and checks only post further records. After an error it is thrown away.
 */
export class RecordCutter {
  /** The offset of the next record to read. */
  nextOffset: number;
  /** Null once the topic continues the chain. */
  opening: TopicOpening | null;
  /** Whether a configuration has removed this orderer or changed the consensus type. No later record is read. */
  hasEnded = false;
  readonly #context: KafkaContext;
  readonly #modules: RecordCutterModules;
  readonly #topicId: string;
  readonly #cutter: BlockCutter<EnvelopeView>;
  /** The ledger's last record is read again, to see that the topic still has it. */
  #expectedDigest: Uint8Array | null = null;
  #options: ChannelOptions;
  #previous: Position | null = null;
  #lastOriginalOffset: number;
  #lastResubmittedConfig: number;
  /** The size and form (by ID or in full) of each message that is not in a block yet. */
  readonly #carried: { readonly bytes: number; readonly isById: boolean }[] = [];
  #stale: StaleMessage[] = [];
  #timer: Timer | null = null;

  /** @param start of the ledger's last block; null to read a topic that the ledger does not name from its beginning */
  constructor(
    context: KafkaContext,
    modules: RecordCutterModules,
    topic: { readonly topicId: string; readonly firstOffset: number },
    start: BlockOffsets | null,
  ) {
    this.#context = context;
    this.#modules = modules;
    this.#topicId = topic.topicId;
    this.opening = start === null ? new TopicOpening(context) : null;
    this.nextOffset = start === null ? 0 : start.lastOffsetPersisted + 1;
    if (start !== null && start.lastOffsetPersisted >= topic.firstOffset) {
      this.nextOffset--;
      this.#expectedDigest = start.recordDigest;
    }
    this.#lastOriginalOffset = start?.lastOriginalOffsetProcessed ?? 0;
    this.#lastResubmittedConfig = start?.lastResubmittedConfigOffset ?? 0;
    this.#options = channelOptionsOf(context.support.bundle);
    this.#cutter = new BlockCutter<EnvelopeView>({
      batchSize: () => this.#options.batchSize,
      sizeOf: batchBytesOf,
      onCut: (seconds) => context.metrics.blockFill.observe(seconds),
    });
    context.support.resetTip();
  }

  /** Whether a configuration was posted again and has not come back. New messages would be stale behind it. */
  get awaitsConfig(): boolean {
    return this.#lastResubmittedConfig > this.#lastOriginalOffset;
  }

  /** @throws OrdererError, ProtoError, the signal's reason */
  async read(records: readonly PartitionRecord[]): Promise<void> {
    for (const record of records) {
      this.#modules.signal.throwIfAborted();
      if (record.offset !== this.nextOffset) {
        throw this.#diverged(this.nextOffset, `the next record has offset ${record.offset}, as after a compaction`);
      }
      const writing = this.#readOne(record);
      if (writing !== null) {
        await writing;
      }
      this.#previous = { record, lastOriginalOffset: this.#lastOriginalOffset };
      this.nextOffset++;
      if (this.hasEnded) {
        return;
      }
      this.#startTimer();
    }
    await this.#postStale();
  }

  close(): void {
    this.#stopTimer();
  }

  /** @returns null if the record completes no block */
  #readOne(record: PartitionRecord): Promise<void> | null {
    const { channelId, lastBlock } = this.#context.support;
    if (this.#expectedDigest !== null) {
      if (!sameBytes(digestOf(record.value), this.#expectedDigest)) {
        throw recordsLost(channelId, record.offset, lastBlock.number);
      }
      this.#expectedDigest = null;
      return null;
    }
    const message = decodeMessage(record.value);
    if (message === 'unknown') {
      throw messageOfLaterRelease(channelId, record.offset);
    }
    if (message?.kind === 'connect') {
      this.opening?.connected(message);
      this.opening = this.opening?.isComplete === false ? this.opening : null;
      return null;
    }
    if (message === null || this.opening !== null) {
      return null;
    }
    if (message.kind === 'timeToCut') {
      return this.#timeToCut(message, record);
    }
    return message.kind === 'reference' ? this.#reference(message, record) : this.#regular(message, record);
  }

  /** Each orderer posts a time-to-cut. Only the first one for a block counts. */
  #timeToCut({ blockNumber, previousHash }: TimeToCutMessage, record: PartitionRecord): Promise<void> | null {
    const { height, lastBlock } = this.#context.support;
    if (blockNumber < height) {
      return null;
    }
    if (blockNumber > height || this.#cutter.pending === 0 || !sameBytes(previousHash, lastBlock.hash)) {
      throw this.#diverged(record.offset, `another orderer cuts a block ${blockNumber} that this one cannot cut`);
    }
    return this.#writeBatch(this.#cutter.cut(), this.#at(record));
  }

  #regular(message: RegularMessage, record: PartitionRecord): Promise<void> | null {
    const { sequence } = this.#context.support.bundle;
    if (message.originalOffset !== 0) {
      if (message.originalOffset <= this.#lastOriginalOffset) {
        return null;
      }
      // Advance even if the copy is stale again. Otherwise each orderer's copy would be posted once more, and be ordered.
      this.#lastOriginalOffset = message.originalOffset;
    }
    if (message.sequence > sequence) {
      throw this.#diverged(record.offset, `the ledger lacks configuration ${message.sequence}`);
    }
    if (message.sequence < sequence) {
      if (record.offset > this.#modules.progress.lastRepostedOffset) {
        this.#stale.push({ offset: record.offset, message });
      }
      return null;
    }
    if (message.kind === 'config') {
      return this.#writeConfig(message, record);
    }
    return this.#add(EnvelopeView.fromBytes(message.body), record, false);
  }

  async #reference({ body }: RegularMessage, record: PartitionRecord): Promise<void> {
    const { carrier, support } = this.#context;
    // Count an overflowing batch too: an orderer that restarts from the previous block must compute the same block number.
    const blockFor = (size: number): number => support.height + (this.#cutter.overflows(size) ? 1 : 0);
    const envelope = await carrier.resolve(body, blockFor, this.#modules.signal);
    if (envelope !== null) {
      await this.#add(envelope, record, true);
    }
  }

  #add(envelope: EnvelopeView, record: PartitionRecord, isById: boolean): Promise<void> | null {
    this.#carried.push({ bytes: record.value.length, isById });
    const { batches } = this.#cutter.ordered(envelope);
    return batches.length === 0 ? null : this.#writeBatches(batches, envelope, record);
  }

  async #writeBatches(batches: readonly Batch[], newest: EnvelopeView, record: PartitionRecord): Promise<void> {
    for (const batch of batches) {
      // A message that starts the next batch must be read again after a restart.
      await this.#writeBatch(batch, batch.at(-1) === newest ? this.#at(record) : (this.#previous as Position));
    }
  }

  async #writeBatch(batch: Batch, position: Position): Promise<void> {
    this.#stopTimer();
    const started = performance.now();
    await this.#write(this.#context.support.createBlock(batch), position, started);
  }

  async #writeConfig({ body }: RegularMessage, record: PartitionRecord): Promise<void> {
    const { support, seatIn } = this.#context;
    if (this.#cutter.pending > 0) {
      await this.#writeBatch(this.#cutter.cut(), this.#previous as Position);
    }
    const started = performance.now();
    // Stop at a configuration that this orderer cannot use. Skipping it would fork the chain if other orderers can use it.
    const block = await support.createConfigBlock(EnvelopeView.fromBytes(body)).catch((cause: unknown) => {
      const message = `cannot use the configuration at offset ${record.offset} of Kafka topic ${support.channelId}: ${textOfError(cause)}. Upgrade this orderer`;
      throw rejected(message, cause);
    });
    await this.#write(block, this.#at(record), started);
    this.#options = channelOptionsOf(support.bundle);
    this.hasEnded = seatIn(support.bundle) === -1;
  }

  async #write(block: BlockView, { record, lastOriginalOffset }: Position, started: number): Promise<void> {
    const { support, tracer, metrics, carrier } = this.#context;
    // Post the stale messages again first, because an orderer that starts from this block never reads them.
    await this.#postStale();
    const metadata = encodeOffsets({
      lastOffsetPersisted: record.offset,
      lastOriginalOffsetProcessed: lastOriginalOffset,
      lastResubmittedConfigOffset: this.#lastResubmittedConfig,
      topicId: this.#topicId,
      recordDigest: digestOf(record.value),
    });
    const isDurable = await support.writeBlock(block, metadata).catch((cause: unknown) => {
      throw new Error(`failed to write block ${block.number}: ${textOfError(cause)}`, { cause });
    });
    this.#modules.progress.releaseBefore(record.offset);
    const carried = this.#carried.splice(0, block.data.length);
    const byId = carried.filter(({ isById }) => isById).length;
    tracer.orderBlock(support.channelId, block, 'cut', microsecondsSince(started));
    metrics.lastOffset.set(record.offset);
    const bytes = carried.reduce((sum, one) => sum + one.bytes, 0);
    metrics.ordered(bytes, byId, carried.length - byId);
    carrier.appended(block, 'cut', isDurable);
  }

  async #postStale(): Promise<void> {
    const stale = this.#stale;
    if (stale.length > 0) {
      this.#stale = [];
      const { producer, progress } = this.#modules;
      const config = await postAgain(this.#context, producer, stale, (offset) => {
        progress.lastRepostedOffset = offset;
      });
      this.#lastResubmittedConfig = Math.max(this.#lastResubmittedConfig, config);
    }
  }

  #at(record: PartitionRecord): Position {
    return { record, lastOriginalOffset: this.#lastOriginalOffset };
  }

  #startTimer(): void {
    if (this.#timer !== null || this.#cutter.pending === 0) {
      return;
    }
    const { clock, support } = this.#context;
    const block = { blockNumber: support.height, previousHash: support.lastBlock.hash };
    const age = this.#modules.progress.batchAge(block.blockNumber, clock.now());
    this.#timer = clock.after(Math.max(0, this.#options.batchTimeoutMs - age), () => {
      // A failure ends the session, and the next session posts the message again.
      this.#modules.producer
        .post(encodeMessage({ kind: 'timeToCut', ...block, nonce: randomBytes(8) }))
        .catch(() => {});
    });
  }

  #stopTimer(): void {
    this.#timer?.cancel();
    this.#timer = null;
  }

  #diverged(offset: number, detail: string): OrdererError {
    return ledgerDiverged(this.#context.support.channelId, offset, detail);
  }
}
