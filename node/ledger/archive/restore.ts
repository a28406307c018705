import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { syncFolder } from '#base/durableFile.ts';
import { makeFolder } from '#base/makeFolder.ts';
import { BlockFiles } from '#fabric/blockFiles/blockFiles.ts';
import { SnapshotError } from '../snapshots/snapshotError.ts';
import {
  ADDITIONAL_FILE,
  readMetadata,
  SIGNABLE_FILE,
  SNAPSHOT_FILES,
  type SnapshotMetadata,
  verifySnapshot,
} from '../snapshots/snapshotMetadata.ts';
import { type Archive, listSnapshots, snapshotKey } from './objectKeys.ts';
import { ArchiveError, type ObjectStore } from './objectStore.ts';
import { download, verified } from './verifiedCopy.ts';

/**
 * Brings the dropped block files of a channel back to its folder.
 * @returns their number
 * @throws ArchiveError, BlockStoreError
 */
export async function restoreBlockFiles(store: ObjectStore, folder: string): Promise<number> {
  const files = new BlockFiles(folder);
  const count = await files.count();
  let restored = 0;
  for (let file = 0; file < count; file++) {
    const archived = (await files.localSize(file)) === null ? await files.archived(file) : null;
    if (archived === null) {
      continue;
    }
    const partial = `${files.path(file)}.partial`;
    try {
      await download(verified(store, archived.key, archived), partial);
      await rename(partial, files.path(file));
    } finally {
      await rm(partial, { force: true });
    }
    restored++;
  }
  await syncFolder(folder);
  return restored;
}

export interface WantedSnapshot {
  readonly channelId: string;
  /** The hash must come from a source that the caller trusts, because nothing else authenticates the state. */
  readonly hash: string;
  readonly commitHash?: string | undefined;
}

/**
 * Downloads a snapshot into a new folder, and verifies it against its hash.
 * @throws ArchiveError, SnapshotError
 */
export async function fetchSnapshot(
  archive: Archive,
  wanted: WantedSnapshot,
  folder: string,
): Promise<SnapshotMetadata> {
  if (existsSync(folder)) {
    throw new SnapshotError('exists', `${folder} already exists`);
  }
  const key = await findSnapshot(archive, wanted);
  const partial = `${folder}.partial`;
  const fetchFile = (name: string) => download(archive.store.get(key + name), join(partial, name));
  makeFolder(partial);
  try {
    await fetchFile(SIGNABLE_FILE);
    await fetchFile(ADDITIONAL_FILE);
    const metadata = await readMetadata(partial);
    if (snapshotKey(archive, metadata) !== key) {
      throw new ArchiveError('mismatch', `object storage: ${archive.store.name}/${key} contains another snapshot`);
    }
    for (const name of Object.values(SNAPSHOT_FILES).flat()) {
      if (name in metadata.snapshot_files_raw_hashes) {
        await fetchFile(name);
      }
    }
    await verifySnapshot(partial);
    await rename(partial, folder);
    await syncFolder(dirname(folder));
    return metadata;
  } finally {
    await rm(partial, { recursive: true, force: true });
  }
}

async function findSnapshot(archive: Archive, { channelId, hash, commitHash }: WantedSnapshot): Promise<string> {
  const found = (await listSnapshots(archive, channelId)).filter(
    (one) => one.hash === hash && one.commitHash === (commitHash ?? one.commitHash),
  );
  const place = `${archive.store.name}/${archive.prefix}${channelId}`;
  if (found[0] === undefined) {
    throw new ArchiveError('missing', `${place} has no snapshot with this hash. \`ftl ledger archive list\` shows all`);
  }
  if (found.length > 1) {
    const hashes = found.map((one) => one.commitHash || '(none)').join(', ');
    throw new ArchiveError(
      'ambiguous',
      `${place} has it with the commit hashes ${hashes}. Select one with --commit-hash`,
    );
  }
  return found[0].key;
}
