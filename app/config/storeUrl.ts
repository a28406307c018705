import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { formatAddress, parseAddress } from '#base/settings/elasticsearchAddress.ts';
import { sha256Hex } from '#base/sha256.ts';
import { ConfigError } from './loadOptions.ts';

const addressOf = (store: string) => parseAddress(store, (message) => new ConfigError(message));

/** Returns the path of an SQLite store; null for any other store. */
export function sqliteFile(store: string): string | null {
  return /^sqlite:/i.test(store) ? store.slice('sqlite:'.length) : null;
}

/** Whether a text begins like the URL of a store. */
export const isStoreUrl = (store: string): boolean => /^(sqlite|elasticsearch):/i.test(store);

/** Returns the folder of an SQLite store, or `ftl-data` for other stores. */
export function folderOfStore(store: string): string {
  const file = sqliteFile(store);
  return file === null ? 'ftl-data' : dirname(file);
}

/**
 * Returns the store of a named network that sets none: a file in its own folder beside the default one, or indices with a prefix of their
 * own. The prefix has a dot, because the index patterns of the store `ftl` begin with `ftl-`.
 */
export function derivedStore(store: string, name: string, folder: string): string {
  const file = sqliteFile(store);
  if (file === ':memory:') {
    return store;
  }
  if (file !== null) {
    return `sqlite:${join(folder, basename(file))}`;
  }
  const address = addressOf(store);
  return formatAddress({ ...address, prefix: `${address.prefix}.${name}` });
}

/** Whether two URLs refer to the same store. */
export function isSameStore(one: string, other: string): boolean {
  const places = new Set(placesOf(one));
  return placesOf(other).some((place) => places.has(place));
}

/** The file of a store, or each of its nodes with its prefix. */
function placesOf(store: string): string[] {
  const file = sqliteFile(store);
  if (file === ':memory:') {
    return [];
  }
  if (file !== null) {
    const path = resolve(file);
    return [existsSync(path) ? realpathSync(path) : path];
  }
  if (!/^elasticsearch:/i.test(store)) {
    return [store];
  }
  const { nodes, cloudId, prefix } = addressOf(store);
  return (cloudId === null ? nodes : [cloudId]).map((node) => `${node}/${prefix}`);
}

/** Names the files that belong to a store in Elasticsearch, because services of different stores may share a data folder. */
export const digestOfStore = (store: string): string => sha256Hex(placesOf(store).toSorted().join()).slice(0, 16);
