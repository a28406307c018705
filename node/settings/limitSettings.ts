import type { FabricConfig } from './fabricConfig.ts';
import { badValue } from './fabricConfigError.ts';
import { ORDERER_KEYS } from './ordererKeys.ts';

const MAX_UINT32 = 2 ** 32 - 1;
const SEEK_TIMEOUT_MS = 30_000;

/** The validated settings below `General.Limits`. Infinity means no limit. */
export type OrdererLimits = ReturnType<typeof ordererLimits>;

/** @throws FabricConfigError */
export function ordererLimits(config: FabricConfig) {
  const seekTimeoutMs = config.value('General.Limits.DeliverSeekTimeout', 'duration') || SEEK_TIMEOUT_MS;
  return {
    deliver: {
      seekTimeoutMs: seekTimeoutMs < 0 ? Infinity : seekTimeoutMs,
      preAuth: poolSize(config, 'DeliverPreAuth'),
      block: poolSize(config, 'DeliverService'),
      header: poolSize(config, 'DeliverHeaderService'),
      replication: poolSize(config, 'ClusterReplication'),
    },
    broadcast: { preAuth: poolSize(config, 'BroadcastPreAuth'), active: poolSize(config, 'BroadcastService') },
  } as const;
}

/** The limit of streams per connection. 0 selects the default. @throws FabricConfigError */
export function maxConcurrentStreams(config: FabricConfig, key: string): number {
  const streams = config.positive(key, 'count') as number;
  if (streams > MAX_UINT32) {
    throw badValue(`${key} is ${streams}, but must be at most ${MAX_UINT32}`);
  }
  return streams;
}

function poolSize(config: FabricConfig, name: string): number {
  const key = `General.Limits.Concurrency.${name}`;
  const size = config.value(key, 'integer') || (ORDERER_KEYS[key]?.fallback as number);
  if (size < -1) {
    throw badValue(`${key} must be -1 (unlimited), 0 (default), or a positive integer, got ${size}`);
  }
  return size === -1 ? Infinity : size;
}

/** For the peer's limits of bytes, which 0 and negative values turn off. */
export const orUnlimited = (bytes: number): number => (bytes > 0 ? bytes : Infinity);
