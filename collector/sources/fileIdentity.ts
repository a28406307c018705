import { hash } from 'node:crypto';
import { type BigIntStats, createReadStream, readSync, statSync } from 'node:fs';
import { type FileHandle, open, stat } from 'node:fs/promises';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { type Compression, compressionOf, UNPACKERS } from './compression.ts';

/** Number of bytes that identify a file. Log lines start with a timestamp, so few bytes are enough. */
export const HEAD_BYTES = 1024;

/**
 * Identifies a file independent of its path, by device, inode and first bytes. Rotation changes paths, and inodes are reused, so neither is
 * sufficient.
 */
export interface FileMark {
  readonly dev: string;
  readonly ino: string;
  /** Number of hashed bytes: up to 1,024, fewer for a shorter file. */
  readonly head: number;
  /** The first 16 hex digits of the SHA-256 hash of those bytes. */
  readonly hash: string;
}

/** The attributes of a file at one point in time. */
export interface FileInfo {
  readonly path: string;
  readonly dev: string;
  readonly ino: string;
  /** Size on disk. */
  readonly size: number;
  readonly mtimeNs: bigint;
  /** Null for an uncompressed file. */
  readonly compression: Compression | null;
  /** The first bytes of the decompressed content. */
  readonly head: Buffer;
}

export function hashHead(head: Buffer): string {
  return hash('sha256', head).slice(0, 16);
}

export function markOf(file: { readonly dev: string; readonly ino: string; readonly head: Buffer }): FileMark {
  return { dev: file.dev, ino: file.ino, head: file.head.length, hash: hashHead(file.head) };
}

/** Returns whether `head` starts with the content of `mark`. False for an empty file, because its later content is unknown. */
export function sameContent(mark: FileMark, head: Buffer): boolean {
  return mark.head > 0 && head.length >= mark.head && hashHead(head.subarray(0, mark.head)) === mark.hash;
}

/** A writer that keeps its offset after a truncation leaves zeros at the start, which cannot identify a file. */
export function isHole(head: Buffer): boolean {
  return head.length === HEAD_BYTES && head.every((byte) => byte === 0);
}

export function sameInode(a: Pick<FileMark, 'dev' | 'ino'>, b: Pick<FileMark, 'dev' | 'ino'>): boolean {
  return a.dev === b.dev && a.ino === b.ino;
}

/** Whether a rotated file is the live file under a new name, or a copy of it that may be incomplete (copytruncate). */
export function isSameOrCopy(rotated: FileInfo, live: FileInfo): boolean {
  return sameInode(rotated, live) || (rotated.mtimeNs >= live.mtimeNs && rotated.head.equals(live.head));
}

/** A file as it was when it was found. */
export type FoundFile = FileMark & Pick<FileInfo, 'mtimeNs'>;

/** Whether `now` is the same file as `found`, unchanged or grown. */
export function isAsFound(found: FoundFile, now: FileInfo): boolean {
  return sameInode(now, found) && (now.mtimeNs === found.mtimeNs || sameContent(found, now.head));
}

/**
 * Returns null if the file does not exist.
 * @param isLocal skips the thread pool, which costs many times as much as the call itself (see `LocalFiles`)
 */
export async function statOf(
  path: string,
  isLocal = false,
): Promise<{ dev: string; ino: string; size: bigint; mtimeNs: bigint } | null> {
  const stats = isLocal
    ? (statSync(path, { bigint: true, throwIfNoEntry: false }) ?? null)
    : await stat(path, { bigint: true }).catch(nullIfMissing);
  return stats && { dev: String(stats.dev), ino: String(stats.ino), size: stats.size, mtimeNs: stats.mtimeNs };
}

/**
 * @param size file size if known, to avoid an extra read. Some file systems report 0 for files with content
 * @param isLocal as for `statOf`
 */
export async function readHead(handle: FileHandle, size = 0, isLocal = false): Promise<Buffer> {
  const buffer = Buffer.allocUnsafe(HEAD_BYTES);
  const most = size === 0 ? HEAD_BYTES : Math.min(size, HEAD_BYTES);
  let length = 0;
  while (length < most) {
    const range = { offset: length, length: buffer.length - length, position: length };
    const bytesRead = isLocal ? readSync(handle.fd, buffer, range) : (await handle.read(buffer, range)).bytesRead;
    if (bytesRead === 0) {
      break;
    }
    length += bytesRead;
  }
  return buffer.subarray(0, length);
}

/** Reads the attributes of an open file. `path` is only copied to the result. */
export async function readHandleInfo(handle: FileHandle, path: string, known?: BigIntStats): Promise<FileInfo> {
  const stats = known ?? (await handle.stat({ bigint: true }));
  const raw = await readHead(handle, Number(stats.size));
  const compression = compressionOf(raw);
  return {
    path,
    dev: String(stats.dev),
    ino: String(stats.ino),
    size: Number(stats.size),
    mtimeNs: stats.mtimeNs,
    compression,
    head: compression === null ? raw : await unpackHead(path, compression),
  };
}

/** Reads the attributes of a file; null if it does not exist or is not a regular file. */
export async function readFileInfo(path: string): Promise<FileInfo | null> {
  await using handle = await open(path, 'r').catch(nullIfMissing);
  if (handle === null) {
    return null;
  }
  const stats = await handle.stat({ bigint: true });
  return stats.isFile() ? await readHandleInfo(handle, path, stats) : null;
}

/** Returns the first decompressed bytes, or fewer if the file is damaged. */
async function unpackHead(path: string, compression: Compression): Promise<Buffer> {
  const source = createReadStream(path, { end: 64 * 1024 });
  const unpacker = source.pipe(UNPACKERS[compression]());
  source.on('error', (error) => unpacker.destroy(error));
  const parts: Buffer[] = [];
  let length = 0;
  try {
    for await (const part of unpacker) {
      parts.push(part as Buffer);
      length += (part as Buffer).length;
      if (length >= HEAD_BYTES) {
        break;
      }
    }
  } catch {
    // The error is reported when the file is read.
  } finally {
    source.destroy();
  }
  return Buffer.concat(parts).subarray(0, HEAD_BYTES);
}
