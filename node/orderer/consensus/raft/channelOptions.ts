import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { parseGoDuration } from '#base/goDuration.ts';
import type { BatchSize, OrdererSection } from '#fabric/channel/ordererSection.ts';
import { MAX_BLOCK_BYTES, MAX_BLOCK_TRANSACTIONS } from '#fabric/protos/blockView.ts';

/** The Raft options in a channel's configuration. */
export interface ChannelOptions {
  readonly tickMs: number;
  readonly electionTick: number;
  readonly heartbeatTick: number;
  readonly maxInflightBlocks: number;
  readonly snapshotIntervalBytes: number;
  readonly batchSize: BatchSize;
  readonly batchTimeoutMs: number;
}

/** The maximum preferred size of a batch, which leaves room for the parts of a block other than payloads and signatures. */
const MAX_PREFERRED_BYTES = MAX_BLOCK_BYTES - 8 * 1024 * 1024;
const DEFAULT_SNAPSHOT_INTERVAL_BYTES = 16 * 1024 * 1024;

/**
 * Options that are missing, as after a migration to another consensus type, have the defaults of `configtxgen`. So has a negative tick
 * interval, which older releases accepted.
 */
export function channelOptionsOf(bundle: ChannelBundle): ChannelOptions {
  const section = bundle.orderer as OrdererSection;
  const options = section.raftMetadata()?.getOptions();
  const { maxMessageCount, preferredMaxBytes, absoluteMaxBytes } = section.batchSize;
  const tickNs = parseGoDuration(options?.getTickInterval() ?? '');
  return {
    tickMs: tickNs === null || tickNs < 0n ? 500 : Math.max(1, Number(tickNs) / 1e6),
    electionTick: options?.getElectionTick() || 10,
    heartbeatTick: options?.getHeartbeatTick() || 1,
    maxInflightBlocks: options?.getMaxInflightBlocks() || 5,
    snapshotIntervalBytes: options?.getSnapshotIntervalSize() || DEFAULT_SNAPSHOT_INTERVAL_BYTES,
    // Blocks must stay within the size that peers accept, whatever the configuration allows.
    batchSize: {
      maxMessageCount: Math.min(maxMessageCount, MAX_BLOCK_TRANSACTIONS),
      preferredMaxBytes: Math.min(preferredMaxBytes, MAX_PREFERRED_BYTES),
      absoluteMaxBytes,
    },
    batchTimeoutMs: section.batchTimeoutMs,
  };
}
