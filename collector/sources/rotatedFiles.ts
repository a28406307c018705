import { realpath, stat } from 'node:fs/promises';
import { type FileInfo, type FileMark, readFileInfo, sameContent, sameInode } from './fileIdentity.ts';
import type { RotatedNames } from './rotatedNames.ts';
import { oldestFirst } from './rotationOrder.ts';

/** Cached file attributes by path, valid while inode, size and time are unchanged. */
export type FileInfoCache = Map<string, FileInfo>;

/**
 * Returns the rotated files of a stream, oldest first, without the live file at `streamPath`; null if files were renamed meanwhile and the
 * call must be repeated.
 */
export async function rotatedFiles(
  streamPath: string,
  names: RotatedNames,
  cache: FileInfoCache,
): Promise<FileInfo[] | null> {
  // Kubernetes uses symbolic links; the rotated files are next to the target.
  const real = await realpath(streamPath).catch(() => streamPath);
  const before = await names.of(real);
  if (before.length === 0) {
    cache.clear();
    return [];
  }
  const looks: FileInfo[] = [];
  for (const path of before) {
    const look = await cachedLook(path, cache);
    if (look === null) {
      return null;
    }
    if (look.size > 0) {
      looks.push(look);
    }
  }
  for (const look of looks) {
    const stats = await stat(look.path, { bigint: true }).catch(() => null);
    if (stats === null || String(stats.ino) !== look.ino) {
      return null;
    }
  }
  const after = await names.of(real);
  if (after.length !== before.length || after.some((path, index) => path !== before[index])) {
    return null;
  }
  for (const path of cache.keys()) {
    if (!before.includes(path)) {
      cache.delete(path);
    }
  }
  return oldestFirst(looks);
}

async function cachedLook(path: string, cache: FileInfoCache): Promise<FileInfo | null> {
  const stats = await stat(path, { bigint: true }).catch(() => null);
  if (stats === null) {
    return null;
  }
  const known = cache.get(path);
  if (known?.ino === String(stats.ino) && known.size === Number(stats.size) && known.mtimeNs === stats.mtimeNs) {
    return known;
  }
  const look = await readFileInfo(path);
  if (look !== null) {
    cache.set(path, look);
  }
  return look;
}

/**
 * Finds the file that `mark` describes, with at least `offset` bytes: preferably the same file under another name, then a copy
 * (copytruncate), then a compressed copy.
 */
export function findMarked(files: readonly FileInfo[], mark: FileMark, offset: number): FileInfo | null {
  const alike = files.filter(
    (file) => sameContent(mark, file.head) && (file.compression !== null || file.size >= offset),
  );
  return (
    alike.find((file) => sameInode(file, mark)) ?? alike.find((file) => file.compression === null) ?? alike[0] ?? null
  );
}
