import { dirname } from 'node:path';
import { ARCHIVED_SUFFIX, type ArchivedFile, readArchivedFile } from '#fabric/blockFiles/archivedFile.ts';
import { hasLedgerFileName } from './ledgerFolders.ts';

/** Blocks that an FTL peer has moved from its ledger folder to object storage. The collector has no credentials for that. */
export interface ArchivedBlocks {
  /** The channel's folder. */
  readonly folder: string;
  readonly reason: string;
}

/** Returns the ledger files that these paths describe as archived, and that are no longer on the disk. */
export function droppedFiles(paths: readonly string[]): readonly string[] {
  const there = new Set(paths);
  return paths
    .filter((path) => path.endsWith(ARCHIVED_SUFFIX))
    .map((path) => path.slice(0, -ARCHIVED_SUFFIX.length))
    .filter((path) => hasLedgerFileName(path) && !there.has(path));
}

/**
 * Says for each channel which blocks cannot be read.
 * @param wasRead whether the whole file was read before it was dropped
 */
export async function archivedBlocks(
  dropped: readonly string[],
  wasRead: (path: string, size: number) => boolean = () => false,
): Promise<readonly ArchivedBlocks[]> {
  const ranges = new Map<string, Pick<ArchivedFile, 'first' | 'last'>>();
  for (const path of dropped) {
    const file = await readArchivedFile(path);
    if (file !== null && !wasRead(path, file.size)) {
      const { first, last } = ranges.get(dirname(path)) ?? file;
      ranges.set(dirname(path), { first: Math.min(first, file.first), last: Math.max(last, file.last) });
    }
  }
  return Array.from(ranges, ([folder, { first, last }]) => ({
    folder,
    reason: `block files with blocks ${first} to ${last} are only in the peer's object storage. Read them from the peer with --deliver, or download them with \`ftl ledger archive restore\``,
  }));
}
