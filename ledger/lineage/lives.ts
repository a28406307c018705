import { isSame, membersOf } from './parsedValue.ts';
import { isTime } from './recordNames.ts';

// Applications reuse keys. Each life of a key is a record of its own. A life begins when a key gets its first value, gets a value again
// after a deletion, or is overwritten by a transaction that does not know its value.

/** One of several records that had the same key. */
export interface Life {
  /** 1 for the first record with the key. */
  readonly number: number;
  /** The ID under which the versions and links of all these records are stored. */
  readonly keyId: number;
  /** The place at which the next life begins. Null for the last life. */
  readonly until: number | null;
}

/**
 * Whether a value that was written without reading the key is another record. A chaincode can also update a record that it got from a
 * client or a rich query. Such an update changes a single field, or keeps a time, such as the time of creation.
 */
export function isAnotherRecord(before: unknown, after: unknown): boolean {
  const [old, now] = [membersOf(before), membersOf(after)];
  const names = Object.keys(old);
  const keepsTime = names.some((name) => old[name] === now[name] && typeof old[name] === 'string' && isTime(old[name]));
  return !keepsTime && names.filter((name) => !isSame(old[name], now[name])).length > 1;
}
