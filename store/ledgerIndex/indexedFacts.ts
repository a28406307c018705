import { randomUUID } from 'node:crypto';
import { memoised } from '#base/memoised.ts';
import { giveWay } from '#base/priority.ts';
import {
  type FactPage,
  type FactTransaction,
  type FactType,
  type FactWrite,
  type LedgerFacts,
  REPLACED,
} from '#ledger/tables/ledgerFacts.ts';
import type { Omission, OmissionKind } from '#ledger/tables/omission.ts';
import type { BlockTimes } from '#ledger/time/blockTimes.ts';
import { isCutKey } from '#trace/keys/keyParts.ts';
import type { Database } from '../sqlite/database/database.ts';
import { type Completeness, isComplete } from './completeness.ts';
import { earlierValue } from './earlierValue.ts';
import { blockOf, startOf } from './indexDatabase.ts';
import { readProgress } from './progress.ts';
import { countPrivate } from './shapes.ts';

/**
 * A page spans at most this many transactions of the channel, and about this many bytes of their calls and writes. A larger one would hold
 * up lookups, and outlive the young generation of the heap.
 */
const PAGE_TRANSACTIONS = 1000;
const PAGE_BYTES = 192 << 10;

const SIZES = `SELECT place, size FROM tx WHERE place > ? AND place < ? ORDER BY place LIMIT ${PAGE_TRANSACTIONS}`;
const CALLED = `iif(chaincode = ?1, '', chaincode || '.') || (call ->> 'function')`;
const TRANSACTIONS = `SELECT place, id, time, creator, ${CALLED}, NULL, iif(?4, call, NULL) FROM tx
  WHERE place > ?2 AND place <= ?3 AND iif(?4, chaincode = ?1 AND call NOT NULL, size > 0)`;
const INVALID = `SELECT place, id, time, creator, invalid.call ->> 'function', NULL, invalid.call, code FROM invalid CROSS JOIN tx USING (place)
  WHERE invalid.chaincode = ? AND invalid.place > ? AND invalid.place <= ? AND invalid.call NOT NULL ORDER BY invalid.place`;
const INVALID_OMISSIONS =
  'SELECT lacks, count(*) FROM invalid WHERE chaincode = ? AND place < ? AND lacks NOT NULL GROUP BY lacks';
/** These holes are about the contents of valid transactions. */
const OF_VALID: ReadonlySet<OmissionKind> = new Set(['contents', 'cut', 'too_many_keys']);
const WRITES = `SELECT own.place, key, value, read, name.id
  FROM version AS own INDEXED BY version_place CROSS JOIN name ON name.id = own.name
  WHERE name.chaincode = ? AND own.place > ? AND own.place <= ? ORDER BY own.place, own.rowid`;
const EARLIER = 'SELECT place, value FROM version WHERE name = ? AND place < ? ORDER BY place DESC LIMIT 1';

type WriteRow = [place: number, key: string, value: string | null, read: number | null, name: number];

interface Ledger {
  readonly extent: Completeness & { readonly lastBlock: number };
  read<T>(work: () => T): T;
  blockTimes(): BlockTimes;
}

/** An index that is built again gets a new connection, and counts its deletions from zero again. */
const idOf = memoised((_db: Database) => randomUUID());

/** Copies facts out of the ledger index. */
export function indexedFacts(db: Database, ledger: Ledger): LedgerFacts {
  const { extent } = ledger;
  const end = startOf(extent.lastBlock + 1);

  function replacedBy(chaincode: string, [place, key, , read, name]: WriteRow): number {
    const [knownPlace = 0, value = null] = db.get(EARLIER, name, place) ?? [];
    const earlier = earlierValue({ db, chaincode }, extent, { place, read }, { place: knownPlace as number, value });
    return earlier === 'absent'
      ? REPLACED.nothing
      : earlier === 'unknown' || isCutKey(key)
        ? REPLACED.unknown
        : REPLACED.previous;
  }

  function lastPlaceOfPage(after: number): number {
    let [last, bytes] = [end, 0];
    for (const [place, size] of db.prepare(SIZES).iterate(after, end) as unknown as Iterable<[number, number]>) {
      last = place;
      if ((bytes += size) >= PAGE_BYTES) {
        break;
      }
    }
    return last;
  }

  function pageAfter(chaincode: string, type: FactType, after: number): FactPage {
    const last = lastPlaceOfPage(after);
    // In a complete history, each write replaced the version before it, which saves a lookup for each.
    const isWhole = isComplete({ db, chaincode }, extent, 0, last + 1);
    const rows = type === 'writes' ? (db.all(WRITES, chaincode, after, last) as WriteRow[]) : [];
    const writes = rows.map(
      (row): FactWrite => [
        row[0],
        row[1],
        row[2],
        isWhole && !isCutKey(row[1]) ? REPLACED.previous : replacedBy(chaincode, row),
        row[4],
      ],
    );
    const writing = new Set(writes.map(([place]) => place));
    const all = (
      type === 'invalidCalls'
        ? db.all(INVALID, chaincode, after, last)
        : db.all(TRANSACTIONS, chaincode, after, last, Number(type === 'calls'))
    ) as FactTransaction[];
    const transactions = all.filter(([place]) => type !== 'writes' || writing.has(place));
    const times = ledger.blockTimes();
    transactions.forEach((one) => (one[5] = times.timeOf(blockOf(one[0]))));
    return { transactions, writes, end: last };
  }

  return {
    stamp: () => JSON.stringify([idOf(db), readProgress(db).deletions, extent.gaps]),
    async *pages(chaincode, type, after) {
      for (let place = after; place < end; await giveWay()) {
        const from = place;
        const page = ledger.read(() => pageAfter(chaincode, type, from));
        place = page.end;
        yield page;
      }
    },
    omissions(chaincode, type, block, ofChaincode): readonly Omission[] {
      const before = startOf(Math.min(block, extent.lastBlock) + 1);
      if (type === 'invalidCalls') {
        const own = db.all(INVALID_OMISSIONS, chaincode, before) as [OmissionKind, number][];
        return [
          ...ofChaincode.filter(({ kind }) => !OF_VALID.has(kind)),
          ...own.map(([kind, count]) => ({ kind, count })),
        ];
      }
      const count = type === 'writes' ? countPrivate(db, chaincode, before) : 0;
      return count === 0 ? ofChaincode : [...ofChaincode, { kind: 'private', count }];
    },
  };
}
