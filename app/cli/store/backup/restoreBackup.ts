import { chmodSync, existsSync, lstatSync, readFileSync, realpathSync, renameSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { storeFolder } from '#app/store/configuredStore.ts';
import { reserveFolder } from '#app/store/folderLock.ts';
import { syncFile, syncFolder } from '#base/durableFile.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { giveToFolderOwner, makeFolder } from '#base/makeFolder.ts';
import { sha256Hex } from '#base/sha256.ts';
import { StoreError } from '#store/errors.ts';
import { BESIDE, type CopyProgress, copyStoreFile } from '#store/sqlite/database/copyFile.ts';
import { asStoreError, Database } from '#store/sqlite/database/database.ts';
import { deleteLedgerIndexes } from '#store/sqlite/database/ledgerIndexFolder.ts';
import { formatOfStore } from '#store/sqlite/database/openDatabase.ts';
import type { OpenAccounts } from '../../access/openAccounts.ts';
import { damagedBackup, dropParts, extractPart, type Manifest, type Part, readManifest } from './backupFile.ts';
import { DataFolder, hasContent } from './dataFolder.ts';
import { privateFolder } from './makeBackup.ts';
import { chooseAccounts } from './restoreAccounts.ts';
import { readSignInMark, writeSignInMark } from './signInOfFile.ts';

/** What happens to a store that exists. */
export type WithExistingStore = 'refuse' | 'replace' | 'keep';

export interface RestoredBackup {
  /** The paths of the restored files, stores first. */
  readonly files: readonly string[];
  /** Sentences about what was kept or moved, and what the operator has to check. */
  readonly notes: readonly string[];
}

/** A part of the backup, with its position in the manifest and the path at which it belongs. */
interface Target extends Part {
  readonly index: number;
  readonly path: string;
}

/** A target with its checked copy, which is in the same file system. */
interface Staged extends Target {
  readonly copy: string;
}

/**
 * Restores a data folder. It first unpacks and checks all that it needs, and only then moves files. It deletes nothing but derived data.
 * @throws ConfigError, StoreError, AccountsError
 */
export async function restoreBackup(
  open: OpenAccounts,
  from: string,
  existing: WithExistingStore,
  onProgress: CopyProgress,
): Promise<RestoredBackup> {
  if (!existsSync(from)) {
    throw new StoreError('cannot_open', `${resolve(from)} does not exist.`);
  }
  using held = new DisposableStack();
  const backup = held.use(new Database(from, { readOnly: true }));
  const manifest = reading(backup, () => readManifest(backup));
  const folder = new DataFolder(
    open.loaded,
    manifest.parts.flatMap(({ network }) => network ?? []),
  );
  const targets = manifest.parts.map((part, index) => ({ ...part, index, path: followLink(folder.pathOf(part)) }));
  if (targets.some(({ path }) => existsSync(path) && realpathSync(path) === realpathSync(from))) {
    throw new StoreError('cannot_open', `${from} is the store itself. Name a backup.`);
  }
  for (const [network, options] of folder.networks) {
    if (network === null || existsSync(storeFolder(options))) {
      makeOwnedFolder(storeFolder(options));
      held.use(reserveFolder(storeFolder(options)));
    }
  }
  const { wanted, notes } = chooseTargets(targets, existing);
  // A backup from before sign-in was turned on must not open the store to everybody.
  const signInMark = wanted.flatMap(({ kind, path }) => (kind === 'store' && closedStoreMark(path)) || [])[0];
  const workFolders = new Map<string, string>();
  const staged: Staged[] = [];
  for (const target of wanted) {
    const work = getOrMake(workFolders, dirname(target.path), () => {
      makeOwnedFolder(dirname(target.path));
      return held.use(privateFolder(join(dirname(target.path), 'restore.unfinished'))).path;
    });
    const copy = join(work, String(target.index));
    await unpack(backup, { ...target, copy }, signInMark, onProgress);
    const accounts = target.kind === 'accounts' ? await chooseAccounts(open, copy, target.path, manifest.time) : null;
    notes.push(...(accounts === null ? [] : [accounts.note]));
    staged.push(...(accounts?.isRestored === false ? [] : [{ ...target, copy }]));
  }
  const replaced = await install(staged);
  notes.push(
    ...replaced.map(
      (path) => `The replaced files are in ${path}. Delete that folder once you have checked the result.`,
    ),
    ...gapsOf(manifest, folder),
  );
  return { files: staged.map(({ path }) => path), notes };
}

/**
 * The present evidence key and dead letters always stay, because they are newer. Raw lines go with their store.
 * @throws StoreError if the backup's first store exists and may not be touched
 */
function chooseTargets(targets: readonly Target[], existing: WithExistingStore) {
  const stores = targets.filter(({ kind }) => kind === 'store');
  if (existing === 'refuse' && stores[0] !== undefined && hasContent(stores[0].path)) {
    throw new StoreError(
      'cannot_open',
      `${stores[0].path} already exists. Add --replace to move it aside, or --missing to keep it and restore only the files that are missing.`,
    );
  }
  const restoredStores = stores.filter(({ path }) => existing === 'replace' || !hasContent(path));
  const isWanted = ({ kind, network, until, path }: Target): boolean =>
    kind === 'accounts' ||
    !hasContent(path) ||
    (['store', 'lines'].includes(kind) && restoredStores.some((one) => one.network === network && one.until === until));
  const notes = targets.flatMap((target) => {
    const { kind, path, sha256 } = target;
    if (kind === 'store' && !isWanted(target)) {
      return `Kept the store ${path}.`;
    }
    return kind === 'evidence-key' && !isWanted(target) && sha256Hex(readFileSync(path)) !== sha256
      ? `Kept ${path}, although it is not the backup's key. To get the backup's, move it away, and restore again with --missing.`
      : [];
  });
  return { wanted: targets.filter(isWanted), notes };
}

/**
 * Returns the sign-in mark of a store that is about to be replaced. Empty if it has none, or is missing or damaged.
 * @throws StoreError `busy` if a process without the folder's lock has it open, such as an import or an earlier release
 */
function closedStoreMark(path: string): string {
  let mark = '';
  try {
    using store = hasContent(path) ? new Database(path) : null;
    if (store?.exclusively(() => void (mark = readSignInMark(store))) === false) {
      throw new StoreError('busy', `Another process has ${path} open. Stop it, and run this command again.`);
    }
  } catch (error) {
    const failure = asStoreError(error, path);
    if (!['corrupt', 'not_a_store'].includes(failure.code)) {
      throw failure;
    }
  }
  return mark;
}

async function unpack(backup: Database, part: Staged, signInMark: string | undefined, onProgress: CopyProgress) {
  if (part.sha256 === null) {
    await copyStoreFile(backup.path, part.copy, onProgress).catch((error: unknown) => {
      throw asBackupError(error, backup);
    });
  } else {
    reading(backup, () => extractPart(backup, part.index, part, part.copy));
  }
  if (part.kind === 'store') {
    reading(backup, () => {
      formatOfStore(part.copy);
      using store = new Database(part.copy);
      if (store.get('PRAGMA quick_check(1)')?.[0] !== 'ok') {
        throw damagedBackup(backup.path, "a store fails SQLite's integrity check");
      }
      dropParts(store);
      if (signInMark !== undefined) {
        writeSignInMark(store, signInMark);
      }
      store.exec('PRAGMA journal_mode = WAL');
    });
  }
}

/**
 * Moves the present files aside, and the copies into their places. The stores come last, so that an interruption leaves no store without
 * its accounts. Returns the folders with the replaced files.
 */
async function install(staged: readonly Staged[]): Promise<string[]> {
  for (const { copy, mode } of staged) {
    await syncFile(copy);
    chmodSync(copy, mode);
  }
  const name = `replaced-${new Date().toISOString().replaceAll(/[-:.]/g, '')}`;
  const asides = new Set<string>();
  const inOrder = staged.toReversed().toSorted((a, b) => Number(a.kind === 'store') - Number(b.kind === 'store'));
  for (const { kind, path, copy } of inOrder) {
    const aside = join(dirname(path), name);
    // SQLite would apply a log that stays behind to the restored file.
    for (const old of ['', ...BESIDE].map((end) => path + end).filter((one) => existsSync(one))) {
      makeOwnedFolder(aside, 0o700);
      renameSync(old, join(aside, basename(old)));
      asides.add(aside);
    }
    if (kind === 'store') {
      deleteLedgerIndexes(path);
    }
    renameSync(copy, path);
    giveToFolderOwner(path);
    await syncFolder(dirname(path));
  }
  return [...asides];
}

function gapsOf({ parts, gaps }: Manifest, folder: DataFolder): readonly string[] {
  const accounts = folder.pathOf({ network: null, kind: 'accounts' });
  const isOnlyStore = parts.every(({ sha256 }) => sha256 === null);
  return isOnlyStore && !hasContent(accounts)
    ? [...gaps, `The backup has no accounts. If you have a file from \`ftl user backup\`, copy it to ${accounts}.`]
    : gaps;
}

function asBackupError(error: unknown, backup: Database): StoreError {
  const failure = asStoreError(error, backup.path);
  const isOfSqlite = failure.code === 'corrupt' && failure.cause !== undefined;
  return isOfSqlite ? damagedBackup(backup.path, 'SQLite cannot read it') : failure;
}

function reading<T>(backup: Database, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw asBackupError(error, backup);
  }
}

/** A store may be a link to a larger disk. */
const followLink = (path: string): string =>
  lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true && existsSync(path) ? realpathSync(path) : path;

function makeOwnedFolder(path: string, mode?: number): void {
  if (!existsSync(path)) {
    makeOwnedFolder(dirname(path));
    makeFolder(path, mode);
    giveToFolderOwner(path);
  }
}
