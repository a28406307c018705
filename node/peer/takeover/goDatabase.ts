import { existsSync } from 'node:fs';
import { copyFile, mkdir, readdir, rm, symlink } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { recordedText } from '#base/errorText.ts';
import { type Database, rangeOf } from '#node/ledger/privateData/privateDatabase.ts';
import { TakeoverError } from './takeoverError.ts';

const TABLE = /^(\d+)\.(?:ldb|sst)$/;
const JOURNAL = /^(\d+)\.log$/;
const MANIFEST = /^(?:CURRENT|MANIFEST-\d+)$/;

const numberIn = (pattern: RegExp, name: string): number => Number(pattern.exec(name)?.[1]);

/**
 * Reads a goleveldb database of a stopped Go peer. Opening a LevelDB rewrites its files, so this opens a view in a scratch folder: copies
 * of manifest and journals, and links to the tables, which LevelDB never changes.
 */
export class GoDatabase implements AsyncDisposable {
  /** Null if Go has no such database. */
  readonly #db: Database | null;
  readonly #scratch: string;

  private constructor(db: Database | null, scratch: string) {
    this.#db = db;
    this.#scratch = scratch;
  }

  /** A database that does not exist is empty. @param scratch must not exist @throws TakeoverError `damaged` */
  static async open(folder: string, scratch: string): Promise<GoDatabase> {
    if (!existsSync(join(folder, 'CURRENT'))) {
      return new GoDatabase(null, scratch);
    }
    await makeView(folder, scratch);
    const db: Database = new ClassicLevel(scratch, {
      keyEncoding: 'view',
      valueEncoding: 'view',
      createIfMissing: false,
    });
    try {
      await db.open();
    } catch (cause) {
      throw new TakeoverError(
        'damaged',
        `failed to read ${folder}: ${recordedText(cause)}. Start and stop the Go peer, or restore the folder from a backup`,
        { cause },
      );
    }
    return new GoDatabase(db, scratch);
  }

  get exists(): boolean {
    return this.#db !== null;
  }

  async get(key: Uint8Array): Promise<Uint8Array | null> {
    return (await this.#db?.get(key)) ?? null;
  }

  /** The entries whose keys begin with `prefix`, with the rest of each key. */
  async *entries(prefix: Uint8Array): AsyncGenerator<readonly [rest: Buffer, value: Uint8Array]> {
    for await (const [key, value] of this.#db?.iterator({ ...rangeOf(prefix), fillCache: false }) ?? []) {
      yield [Buffer.from(key.buffer, key.byteOffset + prefix.length, key.length - prefix.length), value];
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#db?.close();
    await rm(this.#scratch, { recursive: true, force: true });
  }
}

/** All channels share each of Go's databases. Their keys begin with the channel's name and a zero byte. */
export function goKey(channelId: string, ...parts: readonly (string | Uint8Array)[]): Uint8Array {
  return Buffer.concat([`${channelId}\0`, ...parts].map((part) => Buffer.from(part)));
}

async function makeView(folder: string, scratch: string): Promise<void> {
  await mkdir(scratch, { recursive: true, mode: 0o700 });
  const names = await readdir(folder);
  const journals = names.filter((name) => JOURNAL.test(name)).map((name) => numberIn(JOURNAL, name));
  // Copy recent tables instead of linking them: after a kill the manifest may lack some, and LevelDB could reuse their numbers and write
  // through the link.
  const oldestJournal = journals.length === 0 ? 0 : Math.min(...journals);
  for (const name of names) {
    const [from, to] = [resolve(folder, name), join(scratch, name)];
    if (numberIn(TABLE, name) < oldestJournal) {
      await symlink(from, to).catch(() => copyFile(from, to));
    } else if ([TABLE, JOURNAL, MANIFEST].some((pattern) => pattern.test(name))) {
      await copyFile(from, to);
    }
  }
}
