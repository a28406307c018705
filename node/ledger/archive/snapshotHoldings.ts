import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { snapshotFolder } from '../snapshots/exportSnapshot.ts';
import { ADDITIONAL_FILE, fileHash, SIGNABLE_FILE, verifySnapshot } from '../snapshots/snapshotMetadata.ts';
import type { Holding, Holdings } from './holdings.ts';
import { type Archive, snapshotKey } from './objectKeys.ts';
import { ensureCopy } from './verifiedCopy.ts';

const DROPPED = '.dropped';

/**
 * The completed snapshots of a channel. The newest is never dropped, because somebody has just asked for it.
 * @param root `ledger.snapshots.rootDir`
 */
export function snapshotHoldings(root: string, channelId: string, archive: Archive): Holdings {
  const completed = dirname(snapshotFolder(root, channelId, 0));
  const known = new Map<number, Holding>();
  let newest = -1;

  const holding = async (block: number): Promise<Holding> => {
    const path = snapshotFolder(root, channelId, block);
    // The marker is kept outside the snapshot's folder, which must contain only Fabric's files.
    const marker = join(root, 'ftlArchived', channelId, String(block));
    const sizes = new Map<string, number>();
    for (const name of await readdir(path)) {
      sizes.set(name, (await stat(join(path, name))).size);
    }
    let isStored = (await readFile(marker, 'utf8').catch(() => '')) !== '';
    return {
      path,
      size: sizes.values().reduce((sum, size) => sum + size, 0),
      get isStored() {
        return isStored;
      },
      get mayDrop() {
        return block < newest;
      },
      async store() {
        const metadata = await verifySnapshot(path);
        const hashes = metadata.snapshot_files_raw_hashes;
        const key = snapshotKey(archive, metadata);
        for (const name of [...Object.keys(hashes), SIGNABLE_FILE, ADDITIONAL_FILE]) {
          const file = join(path, name);
          const sha256 = hashes[name] ?? (await fileHash(file, name));
          await ensureCopy(archive.store, key + name, { path: file, size: (await stat(file)).size, sha256 });
        }
        await mkdir(dirname(marker), { recursive: true });
        await writeFile(marker, key);
        isStored = true;
      },
      async drop() {
        // Renamed first, so that a crash leaves no incomplete snapshot.
        await rename(path, path + DROPPED);
        await rm(marker, { force: true });
        await rm(path + DROPPED, { recursive: true });
      },
    };
  };

  return async () => {
    const names = (await readdir(completed).catch(nullIfMissing)) ?? [];
    for (const name of names.filter((one) => /^\d+\.dropped$/.test(one))) {
      await rm(join(completed, name), { recursive: true, force: true });
    }
    const blocks = names.filter((name) => /^\d+$/.test(name)).map(Number);
    newest = Math.max(-1, ...blocks);
    const found: Holding[] = [];
    for (const block of blocks.toSorted((a, b) => a - b)) {
      const one = known.get(block) ?? (await holding(block));
      known.set(block, one);
      found.push(one);
    }
    return found;
  };
}
