import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ConfigError, type LoadedOptions, loadOptions } from '#app/config/loadOptions.ts';
import { NETWORK_NAME, networksOf } from '#app/config/networks.ts';
import type { Options } from '#app/config/options.ts';
import { isSameStore } from '#app/config/storeUrl.ts';
import { deadLetterPath } from '#app/collecting/collectorOptions.ts';
import { ownKeyFileOf } from '#app/evidence/openExporter.ts';
import { earlierStorePath, earlierStoresOf, untilOf } from '#app/recreation/earlierStores.ts';
import { accountsFileOf } from '#app/serving/accessOptions.ts';
import { sqliteFileOf, storeFolder } from '#app/store/configuredStore.ts';
import { linesPath } from '#app/store/rawLogs.ts';
import { endingsBeside, LETTER_FILE_ENDING } from '#collector/pipeline/expireDeadLetters.ts';
import { linesFileOf } from '#store/lines/linesFile.ts';
import type { PartName } from './backupFile.ts';

/** An empty file counts as none, as it does for SQLite. */
export function hasContent(path: string): boolean {
  const file = statSync(path, { throwIfNoEntry: false });
  return file?.isFile() === true && file.size > 0;
}

/** The files that FTL keeps under some settings and cannot derive again. */
export class DataFolder {
  /** The options of each network. The unnamed network is first. */
  readonly networks: ReadonlyMap<string | null, Options>;

  /**
   * @param more names of networks that the settings may lack
   * @throws ConfigError
   */
  constructor(loaded: LoadedOptions, more: readonly string[] = []) {
    const { options } = loaded;
    if (sqliteFileOf(options) === ':memory:') {
      throw new ConfigError(`${options.store} is not a file. Name the store with --store.`);
    }
    // Networks that were named by flags are known only from their folders.
    const folder = join(storeFolder(options), 'networks');
    const found = existsSync(folder) ? readdirSync(folder).filter((name) => NETWORK_NAME.test(name)) : [];
    const configured = namesOneNetwork(loaded) ? [] : networksOf(loaded).named;
    const names = [...new Set([...found, ...more])];
    const others = networksOf({ ...loaded, options: { ...options, alertHeartbeat: '', networks: names } }).named;
    const named = [...others, ...configured].map((one) => [one.name, one.options] as const);
    this.networks = new Map<string | null, Options>([[null, options], ...named]);
  }

  /** The parts that exist now, except for the accounts, which may be in a cluster. Stores come before their lines. */
  async parts(): Promise<PartName[]> {
    const parts: PartName[] = [];
    for (const [network, options] of this.networks) {
      const file = sqliteFileOf(options);
      const earlier = file !== null && existsSync(file) ? earlierStoresOf(file) : [];
      for (const age of [{}, ...earlier.map((path) => ({ until: untilOf(path) }))]) {
        parts.push(...(file === null ? [] : [{ network, kind: 'store', ...age } as const]));
        parts.push({ network, kind: 'lines', ...age });
      }
      const endings = (await endingsBeside(deadLetterPath(options))).filter((one) => LETTER_FILE_ENDING.test(one));
      parts.push(
        { network, kind: 'evidence-key' },
        ...endings.map((ending) => ({ network, kind: 'dead-letters', ending }) as const),
      );
    }
    return parts.filter((part) => hasContent(this.pathOf(part)));
  }

  /** @throws ConfigError for a store, if the settings put it into Elasticsearch */
  pathOf({ network, kind, until, ending = '' }: PartName): string {
    const options = this.networks.get(network)!;
    if (kind === 'accounts') {
      return accountsFileOf(options);
    }
    if (kind === 'evidence-key') {
      return ownKeyFileOf(options);
    }
    if (kind === 'dead-letters') {
      return deadLetterPath(options) + ending;
    }
    if (kind === 'lines' && until === undefined) {
      return linesPath(options);
    }
    const file = sqliteFileOf(options);
    if (file === null) {
      throw new ConfigError(
        `The backup has a store in SQLite, but the store of ${network ?? 'these settings'} is in Elasticsearch. Restore it with --store sqlite:PATH, and then use \`ftl store copy\`.`,
      );
    }
    const store = until === undefined ? file : earlierStorePath(file, until);
    return kind === 'store' ? store : linesFileOf(store);
  }
}

/** Whether `--store` picks the store of one named network, so that the other networks are not meant. */
function namesOneNetwork({ options, configFile }: LoadedOptions): boolean {
  const withoutFlags = loadOptions({ flags: {}, environment: process.env, configFile: configFile ?? '' });
  return networksOf(withoutFlags).named.some((one) => isSameStore(one.options.store, options.store));
}
