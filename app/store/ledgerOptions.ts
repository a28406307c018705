import { resolve } from 'node:path';
import type { Options } from '#app/config/options.ts';
import { readEntries } from '#app/config/readEntries.ts';
import { digestOfStore } from '#app/config/storeUrl.ts';
import { AssetEntry } from '#ledger/assets/mapping.ts';
import { IndexFolder, type IndexPlace } from '#store/ledgerIndex/files/indexFolder.ts';
import type { LedgerIndexOptions } from '#store/ledgerIndex/ledgerIndexes.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { sqliteFileOf, storeFolder } from './configuredStore.ts';

/** Where the files of a network's ledger indexes are. */
export function ledgerPlace(options: Pick<Options, 'store' | 'networkFolder'>): IndexPlace {
  const file = sqliteFileOf(options);
  if (file !== null) {
    return { storeFile: file === ':memory:' ? null : file };
  }
  const name = digestOfStore(options.store);
  return { folder: resolve(storeFolder(options), 'elasticsearch-ledger', name) };
}

/** The options of a network's ledger indexes. @throws ConfigError for a wrong mapping */
export function ledgerOptions(options: Pick<Options, 'assets' | 'store' | 'networkFolder'>): LedgerIndexOptions {
  const { assets: value } = options;
  const mappings = value === '' ? [] : readEntries({ key: 'assets', value }, AssetEntry, 'a list of mappings');
  return { mappings, ...ledgerPlace(options) };
}

/** Removes what the store no longer has from the files of its ledger indexes. Their code is loaded only if there is a folder. */
export async function cleanLedgerIndexes(
  store: TraceStore,
  place: LedgerIndexOptions,
  hasDeleted: boolean,
  signal?: AbortSignal,
): Promise<void> {
  if (IndexFolder.of(place)?.exists === true) {
    const { cleanIndexFiles } = await import('#store/ledgerIndex/upkeep.ts');
    await cleanIndexFiles(store, place, hasDeleted, signal);
  }
}
