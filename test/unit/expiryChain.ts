import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import { openGoLedger } from '#fabric/blockFiles/goLedger.ts';

/**
 * A channel that a Go peer 3.1.5 recorded, with one organisation and two collections, one of which expires after three blocks. Its
 * transactions read hashes before and after expiry, rewrite and purge them, and set policies.
 */
export const EXPIRY_CHAIN = resolve(import.meta.dirname, '../vectors/private-expiry');
export const EXPIRY_CHANNEL = 'snap';
/** The block at which the peer took a snapshot. */
export const SNAPSHOT_BLOCK = 20;

/** Writes the block file into a peer's folder layout, and opens it. The caller must close it. */
export async function openExpiryChain(folder: string): Promise<BlockReader> {
  const chain = join(folder, 'chains', 'chains', EXPIRY_CHANNEL);
  await mkdir(chain, { recursive: true });
  const packed = await readFile(join(EXPIRY_CHAIN, 'blockfile_000000.gz'));
  await writeFile(join(chain, 'blockfile_000000'), gunzipSync(packed));
  return (await openGoLedger(folder)).open(EXPIRY_CHANNEL);
}

/** Returns the channel's blocks, as the peer stored them. */
export async function expiryBlocks(folder: string): Promise<readonly Uint8Array[]> {
  const blocks: Uint8Array[] = [];
  const reader = await openExpiryChain(folder);
  try {
    for await (const { bytes } of reader.iterate(0)) {
      blocks.push(bytes);
    }
  } finally {
    await reader.close();
  }
  return blocks;
}
