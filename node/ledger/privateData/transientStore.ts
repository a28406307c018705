import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import pLimit from 'p-limit';
import { checkedChannelId } from '#fabric/blockFiles/channelId.ts';
import { PrivateDataError } from '#fabric/privateData/privateDataError.ts';
import { type Database, key, KeyReader, NOTHING, type Operation, openDatabase, rangeOf } from './privateDatabase.ts';

/** Private data of a transaction that was endorsed but is not (yet) committed. */
export interface TransientEntry {
  /** Height of the ledger when the data was received. */
  readonly receivedAt: number;
  /** Serialised `transientstore.TxPvtReadWriteSetWithConfigInfo`. */
  readonly data: Uint8Array;
}

export interface TransientStoreOptions {
  /** How much data of each other organisation is stored. Beyond it, that organisation's oldest data is removed. Default 1 GiB. */
  readonly maxBytesPerSender?: number;
}

/** Maximum size of one entry, which is more than an endorsement can carry over gRPC. */
const MAX_ENTRY_BYTES = 100 * 1024 * 1024;
/** The fraction of a sender's limit that remains after an eviction, so that not every new entry causes another eviction. */
const KEPT = 0.9;

/**
 * Stores private data between endorsement and commit. It is indexed by transaction (several endorsers may each send theirs) and by the
 * height at which it was received, to remove data that is never committed. Uses `folder/transientStore/CHANNEL` and the rules of Fabric's
 * core/transientstore.
 *
 * Keys: `t` ID uuid height → data; `h` height ID uuid → sender and size of the data, empty for this peer's own.
 */
export class TransientStore {
  readonly #db: Database;
  readonly #maxBytes: number;
  readonly #received = new SenderBytes();
  /** Runs one removal at a time, so that no entry is counted twice. */
  readonly #next = pLimit(1);

  private constructor(db: Database, { maxBytesPerSender = 1024 ** 3 }: TransientStoreOptions) {
    this.#db = db;
    this.#maxBytes = maxBytesPerSender;
  }

  /** @throws PrivateDataError `in_use`, `corrupt` */
  static async open(folder: string, channelId: string, options: TransientStoreOptions = {}): Promise<TransientStore> {
    const db = await openDatabase(join(folder, 'transientStore', checkedChannelId(channelId)));
    const store = new TransientStore(db, options);
    for await (const origin of db.values(rangeOf(key('h')))) {
      store.#received.add(origin);
    }
    return store;
  }

  /**
   * Durable when it resolves.
   * @param sender the organisation whose peer sent the data; empty for this peer's own
   * @throws PrivateDataError `malformed` for an ID with a zero byte, or for more than 100 MiB
   */
  async persist(txId: string, receivedAt: number, data: Uint8Array, sender = ''): Promise<void> {
    if (data.length > MAX_ENTRY_BYTES) {
      throw new PrivateDataError(
        'malformed',
        `the private data has ${data.length} bytes, more than the maximum of ${MAX_ENTRY_BYTES}`,
      );
    }
    const uuid = randomUUID();
    const origin = sender === '' ? NOTHING : Buffer.from(`${data.length} ${sender}`);
    const operations: Operation[] = [
      { type: 'put', key: key('t', txId, uuid, receivedAt), value: data },
      { type: 'put', key: key('h', receivedAt, txId, uuid), value: origin },
    ];
    await this.#db.batch(operations, { sync: true });
    this.#received.add(origin);
    if (this.#received.of(sender) > this.#maxBytes) {
      await this.#next(() => this.#removeOldest(sender));
    }
  }

  /** All private data received for a transaction. */
  async *ofTransaction(txId: string): AsyncGenerator<TransientEntry> {
    for await (const [at, data] of this.#db.iterator(rangeOf(key('t', txId)))) {
      const reader = new KeyReader(at);
      reader.name();
      reader.name();
      yield { receivedAt: reader.number(), data };
    }
  }

  /** Call this after the transactions were committed. */
  purgeTransactions(txIds: readonly string[]): Promise<void> {
    return this.#next(async () => {
      const entries: Uint8Array[] = [];
      for (const txId of new Set(txIds)) {
        for await (const at of this.#db.keys(rangeOf(key('t', txId)))) {
          const reader = new KeyReader(at);
          const [id, uuid, height] = [reader.name(), reader.name(), reader.number()];
          entries.push(key('h', height, id, uuid));
        }
      }
      const origins = await this.#db.getMany(entries);
      await this.#remove(entries.map((at, index) => [at, origins[index] ?? NOTHING]));
    });
  }

  /** Removes data that was received below `height` and never committed. */
  purgeBelow(height: number): Promise<void> {
    return this.#next(async () => {
      await this.#remove(await this.#db.iterator({ gte: key('h'), lt: key('h', height) }).all());
    });
  }

  /** The lowest height at which stored data was received, or null if the store is empty. */
  async lowestHeight(): Promise<number | null> {
    for await (const at of this.#db.keys({ ...rangeOf(key('h')), limit: 1 })) {
      return new KeyReader(at).number();
    }
    return null;
  }

  async close(): Promise<void> {
    await this.#next(() => this.#db.close());
  }

  async #removeOldest(sender: string): Promise<void> {
    const total = this.#received.of(sender);
    if (total <= this.#maxBytes) {
      return;
    }
    const entries: Entry[] = [];
    let over = total - this.#maxBytes * KEPT;
    for await (const entry of this.#db.iterator(rangeOf(key('h')))) {
      const { sender: from, bytes } = originOf(entry[1]);
      if (from === sender) {
        entries.push(entry);
        over -= bytes;
      }
      if (over <= 0) {
        break;
      }
    }
    await this.#remove(entries);
  }

  async #remove(entries: readonly Entry[]): Promise<void> {
    const operations = entries.flatMap(([at]): Operation[] => {
      const reader = new KeyReader(at);
      const [receivedAt, txId, uuid] = [reader.number(), reader.name(), reader.name()];
      return [
        { type: 'del', key: at },
        { type: 'del', key: key('t', txId, uuid, receivedAt) },
      ];
    });
    await this.#db.batch(operations, { sync: true });
    for (const [, origin] of entries) {
      this.#received.remove(origin);
    }
  }
}

/** A key that starts with `h`, and its value. */
type Entry = readonly [key: Uint8Array, origin: Uint8Array];

/** The bytes that an entry's keys and index take up in addition to its data. */
const ENTRY_OVERHEAD = 512;

/** The size of the stored data of each other organisation. */
class SenderBytes {
  readonly #bytes = new Map<string, number>();

  of(sender: string): number {
    return this.#bytes.get(sender) ?? 0;
  }

  add(origin: Uint8Array): void {
    const { sender, bytes } = originOf(origin);
    if (sender !== '') {
      this.#bytes.set(sender, this.of(sender) + bytes);
    }
  }

  remove(origin: Uint8Array): void {
    const { sender, bytes } = originOf(origin);
    if (this.of(sender) > bytes) {
      this.#bytes.set(sender, this.of(sender) - bytes);
    } else {
      this.#bytes.delete(sender);
    }
  }
}

function originOf(origin: Uint8Array): { readonly sender: string; readonly bytes: number } {
  const text = Buffer.from(origin.buffer, origin.byteOffset, origin.length).toString();
  const space = text.indexOf(' ');
  return { sender: text.slice(space + 1), bytes: Number(text.slice(0, Math.max(0, space))) + ENTRY_OVERHEAD };
}
