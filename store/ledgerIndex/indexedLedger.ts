import { giveWay } from '#base/priority.ts';
import { approximateTime, formatTime } from '#base/timestamps.ts';
import type { TermReader } from '#ledger/cases/termReader.ts';
import type { KeyWrites } from '#ledger/changes/keyWrites.ts';
import type { KeyVersions } from '#ledger/tables/keyVersions.ts';
import type { LedgerFacts } from '#ledger/tables/ledgerFacts.ts';
import type { LedgerReader, StateEntry } from '#ledger/tables/ledgerReader.ts';
import type { Omission, OmissionKind } from '#ledger/tables/omission.ts';
import type { BlockTimes } from '#ledger/time/blockTimes.ts';
import type { Period, TimeRange } from '#ledger/time/period.ts';
import type { BlockGaps } from '#trace/keys/keyReader.ts';
import type { AnyReader } from '#trace/reader.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { indexError } from '../errors.ts';
import type { Database } from '../sqlite/database/database.ts';
import { blockTimesIn } from './blockDates.ts';
import { indexedTerms } from './cases/indexedTerms.ts';
import { blockOf, startOf } from './indexDatabase.ts';
import { indexedFacts } from './indexedFacts.ts';
import { indexedKeyWrites } from './indexedKeyWrites.ts';
import { indexedVersions } from './indexedVersions.ts';
import { readProgress } from './progress.ts';
import { chaincodesBefore } from './shapes.ts';

/** A page of the state has at most this many keys, and about this many bytes of values. */
const KEYS_AT_ONCE = 1000;
const BYTES_AT_ONCE = 512 << 10;

/** The blocks of a channel that an answer is based on, and what they lack. It is fixed when a query opens the ledger index. */
export interface Extent extends BlockGaps {
  readonly channel: string;
  /** The number of later blocks that exist, but were not collected. */
  readonly tail: number;
  readonly isIndexing: boolean;
  /** Whether the user sees only the transactions of certain organisations. */
  readonly isHidden: boolean;
  /** The index's edition (`progress.ts`) to which the gaps belong. */
  readonly edition: number;
}

export const hidesOthers = ({ visibility }: AnyReader): boolean => (visibility?.organizations ?? null) !== null;

export const storedValue = (json: unknown): ContentValue | null =>
  json === null ? null : (JSON.parse(json as string) as ContentValue);

type StateRow = [key: string, value: string | null, txId: string, place: number, time: string, creator: string | null];

function toEntry([key, json, txId, place, time, creator]: StateRow): StateEntry | [] {
  const value = storedValue(json);
  return value === null ? [] : { key, value, txId, block: blockOf(place), time, creator };
}

/** Reads from the ledger index: the state of a chaincode at any block, the blocks of a period, and what these answers may lack. */
export class IndexedLedger implements LedgerReader {
  readonly #db: Database;
  readonly extent: Extent;
  readonly lastBlock: number;
  readonly versions: KeyVersions;
  readonly writes: KeyWrites;
  readonly facts: LedgerFacts;
  readonly terms: TermReader;

  constructor(db: Database, extent: Extent) {
    this.#db = db;
    this.extent = extent;
    this.lastBlock = extent.lastBlock;
    this.versions = indexedVersions(db, extent);
    const check = (block: number) => this.read(() => this.#requireBlock(block));
    this.writes = indexedKeyWrites({ db, completeness: extent, check });
    this.facts = indexedFacts(db, this);
    this.terms = indexedTerms(db, this);
  }

  /** Reads from one snapshot. @throws StoreError `index_changed` if data has expired since the ledger was opened */
  read<T>(work: () => T): T {
    return this.#db.read(() => {
      if (this.lastBlock > 0 && readProgress(this.#db).edition !== this.extent.edition) {
        throw indexError('index_changed');
      }
      return work();
    });
  }

  chaincodes(): string[] {
    return chaincodesBefore(this.#db, startOf(this.lastBlock + 1));
  }

  period({ from, to }: TimeRange, chaincode: string | null): Period {
    const times = this.blockTimes();
    const [start, end] = [from, to].map((time) => (time === undefined ? null : times.edge(approximateTime(time))));
    const following = end?.after ?? Infinity;
    const isOpen = following > this.lastBlock;
    // Blocks without a time may lie between the dated ones, and the missing ones among them may belong to either side.
    const lastBlock = end?.after == null ? this.lastBlock : Math.min(this.lastBlock, end.before ?? 0);
    const next = start ? (start.before ?? 0) + 1 : 0;
    const isAfterLedger = start?.before != null && start.after === null && this.#missing(next, lastBlock).length === 0;
    const firstBlock = isAfterLedger ? lastBlock + 1 : Math.min(lastBlock + 1, next);
    const edges = [start, end].filter((edge) => !!edge);
    const undated = this.#countChanging(new Set(edges.flatMap((edge) => edge.undated)), chaincode);
    const lastTime = isOpen ? times.timeOf(this.lastBlock) : null;
    return {
      firstBlock,
      lastBlock,
      dating: {
        by: edges.every(({ isWitnessed }) => isWitnessed) ? 'nodes' : 'clients',
        ...(lastTime !== null && { lastBlockAt: formatTime(lastTime) }),
      },
      omissions: [
        ...this.#missing(lastBlock + 1, following - 1),
        ...(undated > 0 ? [{ kind: 'undated', count: undated } as const] : []),
      ],
    };
  }

  timeOf(block: number): number | null {
    return this.blockTimes().timeOf(block);
  }

  blockTimes(): BlockTimes {
    return blockTimesIn(this.#db);
  }

  /** Counts the transactions of these blocks that may have changed a chaincode, or any chaincode. */
  #countChanging(blocks: ReadonlySet<number>, chaincode: string | null): number {
    const sql = `SELECT count(*) FROM tx WHERE place BETWEEN ?1 AND ?2 AND coalesce(code, 'VALID') = 'VALID'
      AND (?3 IS NULL OR chaincode = ?3 OR EXISTS (SELECT 1 FROM hole WHERE chaincode = ?3 AND place = tx.place)
        OR EXISTS (SELECT 1 FROM version CROSS JOIN name ON name.id = version.name WHERE version.place = tx.place AND name.chaincode = ?3))`;
    return [...blocks].reduce(
      (all, block) => all + this.#db.number(sql, startOf(block), startOf(block + 1), chaincode),
      0,
    );
  }

  async *state(chaincode: string, block: number): AsyncIterable<readonly StateEntry[]> {
    const last = Math.min(block, this.lastBlock);
    for (let from = '', sign = '>='; ; sign = '>') {
      const { rows, isLast, entries } = this.read(() => {
        const page = this.#keysFrom(chaincode, last, sign, from);
        return { ...page, entries: page.rows.flatMap(toEntry) };
      });
      yield entries;
      if (isLast) {
        return;
      }
      from = rows.at(-1)![0];
      await giveWay();
    }
  }

  entry(chaincode: string, key: string, block: number): StateEntry | null | undefined {
    const last = Math.min(block, this.lastBlock);
    const [row] = this.read(() => this.#keysFrom(chaincode, last, '=', key).rows);
    // A key that was first written after the block has no transaction.
    return row?.[2] == null ? undefined : ([toEntry(row)].flat()[0] ?? null);
  }

  lastEntry(chaincode: string, key: string, block: number): StateEntry | undefined {
    const sql = `SELECT key, value, tx.id, tx.place, time, creator FROM name
      CROSS JOIN version ON version.name = name.id CROSS JOIN tx ON tx.place = version.place
      WHERE name.chaincode = ? AND key = ? AND version.place < ? AND value IS NOT NULL ORDER BY version.place DESC LIMIT 1`;
    const last = Math.min(block, this.lastBlock);
    const rows = this.read(() => {
      this.#requireBlock(last);
      return this.#db.all(sql, chaincode, key, startOf(last + 1)) as StateRow[];
    });
    return rows.flatMap(toEntry)[0];
  }

  incompleteChaincodes(): string[] {
    const next = (after: string) => this.#db.get('SELECT min(chaincode) FROM hole WHERE chaincode > ?', after)?.[0];
    const names: string[] = [];
    for (let name = next(''); typeof name === 'string'; name = next(name)) {
      names.push(name);
    }
    return names;
  }

  #keysFrom(chaincode: string, block: number, sign: string, key: string): { rows: StateRow[]; isLast: boolean } {
    const sql = `SELECT key, value, tx.id, tx.place, time, creator FROM name
      LEFT JOIN version ON version.rowid = (SELECT rowid FROM version WHERE name = name.id AND place < ? ORDER BY place DESC LIMIT 1)
      LEFT JOIN tx ON tx.place = version.place WHERE name.chaincode = ? AND key ${sign} ? ORDER BY key`;
    this.#requireBlock(block);
    const rows: StateRow[] = [];
    let bytes = 0;
    for (const row of this.#db
      .prepare(sql)
      .iterate(startOf(block + 1), chaincode, key) as unknown as Iterable<StateRow>) {
      bytes += row[1]?.length ?? 0;
      if (rows.push(row) >= KEYS_AT_ONCE || bytes >= BYTES_AT_ONCE) {
        return { rows, isLast: false };
      }
    }
    return { rows, isLast: true };
  }

  #requireBlock(block: number): void {
    if (block > 0 && readProgress(this.#db).held < block) {
      throw indexError('index_changed');
    }
  }

  omissions(chaincode: string, block: number, first = 0): Omission[] {
    const { isIndexing, isHidden } = this.extent;
    const end = startOf(Math.min(block, this.lastBlock) + 1);
    const sql = 'SELECT kind, count(*) FROM hole WHERE chaincode = ? AND place BETWEEN ? AND ? GROUP BY kind';
    const holes = this.#db.all(sql, chaincode, startOf(first), end) as [OmissionKind, number][];
    return [
      ...(isIndexing ? [{ kind: 'indexing' } as const] : []),
      ...(isHidden ? [{ kind: 'hidden' } as const] : []),
      ...this.#missing(first, block),
      ...holes.map(([kind, count]) => ({ kind, count })),
    ];
  }

  /** Counts the blocks of a range that were deleted or not collected. */
  #missing(first: number, last: number): Omission[] {
    const counts = { retention: 0, blocks: last > this.lastBlock ? this.extent.tail : 0 };
    for (const { kind, firstBlock, lastBlock } of this.extent.gaps) {
      counts[kind] += Math.max(0, Math.min(last, lastBlock, this.lastBlock) - Math.max(first, firstBlock) + 1);
    }
    return (['retention', 'blocks'] as const)
      .map((kind) => ({ kind, count: counts[kind] }))
      .filter(({ count }) => count > 0);
  }
}
