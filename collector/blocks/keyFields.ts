import type { ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { LONG_LIST, SHORT_INDEX, SHORT_LIST } from '#trace/record/keyLimits.ts';
import type { FtlFields } from '#trace/record/record.ts';
import { readWriteSummary } from './readWriteSummary.ts';
import { writeDetails } from './writeDetails.ts';

type KeyFields = Pick<FtlFields, 'rw_sets' | 'write_details' | 'key_limit'>;

/** A transaction gets short lists if its long lists would have more entries together, or more bytes as JSON. */
const MAX_ENTRIES = 5 * LONG_LIST;
const MAX_BYTES = 6_000_000;

/**
 * Returns the fields of a record that list a transaction's keys.
 * @throws ProtoError
 */
export function keyFields(set: ReadWriteSetView): KeyFields {
  let [longest, listed] = [0, 0];
  const count = (...lists: (readonly unknown[])[]) => {
    for (const { length } of lists) {
      longest = Math.max(longest, length);
      listed += Math.min(length, LONG_LIST);
    }
  };
  for (const { reads, writes, rangeQueries, metadataWrites, collections } of set.namespaces) {
    count(reads, writes, rangeQueries, metadataWrites);
    collections.forEach((one) => count(one.reads, one.writes, one.metadataWrites));
  }
  if ((longest > SHORT_LIST || listed >= SHORT_INDEX) && listed <= MAX_ENTRIES) {
    const fields = { ...listsOf(set, LONG_LIST), key_limit: LONG_LIST };
    if (Buffer.byteLength(JSON.stringify(fields)) <= MAX_BYTES) {
      return fields;
    }
  }
  return listsOf(set, SHORT_LIST);
}

function listsOf(set: ReadWriteSetView, limit: number): KeyFields {
  const [sets, details] = [readWriteSummary(set, limit), writeDetails(set, limit)];
  return details === null ? { rw_sets: sets } : { rw_sets: sets, write_details: details };
}
