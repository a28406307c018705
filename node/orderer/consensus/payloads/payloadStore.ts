import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import { type LogRecord, recordBytes } from '../log/logRecords.ts';
import { type RecordPlace, SegmentedLog } from '../log/segmentedLog.ts';
import { type Payload, payloadOf } from './reference.ts';

export interface PayloadLimits {
  /** The maximum total size of one channel's files. */
  readonly maxBytes: number;
  /** Size after which a new file starts. Default 16 MiB. */
  readonly segmentBytes?: number;
}

interface Put {
  readonly payloads: readonly Payload[];
  readonly until: number;
  readonly bytes: number;
  readonly written: PromiseWithResolvers<void>;
}

/** Limits the memory that a slow disk takes. */
const MAX_UNWRITTEN_BYTES = 128 * 1024 * 1024;
const REMEDY = 'Delete the file and restart. The orderer then fetches what it needs from the other consenters';

/** The folder is the same for every consensus type, so that a migration keeps the payloads. */
export function payloadFolder(walFolder: string, channelId: string): string {
  return join(walFolder, channelId, 'payloads');
}

/** The payloads of one channel, by their hash. Each stays until its lease has ended, whether it was ordered or not. */
export class PayloadStore {
  readonly #folder: string;
  readonly #limits: PayloadLimits;
  /** The last copy of each payload, in log order. The oldest files are deleted first, so the last copy outlives the others. */
  readonly #places = new Map<string, RecordPlace>();
  readonly #unwritten = new Map<string, Uint8Array>();
  #log: SegmentedLog | null = null;
  #puts: Put[] = [];
  #unwrittenBytes = 0;
  #released = 0;
  #cleaned = 0;
  #working: Promise<void> | null = null;
  #isClosed = false;

  private constructor(folder: string, limits: PayloadLimits) {
    this.#folder = folder;
    this.#limits = limits;
  }

  /** The folder is created with the first payload. @throws OrdererError `corrupt`; errors of the file system */
  static async open(folder: string, limits: PayloadLimits): Promise<PayloadStore> {
    const store = new PayloadStore(folder, limits);
    if (existsSync(folder)) {
      await store.#openLog();
    }
    return store;
  }

  /** The size of its files. */
  get bytes(): number {
    return this.#log?.bytes ?? 0;
  }

  /**
   * Resolves when the payloads survive a power failure. `get` has them at once. Calls made during a write share the next one.
   * @param until the end of their lease
   * @throws OrdererError `unavailable`; errors of the file system
   */
  put(payloads: readonly Payload[], until: number): Promise<void> {
    const bytes = payloads.reduce((sum, payload) => sum + payload.bytes.length, 0);
    const refusal = this.#refusal(bytes, until);
    if (refusal !== null) {
      return Promise.reject(new OrdererError('unavailable', refusal));
    }
    for (const payload of payloads) {
      this.#unwritten.set(payload.hash, payload.bytes);
    }
    const written = Promise.withResolvers<void>();
    this.#puts.push({ payloads, until, bytes, written });
    this.#unwrittenBytes += bytes;
    this.#working ??= this.#work();
    return written.promise;
  }

  /** Null also for a payload that cannot be read any more. */
  get(hash: string): Uint8Array | null {
    const place = this.#places.get(hash);
    return this.#unwritten.get(hash) ?? (place === undefined ? null : (this.#log?.read(place)?.data ?? null));
  }

  /** Deletes the payloads whose lease has ended at this height. The blocks below it must survive a power failure. Never rejects. */
  async release(height: number): Promise<void> {
    this.#released = Math.max(this.#released, height);
    if (this.#log !== null && !this.#isClosed) {
      await (this.#working ??= this.#work());
    }
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#working;
    await this.#log?.close();
  }

  #refusal(bytes: number, until: number): string | null {
    const { maxBytes } = this.#limits;
    if (this.#isClosed) {
      return 'chain is stopped';
    }
    if (until <= this.#released) {
      return 'their sender is behind with its ledger';
    }
    if (this.#unwrittenBytes >= MAX_UNWRITTEN_BYTES) {
      return 'the disk of Consensus.WALDir is too slow';
    }
    const isFull = this.bytes + this.#unwrittenBytes + bytes > maxBytes;
    return isFull ? `the store has reached ${maxBytes} bytes (ftl.payloads.maxSize)` : null;
  }

  async #openLog(): Promise<SegmentedLog> {
    const { segmentBytes } = this.#limits;
    const kind = { suffix: '.payloads', durable: true, firstNumber: 1, maxKind: 0, isRetained: () => true };
    this.#log = await SegmentedLog.open({ ...kind, folder: this.#folder, segmentBytes, remedy: REMEDY }, (one, place) =>
      this.#index(payloadOf(one.data).hash, place),
    );
    return this.#log;
  }

  #index(hash: string, place: RecordPlace): void {
    this.#places.delete(hash);
    this.#places.set(hash, place);
  }

  async #work(): Promise<void> {
    await Promise.resolve();
    do {
      const puts = this.#puts;
      this.#puts = [];
      if (this.#cleaned < this.#released) {
        await this.#clean();
      }
      if (puts.length > 0) {
        await this.#write(puts);
      }
    } while (this.#puts.length > 0 || this.#cleaned < this.#released);
    this.#working = null;
  }

  async #write(puts: readonly Put[]): Promise<void> {
    const payloads = puts.flatMap((put) => put.payloads);
    const records = puts.flatMap((put) =>
      put.payloads.map(({ bytes }): LogRecord => ({ kind: 0, position: put.until, epoch: 0, data: bytes })),
    );
    try {
      const log = this.#log ?? (await this.#openLog());
      await log.append(records, true);
      const sizes = records.map(recordBytes);
      const { file, offset: end } = log.end;
      let offset = end - sizes.reduce((sum, size) => sum + size, 0);
      for (const [index, length] of sizes.entries()) {
        this.#index((payloads[index] as Payload).hash, { file, offset, length });
        offset += length;
      }
      puts.forEach(({ written }) => written.resolve());
    } catch (error) {
      puts.forEach(({ written }) => written.reject(error));
    }
    payloads.forEach(({ hash }) => this.#unwritten.delete(hash));
    puts.forEach(({ bytes }) => (this.#unwrittenBytes -= bytes));
  }

  async #clean(): Promise<void> {
    this.#cleaned = this.#released;
    // The next release deletes what cannot be deleted now.
    await this.#log?.deleteUpTo(this.#cleaned).catch(() => {});
    for (const [hash, { file }] of this.#places) {
      if (file >= (this.#log?.firstFile ?? 0)) {
        break;
      }
      this.#places.delete(hash);
    }
  }
}
