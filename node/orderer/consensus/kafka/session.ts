import type { OrdererSection } from '#fabric/channel/ordererSection.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { microsecondsSince } from '../chainLog.ts';
import { type BlockOffsets, decodeOffsets } from './blockOffsets.ts';
import type { KafkaContext } from './kafkaContext.ts';
import { encodeMessage } from './kafkaMessage.ts';
import type { LaterOrderers } from './laterOrderers.ts';
import { type Partition, PartitionError, type PartitionState } from './partition.ts';
import { Producer } from './producer.ts';
import type { ReadProgress } from './readProgress.ts';
import { RecordCutter } from './recordCutter.ts';
import { offsetsExpired, recordsLost, topicMissing, topicReplaced } from './topicFailures.ts';
import { ownConnect } from './topicOpening.ts';

/** What a process remembers of its earlier sessions. It does not affect the blocks. */
export interface SessionMemory {
  /** The topic that earlier sessions used. It applies until a block names a topic. */
  topicId: string | null;
  /** Reading may work while writing does not, as with too few replicas in sync. */
  hasWriteFailed: boolean;
  readonly laterOrderers: LaterOrderers;
  readonly progress: ReadProgress;
}

export interface SessionModules {
  readonly memory: SessionMemory;
  /** The session has caught up with the topic, and keeps reading. @param isBusy whether new messages should wait */
  readonly onReady: (producer: Producer, isBusy: boolean) => void;
  /** The session waits for other consenters. */
  readonly onWaiting: (reason: string) => void;
  readonly onCatchingUp: () => void;
}

/** Broadcast waits while this many records are unread. */
const MAX_LAG = 10_000;
/** The settings of the topic are checked again after this many retry intervals. */
const DESCRIBE_RETRIES = 30;

/**
 * One attempt to order a channel, from the ledger's last block until something fails. No cutter survives it, so a broken
 * connection, a failed write and a restart of the process all recover in the same way.
 */
export class Session {
  readonly #context: KafkaContext;
  readonly #modules: SessionModules;
  readonly #end = new AbortController();

  constructor(context: KafkaContext, modules: SessionModules) {
    this.#context = context;
    this.#modules = modules;
  }

  /**
   * @returns `left` if the configuration no longer lets this orderer order on Kafka; `again` if a new session should look for blocks
   * @throws PartitionError, OrdererError, errors of the disk, the reason of `abort`
   */
  async run(): Promise<'left' | 'again'> {
    const { support, seatIn, openPartition, metrics } = this.#context;
    const { signal } = this.#end;
    await this.#pull();
    if (seatIn(support.bundle) === -1) {
      return 'left';
    }
    const { kafkaBrokers: brokers, batchSize } = support.bundle.orderer as OrdererSection;
    const { absoluteMaxBytes } = batchSize;
    const onThrottle = (ms: number): void => metrics.throttled.inc(ms / 1000);
    const partition = await openPartition({ brokers, topic: support.channelId, absoluteMaxBytes, onThrottle });
    let closing: Promise<void> | undefined;
    const close = (): void => void (closing ??= partition.close());
    signal.addEventListener('abort', close, { once: true });
    try {
      signal.throwIfAborted();
      return await this.#order(partition);
    } catch (error) {
      // The first error is the cause. The others follow from the closed partition.
      throw signal.aborted ? signal.reason : error;
    } finally {
      close();
      await closing;
    }
  }

  abort(reason: unknown): void {
    this.#end.abort(reason);
  }

  /** Pull blocks from other orderers first, because the topic may no longer have their records. */
  async #pull(): Promise<void> {
    const { support, tracer, carrier } = this.#context;
    let started = performance.now();
    const onBlock = (block: BlockView): void => {
      tracer.orderBlock(support.channelId, block, 'written', microsecondsSince(started));
      carrier.appended(block, 'pulled', false);
      this.#modules.onCatchingUp();
      started = performance.now();
    };
    const later = this.#modules.memory.laterOrderers.addressesBeyond(support.bundle);
    await support.pullAvailable(this.#end.signal, onBlock, later);
  }

  async #order(partition: Partition): Promise<'left' | 'again'> {
    const { topic, start } = await this.#describe(partition);
    const producer = new Producer(this.#context, partition, topic.maxMessageBytes, (error) => {
      this.#modules.memory.hasWriteFailed = true;
      this.abort(error);
    });
    const { progress } = this.#modules.memory;
    const cutter = new RecordCutter(this.#context, { producer, progress, signal: this.#end.signal }, topic, start);
    try {
      return await this.#read(partition, producer, cutter, topic);
    } catch (error) {
      // Here `unavailable` means that no consenter gave a payload, because a failed write would have ended the session.
      if (error instanceof OrdererError && error.code === 'unavailable' && !this.#end.signal.aborted) {
        cutter.close();
        await this.#modules.memory.laterOrderers.search(this.#context.support, partition, topic, cutter.nextOffset);
      }
      throw error;
    } finally {
      cutter.close();
    }
  }

  async #describe(partition: Partition): Promise<{ topic: PartitionState; start: BlockOffsets | null }> {
    const { support, adoptedTopicIds, metrics } = this.#context;
    const { memory } = this.#modules;
    const { channelId, lastBlock } = support;
    const last = decodeOffsets(support.consenterMetadata);
    const known = last?.topicId ?? memory.topicId;
    const topic = await partition.describe(known === null).catch((error: unknown) => {
      const isGone = known !== null && error instanceof PartitionError && error.code === 'no_topic';
      throw isGone ? topicMissing(channelId) : error;
    });
    if (known !== null && known !== topic.topicId && !adoptedTopicIds.includes(topic.topicId)) {
      throw topicReplaced(channelId, known, topic.topicId);
    }
    const start = last?.topicId === topic.topicId ? last : null;
    const next = nextOffsetOf(start);
    if (next < topic.firstOffset) {
      throw offsetsExpired(channelId, next);
    }
    if (next > topic.endOffset) {
      throw recordsLost(channelId, next - 1, lastBlock.number);
    }
    memory.topicId = topic.topicId;
    metrics.lastOffset.set(next - 1);
    return { topic, start };
  }

  async #read(
    partition: Partition,
    producer: Producer,
    cutter: RecordCutter,
    topic: PartitionState,
  ): Promise<'left' | 'again'> {
    const { support, metrics, clock, retryMs } = this.#context;
    const { memory, onReady, onWaiting, onCatchingUp } = this.#modules;
    let describedAt = clock.now();
    let lag = 0;
    let hasConnected = false;
    for (let isFirst = true; ; isFirst = false) {
      const { opening, nextOffset } = cutter;
      // Do not report readiness before the end of the topic, because the unread records may remove this orderer.
      if (nextOffset < topic.endOffset) {
        if (!isFirst) {
          onCatchingUp();
        }
      } else if (opening === null) {
        if (memory.hasWriteFailed) {
          await producer.post(encodeMessage(ownConnect(this.#context)));
          memory.hasWriteFailed = false;
        }
        onReady(producer, cutter.awaitsConfig || lag > MAX_LAG);
      } else if (opening.hasOwn) {
        onWaiting(opening.obstacle);
      } else if (!hasConnected) {
        hasConnected = true;
        await producer.post(encodeMessage(ownConnect(this.#context)));
      }
      const { records, endOffset } = await (isFirst
        ? memory.progress.resume(partition, topic, nextOffset)
        : memory.progress.fetch(partition, nextOffset));
      await cutter.read(records);
      if (cutter.hasEnded) {
        return 'left';
      }
      if (records.length === 0 && cutter.opening !== null) {
        return 'again';
      }
      lag = Math.max(0, endOffset - cutter.nextOffset);
      metrics.lag.set(lag);
      if (Math.abs(clock.now() - describedAt) >= DESCRIBE_RETRIES * retryMs) {
        const { topicId, maxMessageBytes } = await partition.describe(false);
        if (topicId !== topic.topicId) {
          throw topicReplaced(support.channelId, topic.topicId, topicId);
        }
        producer.maxMessageBytes = maxMessageBytes;
        describedAt = clock.now();
      }
    }
  }
}

function nextOffsetOf(offsets: BlockOffsets | null): number {
  return offsets === null ? 0 : offsets.lastOffsetPersisted + 1;
}
