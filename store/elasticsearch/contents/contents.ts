import { inTurns } from '#base/inTurns.ts';
import type { Contents } from '#trace/record/contents.ts';
import { contentsOf } from '#trace/contents/contentsRecord.ts';
import { hasEarlierContents, maskEarlierContents } from '#trace/contents/masks/earlierContents.ts';
import { approximateTime } from '#base/timestamps.ts';
import { type StoredRecord, traceIdOf, type TraceRecord } from '#trace/record/record.ts';
import { normalId } from '../../core/normalId.ts';
import { retentionTime } from '../../core/retention.ts';
import type { ContentsRows } from '../../core/rows.ts';
import { type Cluster, type Hit, PAGE } from '../database/cluster.ts';
import { searchedTerms, termSteps } from './contentsSearch.ts';
import { stateId } from '../database/indices.ts';
import type { Parts } from '../parts.ts';
import { readEarlierMasks } from '../state/checkpoints.ts';

// Writes, reads and deletes the contents of transactions (records of the point `block.contents`), which have an index of their own.

/** Length of a request in characters, unless one document is longer. */
const LONGEST_REQUEST = 2 << 20;
const STORED = ['id', 'record'] as const;

export interface StoredContents extends StoredRecord {
  readonly contents: Contents;
}

/** The ID is a hash of the transaction and its position, so contents that are imported again replace the old ones. Times are in microseconds. */
interface ContentsDocument extends ReturnType<typeof searchedTerms> {
  readonly traceId: string;
  readonly channel: string;
  readonly msp: string;
  readonly time: number;
  /** The record's ID. */
  readonly id: string;
  /** The record's JSON. */
  readonly record: string;
}

/** Returns the number of transactions that had no contents at their position. */
export async function writeContents(cluster: Cluster, all: readonly StoredContents[]): Promise<number> {
  let [added, lines] = [0, ''];
  for (const [n, one] of all.entries()) {
    lines += linesOf(one, await inTurns(termSteps(one.contents)));
    if (lines.length >= LONGEST_REQUEST || n === all.length - 1) {
      const items = await cluster.write(lines, [cluster.names.contents]);
      added += items.filter(({ status }) => status === 201).length;
      lines = '';
    }
  }
  return added;
}

export function documentOf(
  { id, record, contents }: StoredContents,
  terms = searchedTerms(contents),
): ContentsDocument {
  const channel = normalId(contents.channel);
  return {
    traceId: traceIdOf(channel, normalId(contents.txId)),
    channel,
    msp: normalId(contents.msp ?? ''),
    time: approximateTime(contents.time),
    id,
    record: JSON.stringify(record),
    ...terms,
  };
}

function linesOf(stored: StoredContents, terms: ReturnType<typeof searchedTerms>): string {
  const document = documentOf(stored, terms);
  const place = stateId('contents', document.traceId, `${stored.contents.block}:${stored.contents.txIndex}`);
  return `${JSON.stringify({ index: { _id: place } })}\n${JSON.stringify(document)}\n`;
}

export function contentsRecordOf({ source }: Hit): StoredRecord {
  const { id, record } = source as ContentsDocument;
  return { id, record: JSON.parse(record) as TraceRecord };
}

/** Returns records as they may leave the store. */
export async function shownRecords(parts: Parts, stored: readonly StoredRecord[]): Promise<StoredRecord[]> {
  const masks = stored.some(({ record }) => hasEarlierContents(record)) ? await readEarlierMasks(parts) : [];
  return stored.map(({ id, record }) => ({ id, record: maskEarlierContents(record, masks) }));
}

export function contentsRows(parts: Parts): Omit<ContentsRows, 'contentsChanges' | 'mayMissProtobuf'> {
  const { cluster } = parts;
  const { contents: index } = cluster.names;
  return {
    async contents(keys) {
      await cluster.makeVisible(index);
      const traceId = keys.map(({ channel, txId }) => traceIdOf(channel, txId));
      const hits = await cluster.all(index, { query: { terms: { traceId } }, _source: STORED });
      return (await shownRecords(parts, hits.map(contentsRecordOf))).flatMap(({ record }) => contentsOf(record) ?? []);
    },
    async hasContents({ organizations: msp, channels: channel }) {
      await cluster.makeVisible(index);
      const filter = [
        ...(msp === null ? [] : [{ terms: { msp } }]),
        ...(channel === null ? [] : [{ terms: { channel } }]),
      ];
      return (await cluster.search(index, { size: 0, track_total_hits: 1, query: { bool: { filter } } })).total > 0;
    },
  };
}

/** Returns the number of deleted records. The minimal distribution of Elasticsearch cannot delete by a query. */
export async function dropContents(cluster: Cluster, time: string): Promise<number> {
  const { contents: index } = cluster.names;
  const query = { range: { time: { lt: retentionTime(time) } } };
  for (let dropped = 0; ; ) {
    await cluster.refresh(index);
    // The oldest contents go first, because sums detect a deletion by the oldest remaining time, even after a crash.
    const body = { size: PAGE, track_total_hits: false, _source: false, query, sort: ['time'] };
    const { hits } = await cluster.search(index, body);
    if (hits.length === 0) {
      return dropped;
    }
    const items = await cluster.write(hits.map(({ id }) => `{"delete":{"_id":"${id}"}}\n`).join(''), [index]);
    dropped += items.filter(({ status }) => status < 300).length;
  }
}
