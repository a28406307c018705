import type { Database } from '#store/sqlite/database/database.ts';

/** What the verifier remembers of a block, to compare its neighbours and its other copies with it. */
export interface BlockRow {
  readonly number: number;
  readonly hash: Uint8Array;
  readonly previous: Uint8Array;
  /** The configuration after this block; null while it is unknown. */
  configuration: number | null;
  /** The copy that delivered it first, by its position among the channel's copies. */
  readonly copy: number;
  /** Milliseconds. */
  readonly time: number;
  /** A digest of the last signatures that were verified; null if none were. */
  signed: Uint8Array | null;
  /** The first validation codes that any copy had, that copy, and its commit hash. */
  codes: Uint8Array | null;
  coder: number | null;
  commitHash: Uint8Array | null;
  /** What validation expects of each transaction; null if the block was not validated. */
  expected: Uint8Array | null;
}

const FIELDS = [
  'number',
  'hash',
  'previous',
  'configuration',
  'copy',
  'time',
  'signed',
  'codes',
  'coder',
  'commitHash',
  'expected',
] as const;
const COLUMNS = FIELDS.join().replace('commitHash', 'commit_hash');

export const isSame = (one: Uint8Array, other: Uint8Array): boolean => Buffer.compare(one, other) === 0;

export class BlockRows {
  readonly #db: Database;
  readonly #channel: number;

  constructor(db: Database, channel: number) {
    this.#db = db;
    this.#channel = channel;
  }

  /** Several blocks can have the same number. */
  between(first: number, last: number): BlockRow[] {
    const sql = `SELECT ${COLUMNS} FROM block WHERE channel = ? AND number BETWEEN ? AND ?`;
    return this.#db
      .all(sql, this.#channel, first, last)
      .map((row) => Object.fromEntries(FIELDS.map((field, at) => [field, row[at]])) as unknown as BlockRow);
  }

  save(row: BlockRow): void {
    const sql = `INSERT OR REPLACE INTO block (channel, ${COLUMNS}) VALUES (?${', ?'.repeat(FIELDS.length)})`;
    this.#db.run(sql, this.#channel, ...FIELDS.map((field) => row[field]));
  }
}
