import type { Trouble } from './monitoringError.ts';

/** Gauge of peers and orderers (Fabric, common/ledger/blkstorage/metrics.go). */
export const HEIGHT = 'ledger_blockchain_height';
/** A node's height is compared with the channel's height this long ago, because nodes are not scraped at the same moment. */
export const LAG_MS = 60_000;
/** How long the last known height of an unreachable node is used. The rules in grafana/prometheus use the same two values. */
export const HEIGHT_COUNTS_MS = 3_600_000;
/** The maximum number of channels per node. */
const MAX_CHANNELS = 250;

/** Block height of a channel at the last scrape of a node. */
export interface ChannelHeight {
  readonly channel: string;
  readonly height: number;
  /** Milliseconds since 1970. */
  readonly at: number;
}

/** The block heights of a node. `problem` says why they are missing or outdated. */
export interface NodeHeights extends Trouble {
  /** An absent channel means that its height is unknown, not that it is 0. */
  readonly heights: readonly ChannelHeight[];
}

/** Block heights from the nodes' metrics. */
export interface Heights {
  /** By node ID. */
  readonly nodes: ReadonlyMap<string, NodeHeights>;
  /** The highest block height of any node one minute ago, by channel. A node below it is behind. */
  readonly minuteAgo: ReadonlyMap<string, number>;
}

/** Sorted by channel, without invalid values. */
export function orderedHeights(heights: readonly ChannelHeight[]): ChannelHeight[] {
  return heights
    .filter(({ height }) => isHeight(height))
    .toSorted((a, b) => (a.channel < b.channel ? -1 : 1))
    .slice(0, MAX_CHANNELS);
}

export function isHeight(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0;
}
