import { ADDITIONAL_FILE, type SnapshotMetadata } from '../snapshots/snapshotMetadata.ts';
import type { ObjectStore, StoredObject } from './objectStore.ts';

/**
 * Every key contains a hash of its content. Peers and networks that share a prefix therefore never write different bytes to one key.
 *
 * ```
 * PREFIX/CHANNEL/blocks/FIRST-LAST-SHA256
 * PREFIX/CHANNEL/snapshots/BLOCK-SNAPSHOTHASH-COMMITHASH/FILE
 * ```
 */
export interface Archive {
  readonly store: ObjectStore;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
}

export interface BlockObject extends StoredObject {
  readonly first: number;
  readonly last: number;
  readonly sha256: string;
}

export interface ArchivedSnapshot {
  /** The common prefix of the object keys of the snapshot's files. */
  readonly key: string;
  readonly block: number;
  readonly hash: string;
  /** The snapshot's hash does not cover the commit hash. Empty for a channel without commit hashes. */
  readonly commitHash: string;
  readonly size: number;
}

/** Pads a block number with zeros, so that object keys sort numerically. */
const padded = (block: number): string => String(block).padStart(12, '0');

export function blockKey(
  { prefix }: Archive,
  channelId: string,
  { first, last, sha256 }: Omit<BlockObject, 'key' | 'size'>,
): string {
  return `${prefix}${channelId}/blocks/${padded(first)}-${padded(last)}-${sha256}`;
}

export function snapshotKey({ prefix }: Archive, snapshot: SnapshotMetadata): string {
  const name = `${padded(snapshot.last_block_number)}-${snapshot.snapshot_hash}-${snapshot.last_block_commit_hash}`;
  return `${prefix}${snapshot.channel_name}/snapshots/${name}/`;
}

/** Lists block objects as their names describe them, without verification. @throws ArchiveError */
export async function listBlockObjects({ store, prefix }: Archive, channelId: string): Promise<BlockObject[]> {
  const folder = `${prefix}${channelId}/blocks/`;
  return (await store.list(folder)).flatMap(({ key, size }) => {
    const [, first, last, sha256] = /^(\d{12})-(\d{12})-([0-9a-f]{64})$/.exec(key.slice(folder.length)) ?? [];
    return sha256 === undefined ? [] : [{ key, size, first: Number(first), last: Number(last), sha256 }];
  });
}

/** Lists only complete snapshots, recognised by `ADDITIONAL_FILE`, which is uploaded last. @throws ArchiveError */
export async function listSnapshots({ store, prefix }: Archive, channelId: string): Promise<ArchivedSnapshot[]> {
  const folder = `${prefix}${channelId}/snapshots/`;
  const byKey = Map.groupBy(await store.list(folder), ({ key }) => key.slice(0, key.lastIndexOf('/') + 1));
  return [...byKey].flatMap(([key, files]) => {
    const [, block, hash, commitHash = ''] =
      /^(\d{12})-([0-9a-f]{64})-([0-9a-f]*)\/$/.exec(key.slice(folder.length)) ?? [];
    const size = files.reduce((sum, file) => sum + file.size, 0);
    return hash !== undefined && files.some((file) => file.key === key + ADDITIONAL_FILE)
      ? [{ key, block: Number(block), hash, commitHash, size }]
      : [];
  });
}
