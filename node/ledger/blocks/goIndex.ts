import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Go keeps one index for all channels, whereas FTL keeps a folder for each. @param folder has the block files in `chains` */
export function hasGoIndex(folder: string): boolean {
  return existsSync(join(folder, 'index', 'CURRENT'));
}
