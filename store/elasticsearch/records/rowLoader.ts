import { appendTo, getOrMake } from '#base/getOrMake.ts';
import type { StoredRecord, TraceRecord } from '#trace/record/record.ts';
import type { TraceKey } from '#trace/search/traceQuery.ts';
import { normalId } from '../../core/normalId.ts';
import { type BatchRecords, NO_RECORDS } from '../refresh/batchRecords.ts';
import type { Cluster, Hit } from '../database/cluster.ts';
import { unwrap } from './recordDocument.ts';
import { isTxId, kindOf, TX_POINTS } from '../../core/recordKind.ts';
import { LoadedIds } from '../../core/loadedIds.ts';
import { timeOfRecord } from '../../core/occurrences.ts';
import { type IdTimes, Resolution } from '../../core/resolution.ts';
import { blockRecords } from './blockRecords.ts';
import { allHits, bodyOf, complete, idTerms, splitIntoPages, type Search } from '../database/searchPages.ts';
import { joinedSearches, type SearchTogether } from '../database/searchTogether.ts';
import { blocksListing } from './txLists.ts';

// Loads the records of transaction IDs. Go's logs often have only a shortened ID, so it also loads the matching shortened and full IDs,
// from which core/resolution.ts decides what belongs to which trace. A row is one full or shortened ID in one channel.

/** Maximum number of rows to read that begin with the shortened IDs of one call. Further rows would not change the result. */
const MAX_PREFIX_MATCHES = 20_000;
/** Prefixes shorter than this match so many IDs that the cluster must apply the limit before it collects them all. */
const SELECTIVE = 4;
const MAX_CHANNELS = 10_000;
/** For up to this many IDs, all searches fit into one request. */
const FEW = 50;
/** Number of IDs or blocks whose times are loaded at once. */
const TIMES_AT_ONCE = 1000;

/** Everything related to some transaction IDs: rows, their records, and the blocks that contain them. */
export interface LoadedRows extends Pick<IdTimes, 'timesOf'> {
  readonly inMemory: BatchRecords;
  readonly ids: LoadedIds;
  readonly resolution: Resolution;
  /** The records that belong directly to each row, keyed by `rowName`. */
  readonly records: ReadonlyMap<string, readonly StoredRecord[]>;
  /** Numbers of the blocks that contain a full ID, by `rowName`. */
  readonly blocks: ReadonlyMap<string, ReadonlySet<number>>;
}

export function rowName(kind: 'full' | 'shortened', channel: string, txId: string): string {
  return `${kind} ${txId}\0${channel}`;
}

/**
 * @param ids full or shortened IDs
 * @param lengths lengths of the existing shortened IDs; undefined if unknown
 */
export async function loadRows(
  cluster: Cluster,
  ids: readonly string[],
  lengths?: readonly number[],
  inMemory = NO_RECORDS,
): Promise<LoadedRows> {
  const rows = new RowCollector(inMemory);
  await addRecordsOfIds(cluster, rows, ids, lengths);
  const { prefixes } = rows.ids;
  if (prefixes.length > 0) {
    await addIdsWithPrefixes(cluster, rows, prefixes, joinedSearches(cluster));
  }
  // Callers summarise the shortened IDs too. One of them may also be a full ID, whose records are then needed.
  const unloaded = prefixes.filter((prefix) => rows.ids.channelsOf(prefix).length > 0 && !ids.includes(prefix));
  if (unloaded.length > 0) {
    return loadRows(cluster, [...ids, ...unloaded], lengths, inMemory);
  }
  await addTimes(cluster, rows, new Set(ids));
  return rows;
}

/**
 * Loads more times for the full IDs that seem too far in time from a matching shortened ID: first their records, then their blocks. These
 * times decide whether the two IDs belong together. Usually there are no such IDs.
 */
async function addTimes(cluster: Cluster, rows: RowCollector, loaded: ReadonlySet<string>): Promise<void> {
  const distant = rows.distant();
  const ids = [...new Set(distant.map(({ txId }) => txId)).difference(loaded)];
  for (let at = 0; at < ids.length; at += TIMES_AT_ONCE) {
    await addRecordsOfIds(cluster, rows, ids.slice(at, at + TIMES_AT_ONCE), []);
  }
  for (const [channel, keys] of Map.groupBy(ids.length > 0 ? rows.distant() : distant, (key) => key.channel)) {
    const numbers = [...new Set(keys.flatMap(({ txId }) => Array.from(rows.blocksOf(channel, txId))))];
    for (let at = 0; at < numbers.length; at += TIMES_AT_ONCE) {
      rows.addBlockRecords(channel, await blockRecords(cluster, channel, numbers.slice(at, at + TIMES_AT_ONCE)));
    }
  }
}

/** Adds the records of the IDs and of their shortened forms, and the numbers of their blocks. */
async function addRecordsOfIds(
  cluster: Cluster,
  rows: RowCollector,
  ids: readonly string[],
  lengths: readonly number[] | undefined,
): Promise<void> {
  const { inMemory } = rows;
  ids.flatMap((id) => inMemory.withId(id)).forEach((hit) => rows.addRecord(hit));
  prefixesOf(ids, lengths)
    .flatMap((prefix) => inMemory.withPrefix(prefix))
    .forEach((hit) => rows.addRecord(hit));
  if (ids.length > FEW) {
    const isNew = (id: string) => inMemory.withId(id).length > 0;
    const [parts, listed] = await Promise.all([
      splitIntoPages(cluster, inMemory.others, { field: 'ftl.tx_id', values: ids, isNew }),
      blocksListing(cluster, ids, inMemory),
    ]);
    const own = parts.map((part) => [recordsSearch(cluster, part, lengths, inMemory)]);
    for await (const hits of allHits(cluster, own)) {
      hits.forEach((hit) => rows.addRecord(hit));
    }
    for (const { txId, channel, number } of listed) {
      rows.addListed(txId, channel, number);
    }
  } else {
    const own = recordsSearch(cluster, ids, lengths, inMemory);
    const lists = listSearch(cluster, { terms: { 'ftl.txs.id': ids } }, ids.length > 1);
    const [ofRows, ofLists] = await cluster.searches([own, lists]);
    for (const hit of await complete(cluster, own, ofRows)) {
      rows.addRecord(hit);
    }
    for (const hit of await complete(cluster, lists, ofLists)) {
      rows.addList(hit, ids);
    }
  }
}

/** Returns at most `limit` IDs that begin with `prefix`, without their records. */
export async function idsBeginningWith(cluster: Cluster, prefix: string, limit: number): Promise<string[]> {
  const rows = new RowCollector(NO_RECORDS);
  const together = joinedSearches(cluster);
  await Promise.all([
    addIdsWithPrefixes(cluster, rows, [prefix], together, limit),
    addBuckets(cluster, { field: 'ftl.tx_id_prefix', prefixes: [prefix], limit, together }, (txId) =>
      rows.ids.addShortened(txId, ''),
    ),
  ]);
  return [...new Set([...rows.ids.fullBeginningWith(prefix), ...rows.ids.prefixes])].toSorted().slice(0, limit);
}

class RowCollector implements LoadedRows, IdTimes {
  readonly ids = new LoadedIds();
  readonly resolution = new Resolution(this.ids, this);
  readonly records = new Map<string, StoredRecord[]>();
  readonly blocks = new Map<string, Set<number>>();
  readonly #seen = new Set<string>();
  readonly #ofBlocks = new Map<string, readonly StoredRecord[]>();
  readonly inMemory: BatchRecords;

  constructor(inMemory: BatchRecords) {
    this.inMemory = inMemory;
  }

  timesOf(kind: 'full' | 'shortened', channel: string, txId: string): number[] {
    return (this.records.get(rowName(kind, channel, txId)) ?? []).map(timeOfRecord);
  }

  blocksOf(channel: string, txId: string): Iterable<number> {
    return this.blocks.get(rowName('full', channel, txId)) ?? [];
  }

  blockRecords(channel: string, number: number): readonly StoredRecord[] {
    return this.#ofBlocks.get(`${number} ${channel}`) ?? [];
  }

  addBlockRecords(channel: string, blocks: ReadonlyMap<number, readonly StoredRecord[]>): void {
    blocks.forEach((records, number) => this.#ofBlocks.set(`${number} ${channel}`, records));
  }

  /** Returns the full IDs whose loaded records are far in time from a matching shortened ID, each with the channel of that shortened ID. */
  distant(): TraceKey[] {
    const resolution = new Resolution(this.ids, this);
    return this.ids.shortened.flatMap((one) => resolution.distant(one).map((txId) => ({ channel: one.channel, txId })));
  }

  addRecord(hit: Pick<Hit, 'id' | 'source'>): void {
    const stored = unwrap(hit);
    const { ftl } = stored.record;
    const kind = kindOf(stored.record);
    if (kind !== 'full' && kind !== 'shortened') {
      return;
    }
    // A record that was sent again after a rollover appears twice until refresh deletes the duplicate.
    if (this.#seen.has(hit.id)) {
      return;
    }
    this.#seen.add(hit.id);
    const channel = normalId(ftl.channel ?? '');
    const txId = normalId((kind === 'full' ? ftl.tx_id : ftl.tx_id_prefix) ?? '');
    if (kind === 'full') {
      this.ids.addFull(txId, channel);
      if (ftl.block !== undefined && channel !== '') {
        this.#addBlock(channel, txId, ftl.block.number);
      }
    } else {
      this.ids.addShortened(txId, channel);
    }
    const name = rowName(kind, channel, txId);
    appendTo(this.records, name, stored);
  }

  /**
   * Adds the transactions that a record lists for its block. If the search did not return the list, it matched the `wanted` IDs, so those
   * are added.
   */
  addList({ fields }: Hit, wanted: readonly string[]): void {
    const list = listOf(fields);
    if (list === null) {
      return;
    }
    const { channel, number } = list;
    for (const txId of list.txIds ?? wanted) {
      this.addListed(txId, channel, number);
    }
  }

  /** Adds a transaction that a block contains. */
  addListed(txId: string, channel: string, number: number): void {
    if (isTxId(txId)) {
      this.ids.addFull(txId, channel);
      this.#addBlock(channel, txId, number);
    }
  }

  #addBlock(channel: string, txId: string, number: number): void {
    const name = rowName('full', channel, txId);
    getOrMake(this.blocks, name, () => new Set()).add(number);
  }
}

function prefixesOf(ids: readonly string[], lengths: readonly number[] | undefined): string[] {
  const prefixes = new Set(ids);
  for (const id of ids) {
    if (lengths === undefined) {
      for (let length = 1; length < id.length; length++) {
        prefixes.add(id.slice(0, length));
      }
    } else {
      for (const length of lengths) {
        if (length < id.length) {
          prefixes.add(id.slice(0, length));
        }
      }
    }
  }
  return [...prefixes];
}

function recordsSearch(
  { names }: Cluster,
  ids: readonly string[],
  lengths: readonly number[] | undefined,
  inMemory: BatchRecords,
): Search {
  const should = [
    { terms: { 'ftl.tx_id': ids } },
    ...(lengths?.length === 0 ? [] : [{ terms: { 'ftl.tx_id_prefix': prefixesOf(ids, lengths) } }]),
  ];
  return { index: names.records, body: bodyOf({ bool: { filter: [{ bool: { should } }, ...inMemory.others] } }, {}) };
}

const LIST_FIELDS = ['ftl.point', 'ftl.channel', 'ftl.tx_id', 'ftl.block.number', 'ftl.block.last'] as const;

function listSearch({ names }: Cluster, query: object, withIds: boolean): Search {
  const fields = withIds ? [...LIST_FIELDS, 'ftl.txs.id'] : LIST_FIELDS;
  return {
    index: names.records,
    body: bodyOf({ bool: { filter: [query] } }, { _source: false, docvalue_fields: fields }),
  };
}

/** Returns the channel, block and transactions of a record with a list of transactions, or null if the list cannot be used. */
function listOf(
  fields: Hit['fields'],
): { readonly channel: string; readonly number: number; readonly txIds: readonly string[] | undefined } | null {
  const first = (name: string) => fields[name]?.[0];
  const number = first('ftl.block.number') as number | undefined;
  const channel = (first('ftl.channel') ?? '') as string;
  if (number === undefined || channel === '') {
    return null;
  }
  const last = first('ftl.block.last') as number | undefined;
  const txId = first('ftl.tx_id') as string | undefined;
  const kind = kindOf({
    ftl: {
      version: 1,
      point: first('ftl.point') as TraceRecord['ftl']['point'],
      block: { number, ...(last !== undefined && { last }) },
      ...(txId !== undefined && { tx_id: txId }),
    },
  });
  if (kind !== 'block' && kind !== 'full') {
    return null;
  }
  return { channel, number, txIds: fields['ftl.txs.id'] as readonly string[] | undefined };
}

/** Adds the full IDs that begin with one of the prefixes, in any channel. */
async function addIdsWithPrefixes(
  cluster: Cluster,
  rows: RowCollector,
  prefixes: readonly string[],
  together: SearchTogether,
  limit = MAX_PREFIX_MATCHES,
): Promise<void> {
  const inLists = listSearch(cluster, startsWith('ftl.txs.id', prefixes), true);
  const [, [first]] = await Promise.all([
    addBuckets(cluster, { field: 'ftl.tx_id', prefixes, limit, together }, (txId, channel) =>
      rows.ids.addFull(txId, channel),
    ),
    together([inLists]),
  ]);
  const hits = await complete(cluster, inLists, first);
  const lengths = [...new Set(prefixes.map(({ length }) => length))];
  const wanted = new Set(prefixes);
  for (const { fields } of hits) {
    const list = listOf(fields);
    for (const txId of list?.txIds ?? []) {
      if (list !== null && isTxId(txId) && lengths.some((length) => wanted.has(txId.slice(0, length)))) {
        rows.ids.addFull(txId, list.channel);
      }
    }
  }
}

type Add = (txId: string, channel: string) => void;

interface BucketQuery {
  readonly field: 'ftl.tx_id' | 'ftl.tx_id_prefix';
  readonly prefixes: readonly string[];
  readonly limit: number;
  readonly together: SearchTogether;
}

/** Adds the distinct values of a field that begin with one of the prefixes, with their channels. */
async function addBuckets(
  { names }: Cluster,
  { field, prefixes, limit, together }: BucketQuery,
  add: Add,
): Promise<void> {
  const isSelective = prefixes.every(({ length }) => length >= SELECTIVE);
  const body = {
    size: 0,
    track_total_hits: false,
    query: { bool: { filter: [startsWith(field, prefixes), { terms: { 'ftl.point': TX_POINTS } }] } },
    aggs: {
      rows: {
        ...idTerms(field, limit, {
          order: { _key: 'asc' },
          ...(!isSelective && { execution_hint: 'global_ordinals' }),
        }),
        aggs: { channels: { terms: { field: 'ftl.channel', size: MAX_CHANNELS, missing: '' } } },
      },
    },
  };
  const [found] = await together([{ index: names.records, body }]);
  const answer = found?.aggregations['rows'] as Buckets<{ readonly channels: Buckets<object> }>;
  for (const { key, channels } of answer.buckets) {
    channels.buckets.forEach((channel) => add(key, channel.key));
  }
}

interface Buckets<More> {
  readonly buckets: readonly ({ readonly key: string } & More)[];
}

function startsWith(field: string, prefixes: readonly string[]): object {
  return { bool: { should: prefixes.map((prefix) => ({ prefix: { [field]: prefix } })) } };
}
