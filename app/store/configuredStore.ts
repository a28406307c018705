import { accessSync, constants, existsSync } from 'node:fs';
import { dirname } from 'node:path';
import type { StoreSettings, Options } from '#app/config/options.ts';
import { folderOfStore, sqliteFile } from '#app/config/storeUrl.ts';
import { readElasticsearch } from '#app/config/readElasticsearch.ts';
import { durationMs } from '#base/settings/durations.ts';
import { StoreError } from '#store/errors.ts';
import { openStore, type OpenStoreOptions } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';

/** The settings needed to open a store, as plain data that can be sent to a thread. */
export interface StoreAccess extends Pick<OpenStoreOptions, 'rollover' | 'elasticsearch'> {
  readonly url: string;
}

/** @throws ConfigError if the credentials cannot be read */
export function storeAccess(options: StoreSettings): StoreAccess {
  // Convert to milliseconds, because Elasticsearch supports fewer time units.
  const maxAge = `${durationMs(options.elasticsearchRolloverAge)}ms`;
  const rollover = { maxAge, maxSize: options.elasticsearchRolloverSize };
  return { url: options.store, rollover, elasticsearch: readElasticsearch(options) };
}

/**
 * Opens the configured store with the configured credentials.
 * @throws ConfigError, StoreError
 */
export function openConfiguredStore(
  options: StoreSettings,
  how: Pick<OpenStoreOptions, 'readOnly' | 'mustExist' | 'onReopened'> = {},
): Promise<TraceStore> {
  const { url, ...access } = storeAccess(options);
  return openStore(url, { ...how, ...access });
}

/**
 * Opens the existing store for a command that reads it. It is opened for writing if possible, so that the command can update summaries.
 * @throws ConfigError, StoreError
 */
export async function openStoreToRead(options: StoreSettings): Promise<TraceStore> {
  try {
    return await openConfiguredStore(options, { mustExist: true, readOnly: isReadOnlyFile(options) });
  } catch (error) {
    // A store cannot be converted while an older FTL uses it, but it can be read.
    if (error instanceof StoreError && error.code === 'busy') {
      return openConfiguredStore(options, { mustExist: true, readOnly: true });
    }
    throw error;
  }
}

/** Returns the path of an SQLite store; null for any other store. */
export function sqliteFileOf({ store }: Pick<Options, 'store'>): string | null {
  return sqliteFile(store);
}

/** Returns whether the store is an existing file without write permission, for example on a read-only medium. */
export function isReadOnlyFile(options: Pick<Options, 'store'>): boolean {
  const file = sqliteFileOf(options);
  if (file === null || !existsSync(file)) {
    return false;
  }
  return [file, dirname(file)].some((path) => {
    try {
      accessSync(path, constants.W_OK);
      return false;
    } catch {
      return true;
    }
  });
}

/** Returns whether other processes, such as collectors on other hosts, may also write to the store. */
export function isSharedStore({ store }: Pick<Options, 'store'>): boolean {
  return /^elasticsearch:/i.test(store);
}

/**
 * Returns the folder for files that belong to the store: next to an SQLite store, otherwise `ftl-data`. A named network has a folder of its
 * own, because several stores may be in one folder.
 */
export function storeFolder(options: Pick<Options, 'store' | 'networkFolder'>): string {
  return options.networkFolder ?? folderOfStore(options.store);
}
