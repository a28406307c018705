import type { FtlFields } from './record.ts';

/** A record lists at most this many keys in each list. It has `key_limit` if that gives it more keys than `SHORT_LIST` would. */
export const LONG_LIST = 10_000;

/** The limit of each list in a record without `key_limit`. Releases before 0.4.0 knew no other. */
export const SHORT_LIST = 100;

/** The stores index this many uses of keys in a record without `key_limit`. */
export const SHORT_INDEX = 1000;

/** Whether a list may have been cut. A list that was cut ends exactly at one of the limits. */
export const endsAtLimit = (length: number): boolean => length === SHORT_LIST || length >= LONG_LIST;

/**
 * A block that an earlier release collected can give a transaction a second record when it is imported again. The record with the higher
 * number says all that the other one says about the keys.
 */
export const keyDetail = ({
  key_limit: limit,
  write_details: details,
}: Pick<FtlFields, 'key_limit' | 'write_details'>): number => (limit ?? 0) + Number(details !== undefined);

/** Among the records of one transaction that have its keys, the first of those with the most detail. */
export function withMostKeys(records: readonly FtlFields[]): FtlFields | undefined {
  let best: FtlFields | undefined;
  for (const ftl of records) {
    best = ftl.rw_sets !== undefined && (best === undefined || keyDetail(ftl) > keyDetail(best)) ? ftl : best;
  }
  return best;
}
