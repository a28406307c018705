import { createHash } from 'node:crypto';
import { readdir, readFile, stat } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { nullIfMissing } from '#base/nullIfMissing.ts';

/** What a Go peer keeps below `peer.fileSystemPath`. All are goleveldb databases, except for `ledgers` and `blocks`. */
const PARTS = {
  ledgers: 'ledgersData',
  channels: 'ledgersData/ledgerProvider',
  blocks: 'ledgersData/chains',
  index: 'ledgersData/chains/index',
  privateData: 'ledgersData/pvtdataStore',
  state: 'ledgersData/stateLeveldb',
  history: 'ledgersData/historyLeveldb',
  collections: 'ledgersData/configHistory',
  bookkeeping: 'ledgersData/bookkeeper',
  lock: 'ledgersData/fileLock',
  transientStore: 'transientstore',
  transientLock: 'transientStoreFileLock',
} as const;
export type GoPart = keyof typeof PARTS;

/** The files of a Go peer. FTL only reads them. */
export class GoFolder {
  /** `peer.fileSystemPath` */
  readonly root: string;

  constructor(root: string) {
    this.root = root;
  }

  path(part: GoPart): string {
    return join(this.root, PARTS[part]);
  }

  /**
   * Changes whenever Go's peer, or one of its `peer node` commands, has run, because each opening of a database starts a new manifest.
   * A copy of the folder has the same fingerprint.
   */
  async fingerprint(): Promise<string> {
    const hash = createHash('sha256').update(await readFile(join(this.path('channels'), 'CURRENT')));
    for (const part of ['channels', 'privateData', 'blocks'] as const) {
      for (const [path, size] of await fileSizes(this.path(part))) {
        hash.update(`${relative(this.root, path)} ${size}\n`);
      }
    }
    return hash.digest('hex');
  }
}

/** The bytes of all files below a folder, or 0 if it does not exist. */
export async function folderBytes(folder: string): Promise<number> {
  return (await fileSizes(folder)).reduce((sum, [, size]) => sum + size, 0);
}

async function fileSizes(folder: string): Promise<readonly (readonly [path: string, size: number])[]> {
  const names: string[] = (await readdir(folder, { recursive: true }).catch(nullIfMissing)) ?? [];
  const sizes: [string, number][] = [];
  for (const name of names.toSorted()) {
    const found = await stat(join(folder, name));
    if (found.isFile()) {
      sizes.push([join(folder, name), found.size]);
    }
  }
  return sizes;
}
