import { existsSync } from 'node:fs';
import type { DeliverTarget } from '#collector/deliver/targets.ts';
import { isPattern } from '#collector/sources/listFiles.ts';
import { ConfigError } from '#app/config/loadOptions.ts';
import { type BlockProvider, firstOf } from '#evidence/export/blockProvider.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import { openGoLedger } from '#fabric/blockFiles/goLedger.ts';
import { BlockFolder } from './blockFolder.ts';
import { DeliveredBlocks } from './deliveredBlocks.ts';
import { ImportedBlocks, type ImportingStore } from './importedBlocks.ts';
import { LedgerBlocks } from './ledgerBlocks.ts';

export interface BlockPlaces {
  /** Files and folders with one block per file, and ledger folders of peers and orderers. */
  readonly paths: readonly string[];
  readonly deliver: readonly DeliverTarget[];
  /** The files that were imported into this store are searched last. */
  readonly store?: ImportingStore | undefined;
  /** Called when a node cannot deliver blocks, or when a ledger's blocks are in object storage. */
  readonly onFailure: (error: unknown) => void;
}

/**
 * Opens the places that an export takes blocks from. Blocks of peers come first, because they have validation codes.
 * @throws ConfigError for a path that does not exist
 */
export async function openBlockSources({
  paths,
  deliver,
  store,
  onFailure,
}: BlockPlaces): Promise<BlockProvider & AsyncDisposable> {
  const ledgers: LedgerBlocks[] = [];
  const others: string[] = [];
  for (const path of paths) {
    try {
      ledgers.push(new LedgerBlocks(await openGoLedger(path), onFailure));
    } catch (error) {
      if (!(error instanceof BlockStoreError) || error.code !== 'missing_file') {
        throw error;
      }
      if (!existsSync(path) && !isPattern(path)) {
        throw new ConfigError(`--blocks: ${path} does not exist.`, { cause: error });
      }
      others.push(path);
    }
  }
  const peersFirst = deliver.toSorted(
    (one, other) => Number(one.service === 'orderer') - Number(other.service === 'orderer'),
  );
  const delivered = new DeliveredBlocks(peersFirst, onFailure);
  const imported = store === undefined ? [] : [new ImportedBlocks(store, onFailure)];
  return {
    ...firstOf([...ledgers, new BlockFolder(others), delivered, ...imported]),
    async [Symbol.asyncDispose]() {
      delivered[Symbol.dispose]();
      for (const source of [...ledgers, ...imported]) {
        await source[Symbol.asyncDispose]();
      }
    },
  };
}
