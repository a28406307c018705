import type { Options } from '#app/config/options.ts';
import { readEntries } from '#app/config/readEntries.ts';
import { AssetEntry } from '#ledger/assets/mapping.ts';
import type { LedgerIndexOptions } from '#store/ledgerIndex/ledgerIndexes.ts';
import { sqliteFileOf } from './configuredStore.ts';

/** The options of a network's ledger indexes. @throws ConfigError for a wrong mapping */
export function ledgerOptions(options: Pick<Options, 'assets' | 'store'>): LedgerIndexOptions {
  const { assets: value } = options;
  const mappings = value === '' ? [] : readEntries({ key: 'assets', value }, AssetEntry, 'a list of mappings');
  const file = sqliteFileOf(options);
  return { mappings, storeFile: file === ':memory:' ? null : file };
}
