import { LRUCache } from 'lru-cache';
import { BoundedMap } from '#base/boundedMap.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { LinkReader, RecordVersion, TransactionFacts } from '#ledger/lineage/linkReader.ts';
import { RANK, wholeName } from '#ledger/lineage/recordNames.ts';
import { isUnnamed } from '#ledger/lineage/unnamedLinks.ts';
import { blockOf, startOf } from '../indexDatabase.ts';
import { type Extent, IndexedLedger, storedValue } from '../indexedLedger.ts';
import { type Linked, linkedUntil, readStatistics } from './linkProgress.ts';
import { readLinks } from './readLinks.ts';
import { keyIdOf, lifeAt, numberedLife, placesOf } from './readLives.ts';
import { readUnnamedLinks } from './readUnnamedLinks.ts';

/** Many links can share one version of a large value, which is then read and parsed only once. */
const CACHED_VALUE_BYTES = 4 << 20;

/** Returns the reader of a chaincode's lineage links in the ledger index. It covers the blocks of the extent whose links are derived. */
export function indexedLinks(linked: Linked, whole: Extent): LinkReader {
  const { db, id, chaincode } = linked;
  const [until, statistics] = db.read(() => [linkedUntil(linked), readStatistics(linked)] as const);
  const lastBlock = Math.max(0, Math.min(whole.lastBlock, blockOf(until) - 1));
  const ledger = new IndexedLedger(db, {
    ...whole,
    lastBlock,
    isIndexing: whole.isIndexing || lastBlock < whole.lastBlock,
  });
  const end = startOf(lastBlock + 1);
  const source = { db, linked: id, statistics, end };
  const transactions = new BoundedMap<number, TransactionFacts>(1000);
  /** By row ID. */
  const versions = new LRUCache<number, RecordVersion>({
    maxSize: CACHED_VALUE_BYTES,
    sizeCalculation: ({ value }) => 500 + (value?.text.length ?? 0),
  });
  // If the index is complete up to a block, it is also complete up to all earlier blocks. So a binary search finds the boundary.
  let [lastComplete, firstIncomplete] = [-1, lastBlock + 1];
  return {
    lastBlock,
    statistics,
    omissions: ledger.read(() => ledger.omissions(chaincode, Infinity)),
    record(key, life) {
      const sql = `SELECT name, variant, alias.place FROM alias WHERE linked = ? AND text = ? AND rank = ? AND +place < ?
        AND name = (SELECT id FROM name WHERE chaincode = ? AND key = ?)`;
      const row = db.get(sql, id, wholeName(key).text, RANK.key, Math.min(end, until), chaincode, key);
      const [name, variant, since] = (row ?? []) as number[];
      if (name === undefined) {
        return null;
      }
      const first = { id: name, key, variant: variant!, since: since! };
      return life === undefined ? lifeAt(source, first, end) : numberedLife(source, first, life);
    },
    links: (record, side, field, query) =>
      (isUnnamed(statistics.fields[field]!.path) ? readUnnamedLinks : readLinks)(source, record, side, field, query),
    namedBy(record, field, limit) {
      const sql = `SELECT named, written, traits, place FROM link
        WHERE name = ?1 AND field = ?2 AND place >= ?3 AND place < ?5 AND written BETWEEN ?3 AND ?4 ORDER BY place LIMIT ?6`;
      const rows = db.all(sql, keyIdOf(record), field, ...placesOf(record, end), end, limit);
      const variant = statistics.fields[field]!.named;
      return (rows as [number, number, number, number][]).map(([named, written, traits, place]) => [
        lifeAt(source, { id: named, variant, since: 0 }, place),
        written,
        traits,
      ]);
    },
    version(record, last = end) {
      const next = record.life?.until ?? Infinity;
      const sql =
        'SELECT rowid, place FROM version WHERE name = ? AND place BETWEEN ? AND ? ORDER BY place DESC LIMIT 1';
      const places = [placesOf(record, end)[0], Math.min(last, next - 1)];
      const [row, place] = (db.get(sql, keyIdOf(record), ...places) ?? []) as number[];
      if (row === undefined) {
        return null;
      }
      const version = getOrMake<number, RecordVersion>(versions, row, () => ({
        value: storedValue(db.get('SELECT value FROM version WHERE rowid = ?', row)![0]),
        place: place!,
      }));
      return last >= next && version.value !== null ? { value: null, place: next } : version;
    },
    isCompleteUntil(place) {
      const block = blockOf(place);
      while (block > lastComplete && block < firstIncomplete) {
        const middle = Math.ceil((lastComplete + firstIncomplete) / 2);
        if (ledger.omissions(chaincode, middle).every(({ kind }) => kind === 'indexing')) {
          lastComplete = middle;
        } else {
          firstIncomplete = middle;
        }
      }
      return block <= lastComplete;
    },
    transaction: (place) =>
      getOrMake(transactions, place, () => {
        const row = db.get('SELECT id, time, creator FROM tx WHERE place = ?', place);
        const [txId, time, signer] = row as [string, string, string | null];
        return { txId, block: blockOf(place), time, signer };
      }),
  };
}
