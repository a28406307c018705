import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeVarints } from '#base/varint.ts';
import type { TxPrivateData } from '#fabric/privateData/privateData.ts';
import { bytesField, messageField, numberField, wireFields } from '#fabric/protos/wireFields.ts';
import { orderedNumber } from '#node/ledger/blocks/indexEncoding.ts';
import type { DataPlace } from '#node/ledger/privateData/privateDataEntries.ts';
import { decodeHeight, readOrderedNumber } from '#fabric/state/height.ts';
import { hashedKey, isHashedNamespace } from '#fabric/state/namespaces.ts';
import type { VersionedEntry } from '#fabric/state/stateReader.ts';
import { GoDatabase, goKey } from './goDatabase.ts';
import type { GoFolder, GoPart } from './goFolder.ts';

/** By their number in Go's list of channels. */
const STATUSES = ['active', 'paused', 'partly created', 'partly removed'] as const;
/** Kinds of keys in Go's private data store. */
const LAST_BLOCK = '\x01';
const WRITE_SET = '\x02';
/** The pseudo channel name under which a database stores its format version. */
const INTERNAL = '_';
/** The part of the bookkeeping that has the snapshot requests. */
const SNAPSHOT_REQUESTS = 2;

/** A channel in a Go peer's list. */
export interface GoChannel {
  readonly channelId: string;
  readonly status: (typeof STATUSES)[number] | 'unknown';
  /** The two metadata files of the snapshot that it was joined from, or null. */
  readonly snapshot: { readonly signable: Uint8Array; readonly additional: Uint8Array } | null;
}

export interface GoWriteSet extends DataPlace {
  /** Serialised `kvrwset.KVRWSet`. Go removes purged keys from it. */
  readonly rwset: Uint8Array;
}

/** What the databases of a stopped Go peer contain. Each is opened on first use. All methods throw TakeoverError `damaged`. */
export class GoLedgers implements AsyncDisposable {
  readonly folder: GoFolder;
  readonly #scratch: string;
  readonly #open = new Map<GoPart, GoDatabase>();

  private constructor(folder: GoFolder) {
    this.folder = folder;
    // The scratch folder is not in the system's temporary folder, because it contains private data.
    this.#scratch = join(folder.root, 'ftlTakeover.tmp');
  }

  static async open(folder: GoFolder): Promise<GoLedgers> {
    const ledgers = new GoLedgers(folder);
    await ledgers.#removeScratch();
    return ledgers;
  }

  /** Opens databases now, so that a damaged one is refused before anything is written. */
  async check(...parts: readonly GoPart[]): Promise<void> {
    for (const part of parts) {
      await this.#database(part);
    }
  }

  /** The versions of the data formats. Both are empty before Fabric 2.0, and that of private data before 2.5. Null without a database. */
  async formats(): Promise<{ readonly channels: string; readonly privateData: string | null }> {
    const privateData = await this.#database('privateData');
    return {
      channels: textOf(await (await this.#database('channels')).get(Buffer.from('f'))),
      privateData: privateData.exists ? textOf(await privateData.get(goKey(INTERNAL, 'f'))) : null,
    };
  }

  async channels(): Promise<readonly GoChannel[]> {
    const channels: GoChannel[] = [];
    for await (const [name, value] of this.#entries('channels', Buffer.from('s'))) {
      const fields = wireFields(value, 'LedgerMetadata');
      const boot = messageField(fields, 2, 'BootSnapshotMetadata');
      const files = boot && wireFields(boot, 'BootSnapshotMetadata');
      channels.push({
        channelId: name.toString(),
        status: STATUSES[numberField(fields, 1)] ?? 'unknown',
        snapshot: files && { signable: bytesField(files, 1), additional: bytesField(files, 2) },
      });
    }
    return channels;
  }

  /** The number of the next block that the private data store expects. */
  async privateDataHeight(channelId: string): Promise<number> {
    const last = await (await this.#database('privateData')).get(goKey(channelId, LAST_BLOCK));
    return last === null ? 0 : (decodeVarints(last)[0] ?? 0) + 1;
  }

  /** The private write sets of one block, or of all blocks in order. */
  async *writeSets(channelId: string, block?: number): AsyncGenerator<GoWriteSet> {
    const start = block === undefined ? new Uint8Array(0) : orderedNumber(block);
    for await (const [rest, value] of this.#entries('privateData', goKey(channelId, WRITE_SET, start))) {
      const key = Buffer.concat([start, rest]);
      const { height, next } = decodeHeight(key);
      const [namespace = '', collection = ''] = key.subarray(next).toString().split('\0');
      const rwset = bytesField(wireFields(value, 'rwset.CollectionPvtReadWriteSet'), 2);
      yield { ...height, namespace, collection, rwset };
    }
  }

  async privateData(channelId: string, block: number): Promise<readonly TxPrivateData[]> {
    const sets = await Array.fromAsync(this.writeSets(channelId, block));
    return Array.from(
      Map.groupBy(sets, ({ tx }) => tx),
      ([tx, collections]) => ({ tx, collections }),
    );
  }

  /** Private data that was endorsed and not committed, as serialised `TxPvtReadWriteSetWithConfigInfo`. */
  async *transientData(
    channelId: string,
  ): AsyncGenerator<{ readonly txId: string; readonly receivedAt: number; readonly data: Uint8Array }> {
    for await (const [key, value] of this.#entries('transientStore', goKey(channelId, 'P\0'))) {
      // The key has the ID, a UUID and the height. A value without the leading zero is in the form of Fabric 1.1.
      const idEnd = key.indexOf(0);
      if (value[0] === 0) {
        const receivedAt = readOrderedNumber(key, key.indexOf(0, idEnd + 1) + 1).value;
        yield { txId: key.toString('utf8', 0, idEnd), receivedAt, data: value.subarray(1) };
      }
    }
  }

  /** The blocks after which a snapshot is to be created. */
  async *snapshotRequests(channelId: string): AsyncGenerator<number> {
    for await (const [key] of this.#entries('bookkeeping', goKey(`${channelId}/${SNAPSHOT_REQUESTS}`, 's'))) {
      // Skip numbers of seven bytes or more. Go accepts them, but no channel reaches them and they may not be safe integers.
      if ((key[0] ?? 0) < 7) {
        yield readOrderedNumber(key, 0).value;
      }
    }
  }

  /** The last block that the state in LevelDB includes, or null if there is no such state. */
  async stateBlock(channelId: string): Promise<number | null> {
    const savepoint = await (await this.#database('state')).get(goKey(channelId, 's'));
    return savepoint === null ? null : readOrderedNumber(savepoint, 0).value;
  }

  async *state(channelId: string, wanted: (namespace: string) => boolean): AsyncGenerator<VersionedEntry> {
    for await (const [at, stored] of this.#entries('state', goKey(channelId, 'd'))) {
      const end = at.indexOf(0);
      const [namespace, key] = [at.toString('utf8', 0, end), at.subarray(end + 1)];
      if (wanted(namespace)) {
        const fields = wireFields(stored, 'DBValue');
        const metadata = bytesField(fields, 3);
        yield {
          namespace,
          key: isHashedNamespace(namespace) ? hashedKey(key) : key.toString(),
          value: bytesField(fields, 2),
          metadata: metadata.length === 0 ? null : metadata,
          version: decodeHeight(bytesField(fields, 1)).height,
        };
      }
    }
  }

  /** The IDs of the transactions in the blocks below `height`. */
  async *txIds(channelId: string, height: number): AsyncGenerator<string> {
    for await (const [key] of this.#entries('index', goKey(channelId, 't'))) {
      const { value: length, next } = readOrderedNumber(key, 0);
      if (readOrderedNumber(key, next + length).value < height) {
        yield key.toString('utf8', next, next + length);
      }
    }
  }

  /** The collection history, with the keys that snapshots have. */
  collections(channelId: string): AsyncIterable<readonly [key: Uint8Array, value: Uint8Array]> {
    return this.#entries('collections', goKey(channelId));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const [part, database] of this.#open) {
      this.#open.delete(part);
      await database[Symbol.asyncDispose]();
    }
    await this.#removeScratch();
  }

  async *#entries(part: GoPart, prefix: Uint8Array): ReturnType<GoDatabase['entries']> {
    yield* (await this.#database(part)).entries(prefix);
  }

  async #database(part: GoPart): Promise<GoDatabase> {
    const database = this.#open.get(part) ?? (await GoDatabase.open(this.folder.path(part), join(this.#scratch, part)));
    this.#open.set(part, database);
    return database;
  }

  #removeScratch(): Promise<void> {
    return rm(this.#scratch, { recursive: true, force: true });
  }
}

function textOf(bytes: Uint8Array | null): string {
  return Buffer.from(bytes ?? []).toString();
}
