import { BoundedMap } from '#base/boundedMap.ts';
import type { TransactionTransfers } from '#ledger/assets/answers.ts';
import { candidateMappings, shapesOf } from '#ledger/assets/chooseMapping.ts';
import type { AssetEntry } from '#ledger/assets/mapping.ts';
import { type PlacedContents, transactionTransfers } from '#ledger/assets/transactionTransfers.ts';
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import type { AnyReader } from '#trace/reader.ts';
import type { Trace } from '#trace/trace.ts';
import { asStoreError, TEMPORARY } from '../sqlite/database.ts';
import { ChannelIndex, type OpenLedger, type OpenOptions } from './channelIndex.ts';
import { openIndexDatabase } from './indexDatabase.ts';
import { deleteIfDamaged, fileIdentity, openIndexFile } from './indexFile.ts';

export type { OpenLedger, OpenOptions };

export interface LedgerIndexOptions {
  readonly mappings?: readonly AssetEntry[] | undefined;
  /** The file of a SQLite store. Without it, all indexes are temporary. */
  readonly storeFile?: string | null | undefined;
}

interface Entry {
  readonly index: ChannelIndex;
  readonly file: { readonly path: string; readonly identity: number | null } | null;
}

/** An index that is pushed out may still serve an export, so it is left to the garbage collector, which closes its database. */
const MAX_OPEN = 64;

const keyOf = ({ visibility }: AnyReader, channel: string): string => JSON.stringify([channel, visibility]);

/**
 * The ledger indexes of one store. An index has a channel's valid writes and transfers in the order of the ledger. It is derived from a
 * user's reader, so it is the same for both stores, and contains nothing that this user may not see.
 */
export class LedgerIndexes {
  readonly #mappings: readonly AssetEntry[];
  readonly #storeFile: string | null;
  readonly #entries = new BoundedMap<string, Entry>(MAX_OPEN);

  constructor({ mappings = [], storeFile = null }: LedgerIndexOptions = {}) {
    this.#mappings = mappings;
    this.#storeFile = storeFile;
  }

  /** @throws StoreError */
  async open(reader: AnyReader, channel: string, options: OpenOptions = {}): Promise<OpenLedger> {
    const { index, file } = await this.#entry(reader, channel);
    try {
      return await index.open(reader, options);
    } catch (error) {
      if (file !== null && deleteIfDamaged(file.path, error)) {
        return (await this.#entry(reader, channel)).index.open(reader, options);
      }
      throw asStoreError(error, file?.path ?? 'The temporary index of the ledger');
    }
  }

  /** What one transaction moved. It never waits for an index: without one, the transaction's own shape selects the mapping. */
  async transfersOf(reader: AnyReader, trace: Trace, contents: PlacedContents): Promise<TransactionTransfers[]> {
    const { channel } = trace;
    return transactionTransfers(trace, contents, await accountNamesOf(reader), (effects) => {
      const index = this.#current(keyOf(reader, channel))?.index;
      const place = { channel, chaincode: effects.chaincode };
      return index
        ? index.mappingOf(effects)
        : (candidateMappings(this.#mappings, place, shapesOf(effects))[0] ?? null);
    });
  }

  close(): void {
    for (const [, { index }] of this.#entries) {
      index.close();
    }
    this.#entries.clear();
  }

  /** Undefined also if the store has deleted the index's file. */
  #current(key: string): Entry | undefined {
    const entry = this.#entries.get(key);
    return entry?.file && fileIdentity(entry.file.path) !== entry.file.identity ? undefined : entry;
  }

  async #entry(reader: AnyReader, channel: string): Promise<Entry> {
    const key = keyOf(reader, channel);
    const db =
      this.#current(key) || this.#storeFile === null ? null : await openIndexFile(this.#storeFile, reader, channel);
    // Another request may have opened the index meanwhile.
    const known = this.#current(key);
    if (known !== undefined) {
      db?.close();
    }
    const entry = known ?? {
      index: new ChannelIndex(db ?? openIndexDatabase(TEMPORARY), channel, this.#mappings),
      file: db && { path: db.path, identity: fileIdentity(db.path) },
    };
    this.#entries.set(key, entry);
    return entry;
  }
}
