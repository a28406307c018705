import { ABSENCE } from '../../core/readBasis.ts';
import { LONGEST_CALL_US, LONGEST_HOLD_US } from '../../core/undecided.ts';
import type { BatchRecords } from './batchRecords.ts';
import { all, anyOf, type Clause } from '../database/clause.ts';
import { type Cluster, type Hit, PAGE } from '../database/cluster.ts';
import type { BlockDocument, Invalidation } from '../database/documents.ts';
import { idTerms } from '../database/searchPages.ts';
import { BLOCK_POINTS, TX_POINTS } from '../../core/recordKind.ts';

// Finds the transactions whose summaries are outdated although they have no new records of their own. Refresh expands three things into
// transaction IDs: an invalidation, a block with new records, and a shortened ID with new records.

const BUCKETS = 20_000;
/** Maximum number of clauses per query. */
const MAX_CLAUSES = 500;
/** The IDs of many blocks are read by several concurrent searches, each of which covers a minimum number of blocks. */
const SEARCHES_AT_ONCE = 8;
const MIN_BLOCKS = 50;

/** An invalidation that selects existing summaries by a query. The other kind names a single transaction ID. */
export type SummariesInvalidation = Exclude<Invalidation, { what: 'trace' }>;

export function queryOf(invalidation: SummariesInvalidation): Clause {
  if (invalidation.what === 'settled') {
    return { range: { until: { lte: invalidation.until } } };
  }
  if (invalidation.what === 'outdated') {
    return { bool: { should: invalidation.bases.map(([gt, lt]) => ({ range: { readBasis: { gt, lt } } })) } };
  }
  if (invalidation.what === 'blocks') {
    return all(
      { term: { channel: invalidation.channel } },
      { range: { blocks: { gte: invalidation.first, lte: invalidation.until } } },
    );
  }
  if (invalidation.what === 'undecided') {
    const started = { range: { started: { gte: invalidation.first, lte: invalidation.until } } };
    const should = [{ prefix: { readBasis: ABSENCE } }, { term: { undecided: true } }];
    const clauses = [{ term: { channel: invalidation.channel } }, { bool: { should } }, started];
    // Skip the settled summaries that are not valid yet (`from`), because refresh recomputes them when they become valid.
    return { bool: { filter: clauses, must_not: [{ exists: { field: 'from' } }] } };
  }
  if (invalidation.what === 'times') {
    return all(
      { range: { firstRecord: { lte: invalidation.until } } },
      {
        bool: {
          should: ['lastRecord', 'examinedUntil'].map((end) => ({ range: { [end]: { gte: invalidation.first } } })),
        },
      },
      ...(invalidation.channel === undefined ? [] : [{ term: { channel: invalidation.channel } }]),
      ...[invalidation.kinds, invalidation.handles].flatMap((terms) =>
        terms === undefined ? [] : [dependsOnAny(terms)],
      ),
    );
  }
  return { match_all: {} };
}

const dependsOnAny = (terms: readonly (string | number)[]): Clause => ({ terms: { dependence: terms.map(String) } });

/**
 * Returns the invalidation of the undecided transactions (core/undecided.ts) whose state these new blocks may change. Returns null if the
 * channel has no undecided transactions.
 */
export async function undecidedInvalidation(
  cluster: Cluster,
  channel: string,
  [firstBlock, lastBlock]: BlockRange,
): Promise<Invalidation | null> {
  const everyUndecided = { what: 'undecided', channel, first: 0, until: Number.MAX_SAFE_INTEGER } as const;
  if ((await nonEmptyInvalidations(cluster, [everyUndecided])).length === 0) {
    return null;
  }
  const timeOf = async (field: 'number' | 'time', side: 'lt' | 'gt', value: number) => {
    const { hits } = await cluster.search<BlockDocument>(cluster.names.blocks, {
      size: 1,
      track_total_hits: false,
      query: all({ term: { channel } }, { exists: { field: 'time' } }, { range: { [field]: { [side]: value } } }),
      sort: [{ [field]: side === 'lt' ? 'desc' : 'asc' }],
    });
    return hits[0]?.source.time;
  };
  const previous = await timeOf('number', 'lt', firstBlock);
  const from = previous === undefined ? undefined : await timeOf('time', 'lt', previous - LONGEST_HOLD_US);
  return {
    ...everyUndecided,
    first: (from ?? 0) - LONGEST_CALL_US,
    until: (await timeOf('number', 'gt', lastBlock)) ?? everyUndecided.until,
  };
}

/** Returns only the invalidations that cover at least one summary. */
export async function nonEmptyInvalidations(
  cluster: Cluster,
  invalidations: readonly SummariesInvalidation[],
): Promise<SummariesInvalidation[]> {
  const searches = invalidations.map((invalidation) => ({
    index: cluster.names.traces,
    body: { size: 0, track_total_hits: 1, query: queryOf(invalidation) },
  }));
  const answers = invalidations.length === 0 ? [] : await cluster.searches(searches);
  return invalidations.filter((_, n) => answers[n]?.total !== 0);
}

/** A transaction ID, and a key that is the same for all transactions of its block. */
export type IdWithBlock = readonly [txId: string, block: string];

/**
 * Returns the next page of the transactions that some invalidations cover, from the highest block down. Pass the returned `after` to get
 * the next page. It is undefined after the last page. `total` counts the covered summaries, and is set only on the first page.
 */
export async function expandInvalidations(
  cluster: Cluster,
  invalidations: readonly SummariesInvalidation[],
  after: Hit['sort'],
  size = PAGE,
): Promise<{ readonly ids: readonly IdWithBlock[]; readonly after: Hit['sort']; readonly total: number }> {
  const { hits, total } = await cluster.search(cluster.names.traces, {
    size,
    track_total_hits: after === undefined,
    query: anyOf(invalidations.map(queryOf)),
    sort: [{ block: 'desc' }, 'channel', 'traceId'],
    stored_fields: '_none_',
    docvalue_fields: ['txId'],
    ...(after !== undefined && { search_after: after }),
  });
  const ids = hits.flatMap(({ fields, sort = [] }) =>
    ((fields['txId'] ?? []) as string[]).map((txId): IdWithBlock => [txId, `${sort[0]} ${sort[1]}`]),
  );
  return { ids, total, after: hits.length < size ? undefined : hits.at(-1)?.sort };
}

/** Returns all full IDs that begin with one of these prefixes. */
export async function idsOfPrefixes(cluster: Cluster, prefixes: readonly string[]): Promise<Set<string>> {
  const ids = new Set<string>();
  for (let at = 0; at < prefixes.length; at += MAX_CLAUSES) {
    const some = prefixes.slice(at, at + MAX_CLAUSES);
    const wanted = new Set(some);
    const lengths = [...new Set(some.map(({ length }) => length))];
    for (const [field, points] of [
      ['ftl.tx_id', TX_POINTS],
      ['ftl.txs.id', BLOCK_POINTS],
    ] as const) {
      const should = some.map((prefix) => ({ prefix: { [field]: prefix } }));
      const query = all({ bool: { should } }, { terms: { 'ftl.point': points } });
      for (const { key: id } of await values(cluster, [field], query)) {
        if (lengths.some((length) => wanted.has(id.slice(0, length)))) {
          ids.add(id);
        }
      }
    }
  }
  return ids;
}

/** Returns all full IDs in some blocks of a channel, and in ranges of blocks, block by block from the highest. */
export async function idsInBlocks(
  cluster: Cluster,
  channel: string,
  numbers: readonly number[],
  ranges: readonly BlockRange[],
  inMemory: BatchRecords,
): Promise<IdWithBlock[]> {
  const blocks = new Map<string, number>();
  for (const number of numbers) {
    for (const { source } of inMemory.withBlock(channel, number)) {
      const { tx_id: txId, txs = [] } = source.ftl;
      (txId === undefined ? txs : [{ id: txId }, ...txs]).forEach(({ id }) => blocks.set(id, number));
    }
  }
  const inRanges = joined(ranges).map(([first, last]) => ({
    range: { 'ftl.block.number': { gte: first, lte: last } },
  }));
  const perSearch = Math.max(MIN_BLOCKS, Math.ceil(numbers.length / (blocks.size > 0 ? 1 : SEARCHES_AT_ONCE)));
  const read = async (should: readonly object[], among: readonly Clause[] = []) => {
    const query = all({ term: { 'ftl.channel': channel } }, { bool: { should } }, ...among);
    for (const { key, block } of await values(cluster, ['ftl.tx_id', 'ftl.txs.id'], query)) {
      blocks.set(key, block.value ?? 0);
    }
  };
  await Promise.all(
    Array.from({ length: Math.ceil(numbers.length / perSearch) }, async (_, n) =>
      read([{ terms: { 'ftl.block.number': numbers.slice(n * perSearch, (n + 1) * perSearch) } }], inMemory.others),
    ),
  );
  for (let at = 0; at < inRanges.length; at += MAX_CLAUSES) {
    await read(inRanges.slice(at, at + MAX_CLAUSES));
  }
  return [...blocks].toSorted(([, a], [, b]) => b - a).map(([id, block]) => [id, `${block} ${channel}`]);
}

type BlockRange = readonly [first: number, last: number];

/** Merges adjacent ranges, because a peer that catches up requests thousands of consecutive ones. */
function joined(ranges: readonly BlockRange[]): BlockRange[] {
  const result: BlockRange[] = [];
  for (const [first, last] of ranges.toSorted(([a], [b]) => a - b)) {
    const before = result.at(-1);
    if (before !== undefined && first <= before[1] + 1) {
      result[result.length - 1] = [before[0], Math.max(before[1], last)];
    } else {
      result.push([first, last]);
    }
  }
  return result;
}

interface Value {
  readonly key: string;
  readonly block: { readonly value: number | null };
}

/**
 * Returns the distinct IDs in some fields of records, each with its highest block. If they do not fit into one response, it reads them in
 * partitions.
 */
async function values(
  cluster: Cluster,
  fields: readonly string[],
  query: object,
  partition = 0,
  of = 1,
): Promise<Value[]> {
  const idsIn = (field: string) => ({
    ...idTerms(field, BUCKETS, {
      order: { _key: 'asc' },
      ...(of > 1 && { include: { partition, num_partitions: of } }),
    }),
    aggs: { block: { max: { field: 'ftl.block.number' } } },
  });
  const aggs = Object.fromEntries(fields.map((field, n) => [n, idsIn(field)]));
  const { aggregations } = await cluster.search(cluster.names.records, {
    size: 0,
    track_total_hits: false,
    query,
    aggs,
  });
  const lists = fields.map((_, n) => (aggregations[n] as { readonly buckets: Value[] }).buckets);
  if (lists.every(({ length }) => length < BUCKETS)) {
    return lists.flat();
  }
  const half = await values(cluster, fields, query, partition, of * 2);
  return half.concat(await values(cluster, fields, query, partition + of, of * 2));
}
