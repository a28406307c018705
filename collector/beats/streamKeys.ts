import { z } from 'zod';
import { tryParseJson } from '#base/json.ts';
import { dropOldest } from '#base/boundedMap.ts';
import type { RecordStore } from '../pipeline/storeWriter.ts';
import type { ShippedLine } from './shippedLine.ts';

export const BEATS_KEY_PREFIX = 'beats:';
const KEY = /^beats:(?:lines|fields):([^:]*):(.*)$/s;
/** Limits of the index. Above them, the oldest entries are dropped. */
const MAX_PATHS = 65_536;
const MAX_HOSTS_PER_PATH = 256;

/** Returns the key of the checkpoint of a host's file. */
export function keyOf({ host, path, rebuilt }: Pick<ShippedLine, 'host' | 'path' | 'rebuilt'>): string {
  return `${BEATS_KEY_PREFIX}${rebuilt ? 'fields' : 'lines'}:${encodeURIComponent(host)}:${path}`;
}

/** Stored instead of a checkpoint under the key of a renamed host. The stream keeps its first key. */
const Alias = z.object({ v: z.literal(1), continues: z.string() });

export function formatAlias(key: string): string {
  return JSON.stringify({ v: 1, continues: key } satisfies z.infer<typeof Alias>);
}

/** Returns the key to which an alias refers; null if the text is not an alias. */
export function parseAlias(text: string): string | null {
  return Alias.safeParse(tryParseJson(text)).data?.continues ?? null;
}

/** An index of the hosts that have a stream at each path. Stores can look up checkpoints only by host, the start of the key. */
export class HostsByPath {
  readonly #hosts = new Map<string, Set<string>>();

  static async load(store: Pick<RecordStore, 'checkpoints'>): Promise<HostsByPath> {
    const index = new HostsByPath();
    for (const [key, text] of await store.checkpoints(BEATS_KEY_PREFIX)) {
      const [, host, path] = KEY.exec(key) ?? [];
      if (host !== undefined && path !== undefined && parseAlias(text) === null) {
        index.add(path, decodeURIComponent(host));
      }
    }
    return index;
  }

  add(path: string, host: string): void {
    const hosts = this.#hosts.get(path) ?? new Set<string>();
    this.#hosts.set(path, hosts.add(host));
    dropOldest(hosts, MAX_HOSTS_PER_PATH);
    dropOldest(this.#hosts, MAX_PATHS);
  }

  of(path: string): string[] {
    return [...(this.#hosts.get(path) ?? [])];
  }
}
