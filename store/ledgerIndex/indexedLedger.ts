import { giveWay } from '#base/priority.ts';
import type { LedgerReader, StateEntry } from '#ledger/tables/ledgerReader.ts';
import type { Omission, OmissionKind } from '#ledger/tables/omission.ts';
import type { BlockGaps } from '#trace/keys/keyReader.ts';
import type { ContentValue } from '#trace/record/contents.ts';
import { StoreError } from '../errors.ts';
import type { Database } from '../sqlite/database.ts';
import { blockOf, startOf } from './indexDatabase.ts';
import { readProgress } from './progress.ts';

const KEYS_AT_ONCE = 1000;

/** The part of a channel's ledger that one answer rests on. */
export interface Extent extends BlockGaps {
  readonly channel: string;
  /** The number of later blocks that exist, but were not collected. */
  readonly tail: number;
  readonly isIndexing: boolean;
  /** Whether the user sees only the transactions of certain organisations. */
  readonly isHidden: boolean;
}

export const ledgerChanged = (): StoreError =>
  new StoreError('busy', 'Earlier blocks have changed in the store, so FTL is reading them again. Repeat the request.');

export const storedValue = (json: unknown): ContentValue | null =>
  json === null ? null : (JSON.parse(json as string) as ContentValue);

type StateRow = [key: string, value: string | null, txId: string, place: number, time: string, creator: string | null];

/** The keys and values in an index. */
export class IndexedLedger implements LedgerReader {
  readonly #db: Database;
  readonly extent: Extent;
  readonly lastBlock: number;

  constructor(db: Database, extent: Extent) {
    this.#db = db;
    this.extent = extent;
    this.lastBlock = extent.lastBlock;
  }

  chaincodes(): string[] {
    const sql = 'SELECT DISTINCT chaincode FROM shape WHERE place < ? ORDER BY chaincode';
    return this.#db.all(sql, startOf(this.lastBlock + 1)).flat() as string[];
  }

  blockBefore(time: string): number {
    // Without its `Z`, the text sorts before the same time with any number of further digits.
    const bound = new Date(time).toISOString().slice(0, -1);
    const isAfterAll = this.#db.get('SELECT 1 FROM tx WHERE time >= ?', bound) === undefined;
    const sql = 'SELECT place FROM tx WHERE time < ? ORDER BY time DESC, place DESC LIMIT 1';
    return isAfterAll ? this.lastBlock : Math.min(this.lastBlock, blockOf(this.#db.number(sql, bound)));
  }

  async *state(chaincode: string, block: number): AsyncIterable<readonly StateEntry[]> {
    const last = Math.min(block, this.lastBlock);
    for (let from = '', sign = '>='; ; sign = '>') {
      const rows = this.#keysFrom(chaincode, last, sign, from);
      yield rows.flatMap(([key, json, txId, place, time, creator]) => {
        const value = storedValue(json);
        return value === null ? [] : { key, value, txId, block: blockOf(place), time, creator };
      });
      if (rows.length < KEYS_AT_ONCE) {
        return;
      }
      from = rows.at(-1)![0];
      await giveWay();
    }
  }

  #keysFrom(chaincode: string, block: number, sign: string, key: string): StateRow[] {
    const sql = `SELECT key, value, tx.id, tx.place, time, creator FROM name
      LEFT JOIN version ON version.rowid = (SELECT rowid FROM version WHERE name = name.id AND place < ? ORDER BY place DESC LIMIT 1)
      LEFT JOIN tx ON tx.place = version.place WHERE name.chaincode = ? AND key ${sign} ? ORDER BY key LIMIT ?`;
    return this.#db.read(() => {
      if (readProgress(this.#db).held < block) {
        throw ledgerChanged();
      }
      return this.#db.all(sql, startOf(block + 1), chaincode, key, KEYS_AT_ONCE) as StateRow[];
    });
  }

  omissions(chaincode: string, block: number, first = 0): Omission[] {
    const { gaps, tail, isIndexing, isHidden } = this.extent;
    const counts = { retention: 0, blocks: block >= this.lastBlock ? tail : 0 };
    for (const { kind, firstBlock, lastBlock } of gaps) {
      counts[kind] += Math.max(0, Math.min(block, lastBlock) - Math.max(first, firstBlock) + 1);
    }
    const missing = (['retention', 'blocks'] as const).map((kind) => ({ kind, count: counts[kind] }));
    const sql = 'SELECT kind, count(*) FROM hole WHERE chaincode = ? AND place BETWEEN ? AND ? GROUP BY kind';
    const holes = this.#db.all(sql, chaincode, startOf(first), startOf(block + 1)) as [OmissionKind, number][];
    return [
      ...(isIndexing ? [{ kind: 'indexing' } as const] : []),
      ...(isHidden ? [{ kind: 'hidden' } as const] : []),
      ...missing.filter(({ count }) => count > 0),
      ...holes.map(([kind, count]) => ({ kind, count })),
    ];
  }
}
