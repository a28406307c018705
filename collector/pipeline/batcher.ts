import type { StoredRecord } from '#trace/record/record.ts';

/** Records, and the checkpoints that are stored atomically with them. */
export interface Batch {
  readonly records: readonly StoredRecord[];
  readonly checkpoints: ReadonlyMap<string, string>;
}

/** A stream that can return its checkpoint between two lines. */
export interface CheckpointSource {
  /** Returns key and value, or null if the stream cannot be resumed (standard input). */
  checkpoint(): readonly [key: string, value: string] | null;
}

export interface BatcherOptions {
  /** Number of records per batch (5,000). The records of a line are never split, so a batch may be slightly larger. */
  readonly maxRecords: number;
  /**
   * Maximum time that a record waits for a full batch, in milliseconds (200). Under load, it waits up to five times as long. A lookup by ID
   * finds nothing until the batch is written, so no kind of record may wait longer to save writes.
   */
  readonly maxDelayMs: number;
  /** Maximum number of queued batches (2). Above it, the streams wait. */
  readonly maxQueued: number;
}

export const BATCHER_DEFAULTS: BatcherOptions = { maxRecords: 5000, maxDelayMs: 200, maxQueued: 2 };
/**
 * Checkpoints without records are saved less often. If they are lost, only irrelevant lines are read again. Under load, records wait
 * equally long, because each write has a fixed cost, and summaries then follow only once a second.
 */
const LONG_DELAY_FACTOR = 5;
/** A batch with this many records indicates load, which is then assumed to last for one long delay. */
const LOAD_RECORDS = 100;
/** Maximum number of streams per batch, because all their checkpoints are created synchronously. */
const MAX_STREAMS = 250;

/**
 * Collects the records of all streams in batches, with a bounded queue between the streams and the store.
 *
 * Each batch is sealed synchronously between two lines, and contains the checkpoint of every stream that has advanced. Therefore, its
 * checkpoints cover exactly the records of this batch and earlier ones.
 */
export class Batcher {
  readonly #options: BatcherOptions;
  #records: StoredRecord[] = [];
  readonly #moved = new Set<CheckpointSource>();
  readonly #queue: Batch[] = [];
  #timer: NodeJS.Timeout | undefined;
  /** The delay for which the timer was set. */
  #timerDelay = 0;
  /** When the batcher was last under load, from `performance.now`. */
  #loadedAt = -Infinity;
  /** Whether the open batch is due, but the queue was full. */
  #overdue = false;
  #closed = false;
  #discarded = false;
  #taker: PromiseWithResolvers<void> | undefined;
  #room: PromiseWithResolvers<void> | undefined;
  /** Total number of sealed batches, and of stored ones. */
  #sealed = 0;
  #stored = 0;
  /** Whether a caller waits for the open batch. Then it is written as soon as the store is free. */
  #wanted = false;
  readonly #waiters: { batch: number; readonly resolve: (stored: boolean) => void }[] = [];

  constructor(options: BatcherOptions) {
    this.#options = options;
  }

  /** Number of records that are not written yet. */
  get waiting(): number {
    return this.#queue.reduce((sum, batch) => sum + batch.records.length, this.#records.length);
  }

  /** Whether there is nothing to write. */
  get empty(): boolean {
    return this.#queue.length === 0 && this.#records.length === 0 && this.#moved.size === 0;
  }

  get closed(): boolean {
    return this.#closed;
  }

  add(record: StoredRecord): void {
    this.#records.push(record);
  }

  /** Adds a checkpoint to the records that are waiting. Without any, it is written at once, so that the batcher is soon empty again. */
  mark(source: CheckpointSource): void {
    this.lineDone(source);
    if (this.#records.length === 0 && !this.#full()) {
      this.seal();
    }
  }

  /** Must be called after all records of a line have been added. Batches are only sealed here. */
  lineDone(stream: CheckpointSource): void {
    this.#moved.add(stream);
    if (this.#records.length >= this.#options.maxRecords || this.#moved.size >= MAX_STREAMS) {
      this.seal();
    } else {
      this.#schedule();
    }
  }

  seal(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#overdue = false;
    if (this.#records.length === 0 && this.#moved.size === 0) {
      return;
    }
    const checkpoints = new Map<string, string>();
    for (const stream of this.#moved) {
      const checkpoint = stream.checkpoint();
      if (checkpoint !== null) {
        checkpoints.set(checkpoint[0], checkpoint[1]);
      }
    }
    this.#moved.clear();
    this.#wanted = false;
    if (this.#records.length > 0 || checkpoints.size > 0) {
      this.#queue.push({ records: this.#records, checkpoints });
      this.#sealed++;
    } else {
      for (const waiter of this.#waiters) {
        waiter.batch = Math.min(waiter.batch, this.#sealed);
      }
      this.#answerWaiters();
    }
    if (this.#records.length >= LOAD_RECORDS) {
      this.#loadedAt = performance.now();
    }
    this.#records = [];
    this.#taker?.resolve();
  }

  /** Must be called when the last batch has been stored. */
  stored(): void {
    this.#stored++;
    this.#answerWaiters();
  }

  /**
   * Resolves with true when all added records are stored; false if they were discarded. The open batch is written as soon as the store is
   * free, even if it is not full.
   */
  written(): Promise<boolean> {
    const open = this.#records.length > 0 || this.#moved.size > 0;
    const batch = this.#sealed + (open ? 1 : 0);
    if (batch <= this.#stored) {
      return Promise.resolve(true);
    }
    if (this.#discarded) {
      return Promise.resolve(false);
    }
    const { promise, resolve } = Promise.withResolvers<boolean>();
    this.#waiters.push({ batch, resolve });
    if (open) {
      this.#wanted = true;
      this.#taker?.resolve();
    }
    return promise;
  }

  /** Returns the next batch; null if closed and empty. Only one caller at a time. */
  async take(): Promise<Batch | null> {
    for (;;) {
      if (this.#wanted && this.#queue.length === 0) {
        this.seal();
      }
      const batch = this.#queue.shift();
      if (batch !== undefined) {
        if (this.#overdue) {
          this.seal();
        }
        if (!this.#full()) {
          this.#openRoom();
        }
        return batch;
      }
      if (this.#closed) {
        return null;
      }
      this.#taker = Promise.withResolvers<void>();
      await this.#taker.promise;
    }
  }

  /** Resolves when the queue has room; undefined if it has room already (avoids promises on the hot path). */
  room(): Promise<void> | undefined {
    if (!this.#full() || this.#closed) {
      return undefined;
    }
    this.#room ??= Promise.withResolvers<void>();
    return this.#room.promise;
  }

  /** Accepts no more records. Queued records can still be taken. */
  close(): void {
    this.seal();
    this.#closed = true;
    this.#openRoom();
    this.#taker?.resolve();
  }

  /**
   * Discards the queued records. The streams read them again after a restart.
   * @returns the number of discarded records
   */
  discard(): number {
    const dropped = this.waiting;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#records = [];
    this.#moved.clear();
    this.#queue.length = 0;
    this.#closed = true;
    this.#discarded = true;
    for (const { resolve } of this.#waiters.splice(0)) {
      resolve(false);
    }
    this.#openRoom();
    this.#taker?.resolve();
    return dropped;
  }

  #full(): boolean {
    return this.#queue.length >= this.#options.maxQueued;
  }

  #schedule(): void {
    const long = this.#options.maxDelayMs * LONG_DELAY_FACTOR;
    const delay = this.#records.length > 0 ? this.#options.maxDelayMs : long;
    if (this.#timer !== undefined && delay >= this.#timerDelay) {
      return;
    }
    clearTimeout(this.#timer);
    this.#timerDelay = delay;
    const wait = Math.max(delay, this.#loadedAt + long - performance.now());
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (this.#full()) {
        this.#overdue = true;
      } else {
        this.seal();
      }
    }, wait);
  }

  #answerWaiters(): void {
    while (this.#waiters.length > 0 && this.#waiters[0]!.batch <= this.#stored) {
      this.#waiters.shift()!.resolve(true);
    }
  }

  #openRoom(): void {
    this.#room?.resolve();
    this.#room = undefined;
  }
}
