import { evidenceOf } from '../core/evidence.ts';
import type { BlockKey, BlockRows, Rows, World } from '../core/rows.ts';
import { blockRecords } from './blockRecords.ts';
import type { Cluster } from './cluster.ts';
import { contentsRows } from './contents.ts';
import type { BlockDocument, HeightDocument } from './documents.ts';
import { heightSearch, heightsOf, loadEvidence, readMarkOf, readMarkSearch } from './evidence.ts';
import { channelTotals, readWatermarks } from './networkRows.ts';
import { keyIndexRows } from './keyIndexRows.ts';
import type { Parts } from './parts.ts';
import { unwrap } from './recordDocument.ts';
import { idsBeginningWith, loadRows } from './rowLoader.ts';
import { gathering, type SearchTogether } from './searchTogether.ts';
import { keyRows } from './writtenKeys.ts';

const IS_SPAN = { term: { 'ftl.point': 'span' } };

/** The rows for a question. They include everything that this process has written. */
export function rowsOf(parts: Parts): Rows {
  const { cluster, facts } = parts;
  const { names } = cluster;
  /** Makes this process's writes to an index visible before `read` runs. */
  const after =
    <Args extends unknown[], T>(index: string, read: (...args: Args) => T) =>
    async (...args: Args): Promise<Awaited<T>> => {
      await cluster.show(index);
      return await read(...args);
    };
  const searchSpans = async (size: number, ...filter: readonly object[]) => {
    const query = { bool: { filter: [IS_SPAN, ...filter] } };
    const sort = filter.length === 0 ? '_doc' : '@timestamp';
    return (await cluster.search(names.records, { size, track_total_hits: false, query, sort: [sort] })).hits;
  };
  const blocks = blockRows(cluster);
  return {
    ...keyRows(cluster),
    ...keyIndexRows(parts),
    ...contentsRows(cluster),
    now: () => parts.now(),
    network: async () => facts.network(),
    certificates: async () => facts.certificates(),
    watermarks: async () => readWatermarks(cluster),
    channelTotals: async (channels) => channelTotals(parts, channels),
    async lastUsed() {
      const { participants } = await parts.statistics.activity();
      return new Map(participants.flatMap(({ id, lastAt }) => (lastAt === null ? [] : [[id, lastAt]])));
    },
    async world(channels) {
      await cluster.show(names.network, names.state);
      return loadWorld(parts, channels, gathering(cluster));
    },

    idsBeginningWith: after(names.records, async (prefix, limit) => idsBeginningWith(cluster, prefix, limit)),
    resolution: after(names.records, async (txIds) => (await loadRows(cluster, txIds)).resolution),
    /** Takes two requests: one for the transaction's own records and the world, and one for the records of its blocks. */
    async evidence(channel, txId, choose) {
      await cluster.show(names.records, names.network, names.state, names.traces, names.blocks);
      const together = gathering(cluster);
      const [rows, world] = await Promise.all([
        loadRows(cluster, [txId], undefined, together),
        loadWorld(parts, [channel], together),
      ]);
      const row = choose(rows.resolution);
      return row === undefined
        ? null
        : { evidence: evidenceOf(await loadEvidence(cluster, rows, world, [row]), row), read: world.read };
    },
    hasSpans: after(names.records, async () => (await searchSpans(1)).length > 0),
    async spans(of, limit) {
      const terms = 'txId' in of ? { 'ftl.tx_id': [of.txId] } : { 'ftl.span.trace_id': of.traceIds };
      return (await searchSpans(limit, { terms })).map(unwrap);
    },

    blocksAtOnce: blocks.blocksAtOnce,
    blockKeys: after(names.blocks, blocks.blockKeys.bind(blocks)),
    blockNumbers: after(names.blocks, blocks.blockNumbers.bind(blocks)),
    firstBlockSince: after(names.blocks, blocks.firstBlockSince.bind(blocks)),
    blockRecords: after(names.records, blocks.blockRecords.bind(blocks)),
  };
}

/** Reads what searches already see, so that a refresh does not make Elasticsearch refresh its indices for each trace. */
export function blockRows(cluster: Cluster): BlockRows {
  const search = async (channel: string | undefined, range: object[], body: object): Promise<BlockKey[]> => {
    const query = { bool: { filter: [...(channel === undefined ? [] : [{ term: { channel } }]), ...range] } };
    const { hits } = await cluster.search<BlockDocument>(cluster.names.blocks, {
      track_total_hits: false,
      query,
      ...body,
    });
    return hits.map(({ source }) => ({ channel: source.channel, number: source.number }));
  };
  return {
    // Each block has a few records per node, some of which list all transactions.
    blocksAtOnce: 50,
    blockKeys: async (channel, after, size) =>
      search(channel, [], {
        size,
        sort: [{ number: 'desc' }, { channel: 'asc' }],
        ...(after !== null && { search_after: [after.number, after.channel] }),
      }),
    async blockNumbers(channel, first, size) {
      const found = await search(channel, [{ range: { number: { gte: first } } }], { size, sort: ['number'] });
      return found.map(({ number }) => number);
    },
    async firstBlockSince(channel, time) {
      const [first] = await search(channel, [{ range: { time: { gte: time } } }], {
        size: 1,
        sort: ['time', 'number'],
      });
      return first?.number ?? null;
    },
    blockRecords: async (channel, numbers) => blockRecords(cluster, channel, numbers),
  };
}

async function loadWorld(
  { cluster, facts }: Parts,
  channels: readonly string[],
  together: SearchTogether,
): Promise<World> {
  const [counted, heights, marks] = await together([
    facts.count,
    heightSearch(cluster, channels),
    readMarkSearch(cluster),
  ]);
  return {
    network: await facts.network(counted?.total),
    heights: heightsOf((heights?.hits ?? []).map(({ source }) => source as HeightDocument)),
    read: readMarkOf(marks?.hits ?? []),
  };
}
