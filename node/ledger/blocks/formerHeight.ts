import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceFile } from '#base/durableFile.ts';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';

/** Fabric's file beside the block files, with a channel's height before a reset or rollback as a decimal number. */
const FILE = '__preResetHeight';

/**
 * @param folder of the channel's block files
 * @returns 0 unless the channel still has to reach the height that it had before a reset or rollback
 * @throws BlockStoreError `corrupt`
 */
export async function readFormerHeight(folder: string): Promise<number> {
  const path = join(folder, FILE);
  const text = (await readFile(path, 'utf8').catch(nullIfMissing)) ?? '0';
  if (!/^\d{1,15}\s*$/.test(text)) {
    throw new BlockStoreError('corrupt', `${path} does not contain a height`);
  }
  return Number(text);
}

/** Stores the height, unless an earlier reset stored a greater height. Durable when it resolves. */
export async function raiseFormerHeight(folder: string, height: number): Promise<void> {
  if (height > (await readFormerHeight(folder))) {
    await replaceFile(join(folder, FILE), String(height), { mode: 0o640 });
  }
}

export async function clearFormerHeight(folder: string): Promise<void> {
  await rm(join(folder, FILE), { force: true });
}
