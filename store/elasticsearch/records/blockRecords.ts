import type { StoredRecord } from '#trace/record/record.ts';
import { NO_RECORDS } from '../refresh/batchRecords.ts';
import { all, anyOf } from '../database/clause.ts';
import type { Cluster, Hit } from '../database/cluster.ts';
import type { BlockRows } from '../../core/rows.ts';
import { unwrap } from './recordDocument.ts';
import { BLOCK_POINTS, kindOf } from '../../core/recordKind.ts';
import { allHits, bodyOf, splitIntoPages } from '../database/searchPages.ts';

/** Returns the records about some blocks of a channel by block number, including those about ranges that contain the blocks. */
export async function blockRecords(
  cluster: Cluster,
  channel: string,
  numbers: readonly number[],
  inMemory = NO_RECORDS,
): Promise<Map<number, StoredRecord[]>> {
  const found = new Map<number, StoredRecord[]>(numbers.map((number) => [number, []]));
  if (numbers.length === 0) {
    return found;
  }
  const { records: index } = cluster.names;
  const ofChannel = [
    { term: { 'ftl.channel': channel } },
    { terms: { 'ftl.point': BLOCK_POINTS } },
    ...inMemory.others,
  ];
  const isNew = (number: number) => inMemory.withBlock(channel, number).length > 0;
  const parts = await splitIntoPages(cluster, ofChannel, { field: 'ftl.block.number', values: numbers, isNew });
  const ofRanges = all(
    { range: { 'ftl.block.last': { gte: Math.min(...numbers) } } },
    { range: { 'ftl.block.number': { lte: Math.max(...numbers) } } },
  );
  const requests = parts.map((part, n) => {
    const wanted = anyOf([{ terms: { 'ftl.block.number': part } }, ...(n === 0 ? [ofRanges] : [])]);
    return [{ index, body: bodyOf({ bool: { filter: [...ofChannel, wanted] } }) }];
  });
  const seen = new Set<string>();
  const add = (hit: Pick<Hit, 'id' | 'source'>): void => {
    if (seen.has(hit.id)) {
      return;
    }
    seen.add(hit.id);
    const stored = unwrap(hit);
    const { block } = stored.record.ftl;
    const kind = kindOf(stored.record);
    if (block === undefined) {
      return;
    }
    if (kind === 'block') {
      found.get(block.number)?.push(stored);
    }
    if (kind !== 'range') {
      return;
    }
    for (const number of numbers) {
      if (block.number <= number && number <= (block.last ?? block.number)) {
        found.get(number)?.push(stored);
      }
    }
  };
  numbers.forEach((number) => inMemory.withBlock(channel, number).forEach(add));
  inMemory.aboutRanges(channel).forEach(add);
  for await (const hits of allHits(cluster, requests)) {
    hits.forEach(add);
  }
  return found;
}

/** The last field holds a wrapped record as text. */
const HASH_FIELDS = [
  'ftl.block.hash',
  'ftl.block.previous_hash',
  'ftl.block.data_hash',
  'ftl.commit_hash',
  'ftl_record',
];

/** Returns the blocks in a range whose records contain a hash. It scans `HASH_FIELDS`, because the mapping does not index hashes. */
export async function hashCandidates(
  cluster: Cluster,
  ...[channel, hash, gte, lte]: Parameters<BlockRows['hashCandidates']>
): Promise<number[]> {
  const filter = [
    { term: { 'ftl.channel': channel } },
    { terms: { 'ftl.point': BLOCK_POINTS } },
    { range: { 'ftl.block.number': { gte, lte } } },
  ];
  const body = bodyOf({ bool: { filter } }, { _source: ['ftl.block.number', ...HASH_FIELDS] });
  const numbers: number[] = [];
  for await (const hits of allHits(cluster, [[{ index: cluster.names.records, body }]])) {
    const matching = hits.filter(({ source }) => JSON.stringify(source).includes(hash));
    numbers.push(...matching.flatMap(({ source }) => (source as StoredRecord['record']).ftl.block?.number ?? []));
  }
  return numbers;
}
