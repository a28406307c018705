import { readFile } from 'node:fs/promises';
import * as z from 'zod';
import { replaceFile } from '#base/durableFile.ts';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { BlockStoreError } from './blockStoreError.ts';

/** `blockfile_000007.archived` describes the copy of `blockfile_000007` in object storage. The block file itself may be gone. */
export const ARCHIVED_SUFFIX = '.archived';

const count = z.int().min(0);
const digest = z.string().regex(/^[0-9a-f]{64}$/);

const schema = z.object({
  format: z.literal(1),
  key: z.string(),
  size: count,
  sha256: digest,
  /** The SHA-256 of each chunk, so that a part of the file can be read and verified. */
  chunkBytes: z.int().min(1),
  chunks: z.array(digest),
  /** The numbers of the file's first and last block, and the hashes of the chain's tip after the file. */
  first: count,
  last: count,
  lastHash: digest,
  previousHash: z.string(),
  /** By block: namespace, collection and key hash of expiring private data. Kept here so commits need not wait. */
  expiring: z.record(z.string(), z.array(z.tuple([z.string(), z.string(), z.string()]))),
});

export type ArchivedFile = z.infer<typeof schema>;

/** Reads block files that are only in object storage. */
export interface ArchiveReader {
  /** Verified bytes, fewer at the end of the file. */
  read(file: ArchivedFile, offset: number, length: number): Promise<Uint8Array>;
}

/**
 * @param blockFile its path
 * @returns null if it is not archived
 * @throws BlockStoreError `corrupt`
 */
export async function readArchivedFile(blockFile: string): Promise<ArchivedFile | null> {
  const path = blockFile + ARCHIVED_SUFFIX;
  const text = await readFile(path, 'utf8').catch(nullIfMissing);
  try {
    return text === null ? null : schema.parse(JSON.parse(text));
  } catch (cause) {
    throw new BlockStoreError('corrupt', `${path} is damaged, or a later release wrote it`, { cause });
  }
}

/** Atomic and durable. */
export async function writeArchivedFile(blockFile: string, file: ArchivedFile): Promise<void> {
  await replaceFile(blockFile + ARCHIVED_SUFFIX, JSON.stringify(file), { mode: 0o640 });
}
