import { sha256 } from '#base/sha256.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import type { TxPrivateData } from '#fabric/privateData/privateData.ts';
import { addExpiredUpdates, type ExpiringBlock, hashesWritten, type WrittenHash } from './mvcc/expiredUpdates.ts';
import type { MvccResult } from '#fabric/validation/mvcc/mvcc.ts';
import type { LedgerStores } from './ledgerStores.ts';
import type { CollectionConfigInfo } from './privateData/collectionHistory.ts';
import { decodeWrites } from './privateData/privateDataEntries.ts';
import { hashedKeyBytes } from '#fabric/state/namespaces.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';

const PREFIX_BYTES = 'slscc\0'.length;
const SUFFIX_BYTES = '~collection'.length + 8;

/** The stores that expiring data is read from. */
export interface ExpirySource {
  /** The state after the previous block. */
  readonly state: StateReader;
  /** The writes of block `number`, or null if the block does not exist. */
  expiring(number: number): Promise<ExpiringBlock | null>;
}

/** The `blockToLive` of each collection, from the current chaincode definitions of the channel. */
export class BlocksToLive {
  readonly #byChaincode = new Map<string, ReadonlyMap<string, number>>();

  static async of({ collections }: Pick<LedgerStores, 'collections'>): Promise<BlocksToLive> {
    const all = new BlocksToLive();
    for await (const [key, value] of collections.entries()) {
      const chaincode = Buffer.from(key.subarray(PREFIX_BYTES, key.length - SUFFIX_BYTES)).toString('utf8');
      // The latest definition of a chaincode comes first.
      if (!all.#byChaincode.has(chaincode)) {
        all.#byChaincode.set(chaincode, blocksToLive(value));
      }
    }
    return all;
  }

  /** Call this with the definitions of a committed block. As in Fabric, definitions without collections change nothing. */
  define(definitions: readonly CollectionConfigInfo[]): void {
    for (const { chaincode, collections } of definitions) {
      if (collections.length > 0) {
        this.#byChaincode.set(chaincode, blocksToLive(collections));
      }
    }
  }

  *#all(): Generator<number> {
    for (const collections of this.#byChaincode.values()) {
      yield* collections.values();
    }
  }

  /** The highest `blockToLive` of all collections that expire, or 0 if none does. */
  get longest(): number {
    return Math.max(0, ...this.#all());
  }

  expires(namespace: string, collection: string): boolean {
    return this.#byChaincode.get(namespace)?.has(collection) === true;
  }

  /** Deletes the data that expires with block `number` from the state. */
  async addExpired(number: number, { updates }: MvccResult, source: ExpirySource): Promise<void> {
    const lives = new Set(this.#all());
    for (const live of lives) {
      const block = number > live ? await source.expiring(number - live - 1) : null;
      if (block !== null) {
        const isOver = (namespace: string, collection: string): boolean =>
          this.#byChaincode.get(namespace)?.get(collection) === live;
        await addExpiredUpdates(block, isOver, number, source.state, updates);
      }
    }
  }
}

/** By collection. Only collections whose data expires are listed. */
function blocksToLive(bytes: Uint8Array): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  for (const [name, { blockToLive }] of CollectionConfigPackage.fromBytes(bytes).byName) {
    if (blockToLive > 0) {
      found.set(name, blockToLive);
    }
  }
  return found;
}

/**
 * Reads expiring data from the peer's own stores. For blocks before the snapshot that the channel was joined from, the snapshot provides
 * the hashes. For archived blocks the hashes are kept on the local disk, so that a commit never waits for object storage.
 */
export function expirySource({ blocks, privateData, state }: LedgerStores): ExpirySource {
  return {
    state,
    async expiring(number) {
      const privateWriteSets = await privateData.evenExpired(number);
      if (number < blocks.firstBlock) {
        // Add the hashes of the private data itself, because the store drops a snapshot's hash once it has received the data.
        const hashes = [...(await privateData.snapshotHashesOfBlock(number)), ...hashesOfKeys(privateWriteSets)];
        return { number, hashes, privateWriteSets };
      }
      const archived = await blocks.archivedFileOf(number);
      if (archived !== null) {
        const written = (archived.expiring[number] ?? []).map(([namespace, collection, keyHash]) => ({
          namespace,
          collection,
          keyHash: hashedKeyBytes(keyHash),
        }));
        return { number, hashes: written, privateWriteSets };
      }
      const block = await blocks.byNumber(number);
      const hashes = block === null ? [] : hashesWritten(block, block.transactionsFilter);
      return { number, hashes, privateWriteSets };
    },
  };
}

function hashesOfKeys(sets: readonly TxPrivateData[]): readonly WrittenHash[] {
  return sets
    .flatMap(({ collections }) => collections)
    .flatMap(({ namespace, collection, rwset }) =>
      decodeWrites(rwset)
        .getWritesList()
        .map((write) => ({ namespace, collection, keyHash: sha256(write.getKey()) })),
    );
}
