import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Detects Go's index by its layout: one database for all channels, not a folder for each. @param folder has the block files in `chains` */
export function hasGoIndex(folder: string): boolean {
  return existsSync(join(folder, 'index', 'CURRENT'));
}
