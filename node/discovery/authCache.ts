import { createHash } from 'node:crypto';
import type { SignedData } from '#fabric/policy/policy.ts';

export interface AuthCacheOptions {
  readonly enabled: boolean;
  /** Entries for each channel. */
  readonly maxSize: number;
  /** The fraction of entries that is kept when a full cache is purged, from 0 to 1. */
  readonly purgeRetentionRatio: number;
}

interface ChannelCache {
  readonly sequence: number;
  /** Whether access is allowed, by digest of the signed request. */
  readonly allowed: Map<string, boolean>;
}

/**
 * Remembers which signed requests have access to a channel, until its configuration changes (Fabric, discovery/authcache.go). Clients send
 * the same request again and again.
 */
export class AuthCache {
  readonly #options: AuthCacheOptions;
  readonly #channels = new Map<string, ChannelCache>();

  constructor(options: AuthCacheOptions) {
    this.#options = options;
  }

  /**
   * @param channel empty for requests outside any channel
   * @param sequence of the channel's configuration
   * @param check decides about a request that is not in the cache
   */
  async isAllowed(
    { channel, sequence }: { readonly channel: string; readonly sequence: number },
    signed: SignedData,
    check: () => Promise<boolean>,
  ): Promise<boolean> {
    if (!this.#options.enabled) {
      return check();
    }
    let cache = this.#channels.get(channel);
    if (cache === undefined || cache.sequence !== sequence) {
      cache = { sequence, allowed: new Map() };
      this.#channels.set(channel, cache);
    }
    const key = digestOf(signed);
    const known = cache.allowed.get(key);
    if (known !== undefined) {
      return known;
    }
    const allowed = await check();
    this.#purge(cache.allowed);
    cache.allowed.set(key, allowed);
    return allowed;
  }

  /** Drops the oldest entries if the cache is full. */
  #purge(allowed: Map<string, boolean>): void {
    const { maxSize, purgeRetentionRatio } = this.#options;
    if (allowed.size < maxSize) {
      return;
    }
    const kept = Math.min(maxSize - 1, Math.floor(maxSize * purgeRetentionRatio));
    for (const key of allowed.keys()) {
      if (allowed.size <= kept) {
        break;
      }
      allowed.delete(key);
    }
  }
}

function digestOf({ data, identity, signature }: SignedData): string {
  const hash = createHash('sha256');
  for (const part of [data, identity, signature]) {
    // Length prefixes keep the boundaries between the parts unambiguous.
    hash.update(`${part.length}:`).update(part);
  }
  return hash.digest('base64');
}
