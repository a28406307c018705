import { existsSync } from 'node:fs';
import { ConfigError, type LoadedOptions } from '#app/config/loadOptions.ts';
import { networksOf } from '#app/config/networks.ts';
import type { Networks } from '#app/settings/namesInSettings.ts';
import type { Stores } from '#app/settings/unknownSettingNames.ts';
import { openConfiguredStore, sqliteFileOf } from '#app/store/configuredStore.ts';
import { catching } from '#base/tryOr.ts';

/** The file of a configured network's store. */
export interface StoreFile {
  /** Null for the unnamed network. */
  readonly network: string | null;
  /** Null if the store is not a file. */
  readonly path: string | null;
  readonly exists: boolean;
}

/** Returns no files if the configuration of the networks is invalid. `ftl start` reports that error. */
export function storeFiles(loaded: LoadedOptions): readonly StoreFile[] {
  return configuredNetworks(loaded).map(({ name, options }) => {
    const file = sqliteFileOf(options);
    const path = file === ':memory:' ? null : file;
    return { network: name, path, exists: path !== null && existsSync(path) };
  });
}

export function configuredNetworks(loaded: LoadedOptions): Networks {
  const { hasUnnamed, named } = catching(ConfigError, () => networksOf(loaded), { hasUnnamed: false, named: [] });
  return [...(hasUnnamed ? [{ name: null, options: loaded.options }] : []), ...named];
}

/** Opens the existing stores of all networks for reading, and closes them after use. */
export async function withStores<T>(loaded: LoadedOptions, use: (stores: Stores) => Promise<T>): Promise<T> {
  const opening = configuredNetworks(loaded).map(async ({ name, options }) => {
    const open = async () => openConfiguredStore(options, { mustExist: true, readOnly: true });
    return [name, await open().catch(() => null)] as const;
  });
  const stores = await Promise.all(opening);
  try {
    return await use(new Map(stores));
  } finally {
    await Promise.all(stores.map(async ([, store]) => store?.close()));
  }
}
