import type { StreamSeen } from '#trace/topology/summaries.ts';
import type { ChannelRow } from '../../core/rows.ts';
import type { Cluster, SearchAnswer } from '../database/cluster.ts';
import type { StateDocument } from '../database/documents.ts';
import type { Parts } from '../parts.ts';
import { SETTLED } from '../refresh/unsettled.ts';

// Loads the rows for the overview of the network: its channels with their totals, the peer heights and the stream ranges.

/** A malicious stream may contain a new channel in each line. Heights and counts are returned for at most this many channels. */
const MAX_CHANNELS = 10_000;

export async function readWatermarks(cluster: Cluster) {
  const { state } = cluster.names;
  await cluster.makeVisible(state);
  const query = { terms: { kind: ['channel', 'height', 'first', 'last', 'type'] } };
  const documents = await cluster.current(
    await cluster.all<StateDocument>(state, { query, seq_no_primary_term: true }),
  );
  return {
    channels: documents.flatMap((document) => (document.kind === 'channel' ? [document.channel] : [])),
    heights: documents.filter((document) => document.kind === 'height'),
    streams: streamsOf(documents),
  };
}

export async function channelTotals(parts: Parts, channels: readonly string[]): Promise<ChannelRow[]> {
  const { cluster } = parts;
  const { names } = cluster;
  await cluster.makeVisible(names.blocks, names.traces);
  const byChannel = { terms: { field: 'channel', size: MAX_CHANNELS } };
  const answers = await cluster.searches([
    {
      index: names.blocks,
      body: { size: 0, aggs: { channels: { ...byChannel, aggs: { highest: { max: { field: 'number' } } } } } },
    },
    { index: names.traces, body: { size: 0, query: SETTLED, aggs: { channels: byChannel } } },
  ]);
  const [blocks, traces] = answers.map(bucketsOf);
  return channels.map((channel) => ({
    channel,
    highestBlock: blocks?.get(channel)?.highest?.value ?? null,
    traces: traces?.get(channel)?.doc_count ?? 0,
  }));
}

interface Bucket {
  readonly key: string;
  readonly doc_count: number;
  readonly highest?: { readonly value: number | null };
}

function bucketsOf({ aggregations }: SearchAnswer): ReadonlyMap<string, Bucket> {
  const { buckets = [] } = (aggregations['channels'] ?? {}) as { readonly buckets?: readonly Bucket[] };
  return new Map(buckets.map((bucket) => [bucket.key, bucket]));
}

function streamsOf(state: readonly StateDocument[]): StreamSeen[] {
  const streams = new Map<string, { name: string; type: string | null; first: number; last: number }>();
  for (const document of state) {
    if (document.kind !== 'first' && document.kind !== 'last' && document.kind !== 'type') {
      continue;
    }
    const { node: name } = document;
    const stream = streams.get(name) ?? { name, type: null, first: Infinity, last: -Infinity };
    streams.set(name, stream);
    if (document.kind !== 'type') {
      stream.first = Math.min(stream.first, document.time);
      stream.last = Math.max(stream.last, document.time);
    } else if (stream.type === null || document.type < stream.type) {
      stream.type = document.type;
    }
  }
  return [...streams.values()].filter(({ first }) => first !== Infinity);
}
