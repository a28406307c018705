import { LRUCache } from 'lru-cache';
import type { Height } from '#fabric/state/height.ts';
import type { VersionedValue } from '#fabric/state/stateReader.ts';

/** What the peer knows of a key in CouchDB. */
export interface KeyState {
  /** Null if the key does not exist. */
  readonly version: Height | null;
  /** Null if it has no document. */
  readonly revision: string | null;
  /** What a read by key returns, or undefined if only CouchDB knows. */
  readonly value: VersionedValue | null | undefined;
  /**
   * Whether a Go peer would have the key in its cache. It adds a key when its value is read, and from then on keeps the bytes that
   * transactions write, not those that CouchDB would return. This cache holds more keys, but must answer with the same bytes.
   */
  isInGoCache: boolean;
}

const SYSTEM_NAMESPACES: ReadonlySet<string> = new Set(['_lifecycle', 'lscc']);
const SYSTEM_BYTES = 64 * 1024 * 1024;
/** Memory overhead of an entry: the objects around its value, and its revision. */
const ENTRY_BYTES = 500;
/** Go's cache drops an entry of 64 KB. This leaves room for its version, revision and framing. */
const GO_ENTRY_BYTES = 65_536 - 56;

/** The caches of a peer, which its channels share. As in Fabric, the cache for system chaincodes cannot be disabled. */
export class StateCaches {
  readonly system = lruOf(SYSTEM_BYTES);
  readonly user: LRUCache<string, KeyState> | null;
  #opened = 0;

  constructor(userBytes: number) {
    this.user = userBytes > 0 ? lruOf(userBytes) : null;
  }

  /** Returns an empty cache, even for a channel that was open before. */
  open(channelId: string): StateCache {
    return new StateCache(this, this.#opened++, channelId);
  }
}

function lruOf(maxSize: number): LRUCache<string, KeyState> {
  return new LRUCache({ maxSize, sizeCalculation: ({ value }, name) => ENTRY_BYTES + name.length + sizeOf(value) });
}

const sizeOf = (held: KeyState['value']): number => (held?.value.length ?? 0) + (held?.metadata?.length ?? 0);

/** One channel's part of the caches. It mirrors what is written to CouchDB. */
export class StateCache {
  readonly #caches: StateCaches;
  readonly #id: number;
  readonly #channelId: string;

  constructor(caches: StateCaches, id: number, channelId: string) {
    this.#caches = caches;
    this.#id = id;
    this.#channelId = channelId;
  }

  get(namespace: string, key: string): KeyState | undefined {
    return this.#of(namespace)?.get(this.#name(namespace, key));
  }

  set(namespace: string, key: string, state: KeyState): void {
    this.#of(namespace)?.set(this.#name(namespace, key), state);
  }

  fitsGoCache(namespace: string, key: string, value: VersionedValue): boolean {
    const names = this.#channelId.length + namespace.length + key.length;
    return this.#of(namespace) !== null && names + sizeOf(value) < GO_ENTRY_BYTES;
  }

  #of(namespace: string): LRUCache<string, KeyState> | null {
    return SYSTEM_NAMESPACES.has(namespace) ? this.#caches.system : this.#caches.user;
  }

  #name(namespace: string, key: string): string {
    return `${this.#id} ${namespace.length} ${namespace}${key}`;
  }
}
