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
  /** Maximum number of queued batches (2). Above it, the streams wait. */
  readonly maxQueued: number;
}

export const BATCHER_DEFAULTS: BatcherOptions = { maxRecords: 5000, maxQueued: 2 };
/** Maximum number of streams per batch, because all their checkpoints are created synchronously. */
const MAX_STREAMS = 250;

/**
 * Collects the records of all streams in batches, with a bounded queue between the streams and the store.
 *
 * Each batch is sealed synchronously between two lines, and contains the checkpoint of every stream that has advanced. Therefore, its
 * checkpoints cover exactly the records of this batch and earlier ones. A batch is sealed when it is full, or when somebody waits for it,
 * as each round does.
 */
export class Batcher {
  readonly #options: BatcherOptions;
  #records: StoredRecord[] = [];
  readonly #moved = new Set<CheckpointSource>();
  readonly #queue: Batch[] = [];
  #hasMark = false;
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

  /** Whether readers would miss anything that is not written yet. The positions of streams alone matter only to a restart. */
  get hasNews(): boolean {
    return this.#hasMark || this.waiting > 0;
  }

  /** Adds a checkpoint that readers use. */
  mark(source: CheckpointSource): void {
    this.#hasMark = true;
    this.lineDone(source);
  }

  /** Must be called after all records of a line have been added. Batches are only sealed here. */
  lineDone(stream: CheckpointSource): void {
    this.#moved.add(stream);
    if (this.#records.length >= this.#options.maxRecords || this.#moved.size >= MAX_STREAMS) {
      this.seal();
    }
  }

  seal(): void {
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
    this.#wanted = this.#hasMark = false;
    if (this.#records.length > 0 || checkpoints.size > 0) {
      this.#queue.push({ records: this.#records, checkpoints });
      this.#sealed++;
    } else {
      for (const waiter of this.#waiters) {
        waiter.batch = Math.min(waiter.batch, this.#sealed);
      }
      this.#answerWaiters();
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
