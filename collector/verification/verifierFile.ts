import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import { sleep } from '#base/clock.ts';
import { sqliteCodeOf } from '#base/sqliteCode.ts';
import { Database, TEMPORARY } from '#store/sqlite/database/database.ts';

/** The file is a cache. A release with other tables or rules raises this number, and verifies the blocks again. */
const VERSION = 2;
const CACHE_KIB = 32_768;
const POLL_MS = 3;
const BUSY = 5;

const SCHEMA = `
  CREATE TABLE verifier (id TEXT NOT NULL, runs INTEGER NOT NULL);
  CREATE TABLE channel (key INTEGER PRIMARY KEY, name TEXT NOT NULL UNIQUE, progress TEXT NOT NULL);
  CREATE TABLE configuration (key INTEGER PRIMARY KEY, channel INTEGER, number INTEGER, hash BLOB, standing TEXT, block BLOB);
  CREATE TABLE block (channel INTEGER, number INTEGER, hash BLOB, previous BLOB, configuration INTEGER, copy INTEGER, time INTEGER, signed BLOB,
    codes BLOB, coder INTEGER, commit_hash BLOB, expected BLOB, PRIMARY KEY (channel, number, hash)) WITHOUT ROWID;
  CREATE TABLE tx (id BLOB PRIMARY KEY, block INTEGER) WITHOUT ROWID;
  CREATE TABLE namespace (key INTEGER PRIMARY KEY AUTOINCREMENT, run INTEGER, name BLOB, flags INTEGER, UNIQUE (run, name));
  CREATE TABLE entry (namespace INTEGER, key BLOB, block INTEGER, tx INTEGER, flags INTEGER, time INTEGER, metadata BLOB, value BLOB,
    PRIMARY KEY (namespace, key)) WITHOUT ROWID;
  CREATE TABLE fault (key INTEGER PRIMARY KEY AUTOINCREMENT, id TEXT UNIQUE, time INTEGER, record TEXT);
  PRAGMA user_version = ${VERSION}`;

/** `SQLITE_CORRUPT` and `SQLITE_NOTADB`. */
export const isDamage = (error: unknown): boolean =>
  [error, (error as Error | null)?.cause].some((one) => [11, 26].includes(sqliteCodeOf(one)));

export function deleteVerifierFile(path: string): void {
  ['', '-wal', '-shm'].forEach((suffix) => rmSync(path + suffix, { force: true }));
}

/** What a verifier must remember: the hashes of blocks, the IDs of transactions, and the versions and policies of keys. Processes can share it. */
export class VerifierFile extends Database {
  #seenVersion = -1;

  /** @param path null for a file that ends with the process */
  constructor(path: string | null) {
    super(path ?? TEMPORARY, { cacheKiB: CACHE_KIB, busyTimeoutMs: 0 });
  }

  /** Changes when the file is emptied. */
  get id(): string {
    return this.get('SELECT id FROM verifier')![0] as string;
  }

  /** Empties the file unless it has one of these IDs. Otherwise it belongs to a store that has been replaced. */
  async adopt(ids: readonly string[]): Promise<void> {
    await this.#untilFree(() =>
      this.exec(
        `PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA secure_delete = ON; PRAGMA wal_autocheckpoint = 10000`,
      ),
    );
    await this.change(async () => {
      if (this.number('PRAGMA user_version') === VERSION && ids.includes(this.id)) {
        return;
      }
      for (const [table] of this.all(
        "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'",
      )) {
        this.exec(`DROP TABLE "${table as string}"`);
      }
      this.exec(SCHEMA);
      this.run('INSERT INTO verifier VALUES (?, 0)', randomBytes(8).toString('hex'));
    });
  }

  /**
   * Runs a transaction, which may wait for signatures and blocks.
   * @param work learns whether anything that it has kept from earlier transactions may be outdated
   */
  async change<T>(work: (isOutdated: boolean) => Promise<T>): Promise<T> {
    await this.#untilFree(() => this.exec('BEGIN IMMEDIATE'));
    const [seen, version] = [this.#seenVersion, this.dataVersion()];
    this.#seenVersion = -1;
    try {
      const result = await work(seen !== version);
      this.exec('COMMIT');
      this.#seenVersion = version;
      return result;
    } catch (error) {
      // SQLite may have rolled back already.
      await Promise.try(() => this.exec('ROLLBACK')).catch(() => {});
      throw error;
    }
  }

  async #untilFree(attempt: () => void): Promise<void> {
    for (;;) {
      try {
        return attempt();
      } catch (error) {
        if (sqliteCodeOf(error) !== BUSY) {
          throw error;
        }
        await sleep(POLL_MS);
      }
    }
  }
}
