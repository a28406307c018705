import type { Database } from '../sqlite/database/database.ts';
import { type Completeness, isComplete } from './completeness.ts';

interface Write {
  readonly place: number;
  /** The place of the version that the transaction read, 0 if it found none, null if it did not read. */
  readonly read: number | null;
}

/** The last earlier version that the index has. Its place is 0 if there is none, and its value is null if the key did not exist. */
interface KnownVersion {
  readonly place: number;
  readonly value: unknown;
}

/**
 * Says how much is known about the value that a write replaced:
 * - `absent`: the transaction read the key, and the key did not exist.
 * - `read`: the transaction read the known version.
 * - `assumed`: it must be the known version, because the index lacks no write since then.
 * - `unknown`: a missing transaction may have written the key in between, or the read contradicts the ledger.
 */
export function earlierValue(
  index: { readonly db: Database; readonly chaincode: string },
  completeness: Completeness,
  { place, read }: Write,
  known: KnownVersion,
): 'absent' | 'read' | 'assumed' | 'unknown' {
  // The endorsers did not have a value that no block deletes. Verification reports that, and nobody knows which value the write replaced.
  if (read === 0 && known.value !== null && isComplete(index, completeness, known.place, place)) {
    return 'unknown';
  }
  // Otherwise the version that a valid transaction read was the last one.
  if (read === 0 || read === known.place) {
    return read === 0 ? 'absent' : 'read';
  }
  // A change of a key's policy makes a new version with the same value. Any other unknown version is a missing write.
  const hasSameValue =
    read === null || (known.value !== null && index.db.get('SELECT 1 FROM tx WHERE place = ?', read) !== undefined);
  return hasSameValue && isComplete(index, completeness, known.place, place) ? 'assumed' : 'unknown';
}
