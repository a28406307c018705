import { implicitOwner } from '#base/implicitCollections.ts';
import { OWN_POLICIES_MARK, policyMark, PURGE_MARK, UNRECORDED_MARK } from '#trace/keys/keyMarks.ts';
import { listOf, recordedKeys } from '#trace/keys/recordedKeys.ts';
import type { ReadWriteSummary, TraceRecord } from '#trace/record/record.ts';
import type { KeyUse } from '../keyUses.ts';

const NONE: readonly KeyUse[] = [];

const isPlain = (set: ReadWriteSummary): boolean =>
  set['metadata_writes'] === undefined && set['collections'] === undefined;

const markIn = (namespace: string, key: string, collection?: string): KeyUse => ({
  namespace,
  collection,
  key,
  isWrite: true,
  isDelete: false,
});

/** The marks of a record (trace/keys/keyMarks.ts), as writes. Most transactions have none. May list a mark more than once. */
export function markedUses({ ftl }: TraceRecord): readonly KeyUse[] {
  if (ftl.rw_sets === undefined || ftl.rw_sets.every(isPlain)) {
    return NONE;
  }
  const marks: KeyUse[] = [];
  for (const set of ftl.rw_sets) {
    if (set['metadata_writes'] !== undefined) {
      marks.push(markIn(set.namespace, OWN_POLICIES_MARK));
    }
    if (ftl.write_details === undefined && listOf(set['collections']).length > 0) {
      marks.push(markIn(set.namespace, UNRECORDED_MARK));
    }
  }
  // A transaction that also deletes the key leaves no policy, but peers still refuse later writes of the key in the same block.
  for (const { namespace, collection, policies = [] } of ftl.write_details ?? []) {
    marks.push(...policies.map(({ key }) => markIn(namespace, policyMark(key), collection)));
    if (policies.length > 0) {
      marks.push(markIn(namespace, OWN_POLICIES_MARK));
    }
  }
  for (const { namespace, collection, key, policy, isPurge } of recordedKeys(ftl).writes) {
    // The mark of the whole chaincode covers the private keys of which an earlier release recorded no policy.
    const setsPolicy = policy !== undefined && (collection === undefined || policy.change !== 'unknown');
    if (setsPolicy) {
      marks.push(markIn(namespace, policyMark(key), collection));
    }
    if (collection !== undefined && (setsPolicy || implicitOwner(collection) !== null)) {
      marks.push(markIn(namespace, OWN_POLICIES_MARK));
    }
    if (isPurge === true) {
      marks.push(markIn(namespace, PURGE_MARK));
    }
  }
  return marks;
}
