import { hex } from '#base/bytes.ts';
import { deletes, deletesHash } from '#fabric/protos/deletions.ts';
import type {
  HashedCollectionView,
  NamespaceView,
  ReadWriteSetView,
  VersionView,
} from '#fabric/protos/readWriteSetView.ts';
import type { ReadWriteSummary } from '#trace/record/record.ts';
import { printable } from './printable.ts';

/** Maximum number of chaincodes per transaction, and of collections per chaincode. */
export const MAX_SCOPES = 100;

/** Returns the version of a read key as `block:transaction`; null if the key did not exist. */
const versionText = (version: VersionView | null): string | null =>
  version === null ? null : `${version.block}:${version.tx}`;

/**
 * Returns the keys that a transaction read and wrote, with at most `limit` entries per list (`truncated`). A namespace may also contain
 * `range_queries` [{start_key, end_key}], `metadata_writes` [{key}] and, for private data, `collections`
 * [{name, reads: [{key_hash, version}], writes: [{key_hash, is_delete?, is_purge?}], truncated?}].
 * @param isAsFlagged counts a write without a value as a deletion only if it has that flag, as releases before 0.3.0 did
 * @throws ProtoError
 */
export function readWriteSummary(set: ReadWriteSetView, limit: number, isAsFlagged = false): ReadWriteSummary[] {
  return set.namespaces.slice(0, MAX_SCOPES).map((namespace) => namespaceSummary(namespace, limit, isAsFlagged));
}

function namespaceSummary(namespace: NamespaceView, limit: number, isAsFlagged: boolean): ReadWriteSummary {
  const { reads, writes, rangeQueries, metadataWrites, collections } = namespace;
  const summary: ReadWriteSummary = {
    namespace: printable(namespace.namespace),
    reads: reads.slice(0, limit).map(({ key, version }) => ({ key: printable(key), version: versionText(version) })),
    writes: writes
      .slice(0, limit)
      .map((write) =>
        (isAsFlagged ? write.isDelete : deletes(write))
          ? { key: printable(write.key), is_delete: true }
          : { key: printable(write.key) },
      ),
  };
  if (rangeQueries.length > 0) {
    summary['range_queries'] = rangeQueries
      .slice(0, limit)
      .map(({ startKey, endKey }) => ({ start_key: printable(startKey), end_key: printable(endKey) }));
  }
  if (metadataWrites.length > 0) {
    summary['metadata_writes'] = metadataWrites.slice(0, limit).map((key) => ({ key: printable(key) }));
  }
  if (collections.length > 0) {
    summary['collections'] = collections
      .slice(0, MAX_SCOPES)
      .map((collection) => collectionSummary(collection, limit, isAsFlagged));
  }
  if (
    [reads, writes, rangeQueries, metadataWrites].some((list) => list.length > limit) ||
    collections.length > MAX_SCOPES
  ) {
    summary.truncated = true;
  }
  return summary;
}

function collectionSummary({ name, reads, writes }: HashedCollectionView, limit: number, isAsFlagged: boolean): object {
  const truncated = reads.length > limit || writes.length > limit;
  return {
    name: printable(name),
    reads: reads
      .slice(0, limit)
      .map(({ keyHash, version }) => ({ key_hash: hex(keyHash), version: versionText(version) })),
    writes: writes
      .slice(0, limit)
      .map((write) =>
        Object.assign(
          { key_hash: hex(write.keyHash) },
          (isAsFlagged ? write.isDelete : deletesHash(write)) && { is_delete: true },
          write.isPurge && { is_purge: true },
        ),
      ),
    ...(truncated ? { truncated: true } : {}),
  };
}
