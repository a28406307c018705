import { accessSync, constants, existsSync } from 'node:fs';
import { dirname } from 'node:path';
import type { StoreSettings, Options } from '#app/config/options.ts';
import { folderOfStore, sqliteFile } from '#app/config/storeUrl.ts';
import { readElasticsearch } from '#app/config/readElasticsearch.ts';
import { durationMs } from '#base/settings/durations.ts';
import { openStore, type OpenStoreOptions } from '#store/openStore.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { noteOlderFormat } from './noteOlderFormat.ts';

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
 * Opens the configured store with the configured credentials. By default, a note on standard error reports an older format.
 * @throws ConfigError, StoreError
 */
export function openConfiguredStore(
  options: StoreSettings,
  how: Omit<OpenStoreOptions, keyof StoreAccess> = {},
): Promise<TraceStore> {
  const { url, ...access } = storeAccess(options);
  return openStore(url, { onOlderFormat: noteOlderFormat, ...how, ...access });
}

/**
 * Opens the existing store for a command that reads it. A store of the current format is opened for writing if possible, so that the
 * command can update summaries. An older store is never changed, because the installed service may be of the earlier release.
 * @throws ConfigError, StoreError
 */
export function openStoreToRead(options: StoreSettings): Promise<TraceStore> {
  return openConfiguredStore(options, { mustExist: true, keepsFormat: true, readOnly: isReadOnlyFile(options) });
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
