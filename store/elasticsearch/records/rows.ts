import { memoised } from '#base/memoised.ts';
import { withNormalPriority } from '#base/priority.ts';
import { evidenceOf } from '../../core/evidence.ts';
import type { BlockKey, BlockRows, Rows, World } from '../../core/rows.ts';
import { blockRecords, hashCandidates } from './blockRecords.ts';
import type { Cluster } from '../database/cluster.ts';
import { contentsRows } from '../contents/contents.ts';
import { contentsChanges } from '../contents/contentsChanges.ts';
import { mayMissProtobuf } from '../contents/earlierProtobuf.ts';
import type { BlockDocument, StateDocument } from '../database/documents.ts';
import { heightsOf, loadEvidence, readPositionOf, worldSearch } from './evidence.ts';
import { channelTotals, readWatermarks } from './networkRows.ts';
import { joinedCalls } from '../database/joinedCalls.ts';
import { keyIndexRows } from '../keys/keyIndexRows.ts';
import { sortByNewerField } from '../migrations/olderDocuments.ts';
import type { Parts } from '../parts.ts';
import { unwrap } from './recordDocument.ts';
import { idsBeginningWith, loadRows } from './rowLoader.ts';
import { complete } from '../database/searchPages.ts';
import { joinedSearches } from '../database/searchTogether.ts';
import { keyRows } from '../keys/writtenKeys.ts';

// Implements `Rows` (core/rows.ts), through which the rules that both stores share load their data.

/** Keeps the terms of a search far below the cluster's limits. */
const MAX_JOINED = 32;
const IS_SPAN = { term: { 'ftl.point': 'span' } };

/** Returns the rows for one query. They include everything that this process has written. */
export function rowsOf(parts: Parts): Rows {
  const { cluster, facts } = parts;
  const { names } = cluster;
  /** Makes this process's writes to an index visible before `read` runs. */
  const after =
    <Args extends unknown[], T>(index: string, read: (...args: Args) => T) =>
    async (...args: Args): Promise<Awaited<T>> => {
      await cluster.makeVisible(index);
      return await read(...args);
    };
  const searchSpans = async (size: number, ...filter: readonly object[]) => {
    const query = { bool: { filter: [IS_SPAN, ...filter] } };
    const sort = filter.length === 0 ? '_doc' : '@timestamp';
    return (await cluster.search(names.records, { size, track_total_hits: false, query, sort: [sort] })).hits;
  };
  const blocks = blockRows(cluster);
  const joined = joinedLoads(parts);
  return {
    ...joined.keys,
    ...keyIndexRows(parts),
    ...contentsRows(parts),
    mayMissProtobuf: async () => mayMissProtobuf(cluster),
    contentsChanges: async (channel, cursor) => contentsChanges(cluster, channel, cursor),
    now: () => parts.now(),
    network: async () => facts.network(),
    certificates: async () => facts.certificates(),
    watermarks: async () => readWatermarks(cluster),
    channelTotals: async (channels) => channelTotals(parts, channels),
    async lastUsed() {
      const { participants } = await withNormalPriority(async () => parts.statistics.activity());
      return new Map(participants.flatMap(({ id, lastAt }) => (lastAt === null ? [] : [[id, lastAt]])));
    },
    world: async (channels) => loadWorld(parts, channels),

    idsBeginningWith: after(names.records, async (prefix, limit) => idsBeginningWith(cluster, prefix, limit)),
    resolution: after(names.records, async (txIds) => (await loadRows(cluster, txIds)).resolution),
    evidence: async (...call) => joined.evidence(call),
    hasSpans: after(names.records, async () => (await searchSpans(1)).length > 0),
    async spans(of, limit) {
      const terms = 'txId' in of ? { 'ftl.tx_id': [of.txId] } : { 'ftl.span.trace_id': of.traceIds };
      return (await searchSpans(limit, { terms })).map(unwrap);
    },

    blocksAtOnce: blocks.blocksAtOnce,
    blockKeys: after(names.blocks, blocks.blockKeys.bind(blocks)),
    hashCandidates: after(names.records, blocks.hashCandidates.bind(blocks)),
    blockNumbers: after(names.blocks, blocks.blockNumbers.bind(blocks)),
    firstBlockSince: after(names.blocks, blocks.firstBlockSince.bind(blocks)),
    blockRecords: async (...call) => joined.blockRecords(call),
  };
}

/** Merges concurrent loads into shared searches, because the diagnosis and the conflict analysis open many traces at a time. */
const joinedLoads = memoised((parts: Parts) => ({
  keys: keyRows(parts.cluster, joinedSearches(parts.cluster)),
  evidence: joinedCalls(async (calls: Calls<'evidence'>) => evidenceOfAll(parts, calls), MAX_JOINED),
  blockRecords: joinedCalls(
    async (calls: Calls<'blockRecords'>) => blockRecordsOfAll(parts.cluster, calls),
    MAX_JOINED,
  ),
}));

type Calls<Name extends 'evidence' | 'blockRecords'> = readonly Parameters<Rows[Name]>[];

/** Reads the shared data (`World`) before the records, so that the read position is not ahead of the records that this process wrote. */
async function evidenceOfAll(parts: Parts, calls: Calls<'evidence'>) {
  const { cluster } = parts;
  const { names } = cluster;
  const world = await loadWorld(parts, [...new Set(calls.map(([channel]) => channel))]);
  await cluster.makeVisible(names.records, names.traces, names.blocks);
  const rows = await loadRows(cluster, [...new Set(calls.map(([, txId]) => txId))]);
  const chosen = calls.map(([, , choose]) => choose(rows.resolution));
  const loaded = await loadEvidence(
    cluster,
    rows,
    world,
    chosen.filter((row) => row !== undefined),
  );
  return chosen.map((row) => (row === undefined ? null : { evidence: evidenceOf(loaded, row), read: world.read }));
}

async function blockRecordsOfAll(cluster: Cluster, calls: Calls<'blockRecords'>) {
  await cluster.makeVisible(cluster.names.records);
  const loads = Array.from(
    Map.groupBy(calls, ([channel]) => channel),
    async ([channel, own]) => {
      const all = new Set(own.flatMap(([, numbers]) => numbers));
      return [channel, await blockRecords(cluster, channel, [...all])] as const;
    },
  );
  const found = new Map(await Promise.all(loads));
  return calls.map(
    ([channel, numbers]) => new Map(numbers.map((number) => [number, found.get(channel)!.get(number)!])),
  );
}

/**
 * Returns the loaders of blocks. They read only what searches already see, so that refresh does not cause an index refresh for each trace.
 */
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
    // The batch is small, because each block has a few records per node, some of which list all its transactions.
    blocksAtOnce: 50,
    blockKeys: async (channel, after, size) =>
      search(channel, [], {
        size,
        sort: [{ number: 'desc' }, { channel: 'asc' }],
        ...(after !== null && { search_after: [after.number, after.channel] }),
      }),
    hashCandidates: async (...call) => hashCandidates(cluster, ...call),
    async blockNumbers(channel, first, size) {
      const found = await search(channel, [{ range: { number: { gte: first } } }], { size, sort: ['number'] });
      return found.map(({ number }) => number);
    },
    async firstBlockSince(channel, time) {
      const [first] = await search(channel, [{ range: { time: { gte: time } } }], {
        size: 1,
        sort: [sortByNewerField('time', 'asc'), 'number'],
      });
      return first?.number ?? null;
    },
    blockRecords: async (channel, numbers) => blockRecords(cluster, channel, numbers),
  };
}

async function loadWorld({ cluster, facts }: Parts, channels: readonly string[]): Promise<World> {
  await cluster.makeVisible(cluster.names.network, cluster.names.state);
  const search = worldSearch(cluster, channels);
  const [counted, found] = await cluster.searches([facts.count, search]);
  const documents = (await cluster.current(await complete(cluster, search, found))) as StateDocument[];
  return {
    network: await facts.network(counted?.total),
    heights: heightsOf(documents.filter((document) => document.kind === 'height')),
    read: readPositionOf(documents),
  };
}
