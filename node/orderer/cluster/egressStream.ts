import { formatMillis } from '#base/duration.ts';
import { framedTogether, sizeOf } from '#fabric/grpc/messageReader.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { HistogramSeries } from '#fabric/operations/heldSeries.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import type { StreamKind } from './cluster.ts';
import type { ClusterLog } from './clusterLog.ts';
import type { ClusterMetrics, EgressQueue } from './clusterMetrics.ts';
import type { OpenedStream } from './memberConnection.ts';
import type { MessageParts } from './stepRequest.ts';

/** A write ends with the message that reaches this size, so that the timeout measures progress and not the length of the queue. */
const BATCH_BYTES = 1024 * 1024;
/** How long a stream that is closed may take to deliver its last messages. */
const LINGER_MS = 1000;
/** A BFT consenter does not say why it refuses a stream. */
const DENIED_HINT = '. That is expected until it has joined the channel. Otherwise, its log has the reason';

export interface EgressOptions {
  readonly channelId: string;
  readonly endpoint: string;
  readonly kind: StreamKind;
  /** Number of consensus messages that may wait. */
  readonly capacity: number;
  readonly timeoutMs: number;
  readonly maxMessageBytes: number;
}

export interface EgressModules {
  /** Opens a stream that is ready for messages. */
  readonly open: () => Promise<OpenedStream>;
  readonly metrics: ClusterMetrics | null;
  readonly log: ClusterLog;
  readonly onFailure: (error: Error) => void;
}

/** Messages that share a write. */
interface Batch {
  readonly messages: MessageParts[];
  bytes: number;
  /** Null unless a caller waits for the write. */
  written: PromiseWithResolvers<void> | null;
}

/** Sends one kind of a channel's messages to one member, in order. After a failure, the next message opens a new stream. */
export class EgressStream implements EgressQueue {
  readonly channelId: string;
  readonly endpoint: string;
  readonly kind: StreamKind;
  readonly capacity: number;
  readonly #options: EgressOptions;
  readonly #modules: EgressModules;
  readonly #sendTime: HistogramSeries | null;
  #queue: Batch[] = [];
  #length = 0;
  #writing: Batch | null = null;
  #opened: OpenedStream | null = null;
  /** Identifies the stream that is open or being opened; null if there is none. */
  #current: symbol | null = null;
  #scheduled = false;
  #gatherMs = 0;
  #lastWrite = Number.NEGATIVE_INFINITY;
  #timeout: NodeJS.Timeout | null = null;
  #closing: PromiseWithResolvers<void> | null = null;

  constructor(options: EgressOptions, modules: EgressModules) {
    this.channelId = options.channelId;
    this.endpoint = options.endpoint;
    this.kind = options.kind;
    this.capacity = options.capacity;
    this.#options = options;
    this.#modules = modules;
    this.#sendTime = modules.metrics?.sendTime(this) ?? null;
    modules.metrics?.queues.add(this);
  }

  /** Number of messages that wait for their write. */
  get length(): number {
    return this.#length;
  }

  /** The total size of the waiting messages. */
  get bytes(): number {
    return this.#queue.reduce((sum, batch) => sum + batch.bytes, 0);
  }

  get hasStream(): boolean {
    return this.#opened !== null;
  }

  /** Queues a message if there is room. */
  offer(message: MessageParts): boolean {
    const bytes = sizeOf(message);
    const refusal =
      this.#length >= this.capacity
        ? `${this.capacity} wait already (General.Cluster.SendBufferSize)`
        : this.#tooLarge(bytes);
    if (refusal === null) {
      this.#add(message, bytes);
      return true;
    }
    this.#modules.metrics?.dropped(this);
    this.#warn(`dropped a consensus message: ${refusal}`);
    return false;
  }

  /**
   * Queues a message, and resolves when the connection has taken it.
   * @param gatherMs the least time between two writes
   * @throws OrdererError `unavailable`
   */
  send(message: MessageParts, gatherMs = 0): Promise<void> {
    this.#gatherMs = gatherMs;
    const bytes = sizeOf(message);
    const refusal = this.#tooLarge(bytes);
    if (refusal !== null) {
      return Promise.reject(this.#unavailable(refusal));
    }
    const batch = this.#add(message, bytes);
    batch.written ??= Promise.withResolvers();
    return batch.written.promise;
  }

  /** Ends the stream after the queued messages. Resolves when the member has read them, or after a short time. */
  async close(): Promise<void> {
    this.#modules.metrics?.queues.delete(this);
    this.#closing = Promise.withResolvers();
    if (this.#current !== null) {
      const timer = setTimeout(this.#closing.resolve, LINGER_MS);
      this.#flush();
      await this.#closing.promise;
      clearTimeout(timer);
      this.cancel();
    }
  }

  /** Ends the stream at once, without reporting a failure. */
  cancel(): void {
    if (this.#current !== null) {
      this.#discard(this.#unavailable('the stream was cancelled'));
    }
  }

  #tooLarge(bytes: number): string | null {
    const { maxMessageBytes } = this.#options;
    return bytes > maxMessageBytes ? `it is larger than ${maxMessageBytes} bytes (General.MaxSendMsgSize)` : null;
  }

  #add(message: MessageParts, bytes: number): Batch {
    let batch = this.#queue.at(-1);
    if (batch === undefined || batch.bytes >= BATCH_BYTES) {
      batch = { messages: [], bytes: 0, written: null };
      this.#queue.push(batch);
    }
    batch.messages.push(message);
    batch.bytes += bytes;
    this.#length++;
    if (this.#current === null) {
      void this.#run();
    } else {
      this.#scheduleFlush();
    }
    return batch;
  }

  #scheduleFlush(): void {
    if (this.#scheduled || this.#writing !== null) {
      return;
    }
    this.#scheduled = true;
    const flush = (): void => {
      this.#scheduled = false;
      this.#flush();
    };
    const waitMs = this.#lastWrite + this.#gatherMs - performance.now();
    if (this.kind === 'consensus') {
      queueMicrotask(flush);
    } else if (waitMs >= 1 && this.#queue.length === 1) {
      // This timer need not keep the process running, because the connection does.
      setTimeout(flush, waitMs).unref();
    } else {
      // Flush at the end of this turn of the event loop, so that the envelopes of many clients share a write.
      setImmediate(flush);
    }
  }

  /** Opens one stream and runs it until it ends. */
  async #run(): Promise<void> {
    const own = Symbol('stream');
    this.#current = own;
    let reason: unknown = new Error('the consenter ended the stream');
    try {
      const opened = await this.#modules.open();
      if (this.#current !== own) {
        opened.stream.cancel();
        return;
      }
      this.#opened = opened;
      this.#flush();
      for await (const _ of opened.stream) {
        // Fabric's consenters send no responses. Reading only serves to detect the end of the stream.
      }
    } catch (error) {
      reason = error;
    }
    if (this.#current === own) {
      this.#fail(reason);
    }
  }

  #flush(): void {
    const opened = this.#opened;
    if (opened === null || this.#writing !== null) {
      return;
    }
    const batch = this.#queue.shift();
    if (batch === undefined) {
      if (this.#closing !== null) {
        opened.stream.end();
      }
      return;
    }
    this.#writing = batch;
    this.#length -= batch.messages.length;
    this.#modules.log.checkExpiry(opened.certificate, 'server', this.channelId, this.endpoint);
    this.#timeout = this.#timeout?.refresh() ?? setTimeout(() => this.#timedOut(), this.#options.timeoutMs).unref();
    const started = performance.now();
    this.#lastWrite = started;
    opened.stream.write(framedTogether(batch.messages), () => {
      if (this.#writing === batch) {
        this.#writing = null;
        const seconds = (performance.now() - started) / 1000;
        batch.messages.forEach(() => this.#sendTime?.observe(seconds));
        batch.written?.resolve();
        if (this.#closing !== null) {
          this.#flush();
        } else if (this.#queue.length > 0) {
          this.#scheduleFlush();
        }
      }
    });
  }

  #timedOut(): void {
    if (this.#writing !== null) {
      this.#fail(
        new Error(`it took no data for ${formatMillis(this.#options.timeoutMs)} (General.Cluster.RPCTimeout)`),
      );
    }
  }

  #fail(reason: unknown): void {
    const isDenied = reason instanceof RpcError && reason.status === 'UNAUTHENTICATED';
    const error = this.#unavailable(`${textOfError(reason)}${isDenied ? DENIED_HINT : ''}`, reason);
    this.#discard(error);
    if (this.#closing === null) {
      this.#warn(error.message);
      this.#modules.onFailure(error);
    } else {
      this.#closing.resolve();
    }
  }

  /** Ends the stream and discards its messages. */
  #discard(error: OrdererError): void {
    // A part of the running write may have arrived. Only messages that were certainly not sent are rejected, because their sender repeats
    // them at once.
    this.#writing?.written?.resolve();
    for (const batch of this.#queue) {
      batch.written?.reject(error);
    }
    this.#opened?.stream.cancel();
    clearTimeout(this.#timeout ?? undefined);
    this.#timeout = null;
    this.#opened = null;
    this.#writing = null;
    this.#queue = [];
    this.#length = 0;
    this.#current = null;
  }

  #unavailable(reason: string, cause?: unknown): OrdererError {
    return new OrdererError('unavailable', `cannot send to consenter ${this.endpoint}: ${reason}`, { cause });
  }

  #warn(message: string): void {
    this.#modules.log.warn({ channel: this.channelId, endpoint: this.endpoint }, message);
  }
}
