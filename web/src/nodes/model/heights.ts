import { blocksBehind } from '#trace/figures.ts';
import type { LedgerComparison, MonitoringState, NetworkNode, NodeHealth } from '../../shared/api/types.ts';
import { formatClock } from '../../shared/model/time.ts';
import { nodesTexts } from '../texts.ts';

const { text } = nodesTexts;

/** Metrics are read every few seconds. If they are older than this, the node no longer responds. */
const OLD_MS = 60_000;

/** A node's block height on a channel. An unknown height is left out, because it differs from a height of 0. */
export interface ChannelHeight {
  readonly channel: string;
  readonly height: number;
  /** Number of missing blocks; 0 also if that is unknown. */
  readonly behind: number;
  /** When the metrics were read; null if the height comes from records. */
  readonly readAt: string | null;
}

/** The known heights of all nodes, to compare one of them with. */
export interface KnownHeights {
  /** The peers that are behind according to records, as on every other page; undefined while loading. */
  readonly ledgers: readonly LedgerComparison[] | undefined;
  /** Heights from metrics; undefined while loading. */
  readonly channels: MonitoringState['channels'] | undefined;
  readonly health?: readonly NodeHealth[] | undefined;
}

/** Returns a node's heights from its records and metrics. */
export type MeasureHeights = (node: NetworkNode | undefined, health: NodeHealth | null | undefined) => ChannelHeight[];

/**
 * Uses the newer height from records or metrics. If the records contain that height and show whether the peer is behind, their result is
 * used. Otherwise a node is behind if it lacks blocks that the channel had a minute ago, because metrics are not read at the same moment.
 */
export function heightMeasure({ ledgers, channels, health: all = [] }: KnownHeights): MeasureHeights {
  const known = Map.groupBy([...(ledgers ?? []), ...all.flatMap(({ heights }) => heights)], ({ channel }) => channel);
  const minuteAgo = new Map(channels?.map(({ channel, heightMinuteAgo }) => [channel, heightMinuteAgo]));
  const compared = new Map(
    ledgers?.flatMap(({ channel, peers }) => peers.map((peer) => [`${channel} ${peer.id}`, peer])),
  );
  return (node, health) =>
    newestOf(node, health).map(({ channel, height, readAt }) => {
      const peer = compared.get(`${channel} ${node?.id}`);
      const isRecorded =
        peer !== undefined && peer.progress !== 'unknown' && (readAt === null || peer.lastBlock === height - 1);
      const earlier = minuteAgo.get(channel) ?? 0;
      const isBehind = isRecorded ? peer.blocksBehind > 0 : height < earlier;
      const highest = Math.max(earlier, ...(known.get(channel) ?? []).map((one) => one.height));
      return { channel, height, readAt, behind: isBehind ? blocksBehind(height, highest) : 0 };
    });
}

/** Notes on a height: ` 3 behind, as of 00:20`; empty if it is recent and complete. */
export function heightNotes({ behind, readAt }: ChannelHeight, nowMillis: number): string {
  const isOld = readAt !== null && nowMillis - Date.parse(readAt) > OLD_MS;
  const notes = [
    ...(behind > 0 ? [text('behind', { number: behind })] : []),
    ...(isOld ? [text('asOf', { time: formatClock(readAt).slice(0, 5) })] : []),
  ];
  return notes.length === 0 ? '' : ` ${notes.join(', ')}`;
}

type Newest = Omit<ChannelHeight, 'behind'>;

function newestOf(node: NetworkNode | undefined, health: NodeHealth | null | undefined): Newest[] {
  const found = new Map<string, Newest>();
  for (const { channel, height } of node?.channels ?? []) {
    found.set(channel, { channel, height, readAt: null });
  }
  for (const { channel, height, at } of health?.heights ?? []) {
    const recorded = found.get(channel);
    if (recorded === undefined || isNewer({ height, at }, recorded.height, node?.lastSeenAt ?? null)) {
      found.set(channel, { channel, height, readAt: at });
    }
  }
  return [...found.values()].toSorted((a, b) => (a.channel < b.channel ? -1 : 1));
}

/**
 * A ledger only grows, so the greater height is the newer one. If a ledger was reset, metrics that were read after the last record show it.
 */
function isNewer(read: { height: number; at: string }, recorded: number, lastRecord: string | null): boolean {
  return read.height > recorded || (lastRecord !== null && Date.parse(read.at) > Date.parse(lastRecord));
}
