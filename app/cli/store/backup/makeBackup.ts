import { chmodSync, copyFileSync, rmSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { accountsFileOf } from '#app/serving/accessOptions.ts';
import { isSharedStore, sqliteFileOf } from '#app/store/configuredStore.ts';
import { syncFile, syncFolder } from '#base/durableFile.ts';
import { textOfError } from '#base/errorText.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { StoreError } from '#store/errors.ts';
import { copyDatabase, type CopyProgress, copyStoreFile, requireFreePath } from '#store/sqlite/database/copyFile.ts';
import { asStoreError, Database } from '#store/sqlite/database/database.ts';
import type { OpenAccounts } from '../../access/openAccounts.ts';
import { addPart, beginBackup, endBackup, modeOf, type Part, type PartName } from './backupFile.ts';
import { DataFolder, hasContent } from './dataFolder.ts';
import { readSignInMark } from './signInOfFile.ts';

export interface MadeBackup {
  /** Where each part came from. */
  readonly files: readonly string[];
  /** Sentences that say what the backup cannot have. */
  readonly notes: readonly string[];
  /** Sentences about the files that could not be read. */
  readonly failures: readonly string[];
}

const isOwnStore = ({ network, kind, until }: PartName) => kind === 'store' && network === null && until === undefined;

/**
 * Saves a data folder in one private file, which gets its name only when it is complete. Each database is a snapshot. The accounts are
 * saved last, so that they have every account that the stores mention.
 * @throws ConfigError, StoreError
 */
export async function makeBackup(open: OpenAccounts, to: string, onProgress: CopyProgress): Promise<MadeBackup> {
  const { options } = open.loaded;
  const folder = new DataFolder(open.loaded);
  const names = await folder.parts();
  const file = sqliteFileOf(options);
  if (file !== null && !names.some(({ kind }) => kind === 'store')) {
    throw new StoreError('cannot_open', `There is no store at ${file}. Name it with --store.`);
  }
  const hasAccounts = open.isShared ? open.store.id() !== null : hasContent(accountsFileOf(options));
  names.push(...(hasAccounts ? [{ network: null, kind: 'accounts' } as const] : []));
  const notes = elasticsearchNotes(folder);
  if (names.length === 0) {
    throw new StoreError('cannot_open', `There are no accounts and no files to back up. ${notes.join(' ')}`);
  }
  requireFreePath(to);
  const time = new Date().toISOString();
  using work = privateFolder(`${to}.unfinished`);
  const [backup, snapshot] = [join(work.path, 'backup'), join(work.path, 'part')];
  const [parts, files, failures]: [Part[], string[], string[]] = [[], [], []];
  if (isOwnStore(names[0]!)) {
    await copyStoreFile(file!, backup, onProgress);
    parts.push({ ...names.shift()!, mode: modeOf(file!), sha256: null });
    files.push(file!);
  }
  try {
    using db = new Database(backup);
    if (!hasAccounts && parts.length > 0 && readSignInMark(db) !== '') {
      notes.push(
        `The store is served with sign-in, but ${accountsFileOf(options)} does not exist, so the backup has no accounts. Name their file with --accounts.`,
      );
    }
    beginBackup(db);
    for (const name of names) {
      const path = name.kind === 'accounts' ? open.store.location : folder.pathOf(name);
      try {
        await takeSnapshot(name, path, snapshot, open, onProgress);
      } catch (error) {
        // One unreadable file must not cost the backup of all others.
        failures.push(`The backup lacks ${path}: ${textOfError(error)}`);
        continue;
      }
      const mode = name.kind === 'store' || name.kind === 'dead-letters' ? modeOf(path) : 0o600;
      parts.push({ ...name, mode, sha256: await addPart(db, parts.length, snapshot) });
      files.push(path);
    }
    if (parts.length === 0) {
      throw new StoreError('cannot_open', failures.join(' '));
    }
    endBackup(db, { time, parts, gaps: [...notes, ...failures] });
  } catch (error) {
    throw asStoreError(error, to);
  }
  chmodSync(backup, 0o600);
  await syncFile(backup);
  await rename(backup, to);
  await syncFolder(dirname(to));
  return { files, notes, failures };
}

async function takeSnapshot({ kind }: PartName, from: string, to: string, open: OpenAccounts, progress: CopyProgress) {
  rmSync(to, { force: true });
  if (kind === 'accounts') {
    await open.store.backUp(to);
  } else if (kind === 'store') {
    await copyStoreFile(from, to, progress);
  } else if (kind === 'lines') {
    await copyDatabase(from, to, progress);
  } else {
    copyFileSync(from, to);
  }
}

const elasticsearchNotes = ({ networks }: DataFolder): string[] =>
  [...networks.values()].some(isSharedStore)
    ? [
        "The backup lacks what is in Elasticsearch: records, contents, incidents, and users' decisions and rules. Take a snapshot of the cluster for them.",
      ]
    : [];

/** Creates an empty folder that only this user can read. It replaces what an interrupted command has left there. */
export function privateFolder(path: string): Disposable & { readonly path: string } {
  const remove = () => rmSync(path, { recursive: true, force: true });
  remove();
  makeFolder(dirname(path));
  makeFolder(path, 0o700);
  return { path, [Symbol.dispose]: remove };
}
