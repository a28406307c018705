import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { StorePlace } from '#app/config/options.ts';
import { digestOfStore } from '#app/config/storeUrl.ts';
import { sqliteFileOf, storeFolder } from './configuredStore.ts';

/**
 * The file of a store's verifier. Null if it is to end with the process.
 * @param isCommand a command creates no data folder for a store in Elasticsearch
 */
export function verifierPath(options: StorePlace, isCommand = false): string | null {
  const file = sqliteFileOf(options);
  if (file !== null) {
    return file === ':memory:' ? null : resolve(`${file}-verifier`);
  }
  const name = digestOfStore(options.store);
  return isCommand && !existsSync(storeFolder(options))
    ? null
    : resolve(storeFolder(options), `elasticsearch-${name}-verifier`);
}
