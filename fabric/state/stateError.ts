import { CodedError } from '#base/codedError.ts';

/**
 * Why an operation of a state or history database failed.
 *
 * - `corrupt`: its data cannot be decoded; `closed`: used after `close`; `io`: the disk or LevelDB reported an error;
 * - `order`: a batch for a block that is not above the savepoint; `not_empty`: an import into a database that already contains data;
 * - `lost`: CouchDB no longer has what the peer wrote; `refused`: CouchDB cannot store a key or value, or its databases do not fit the ledger.
 */
export type StateErrorCode = 'corrupt' | 'closed' | 'io' | 'order' | 'not_empty' | 'lost' | 'refused';

/** The error that state and history databases throw. */
export class StateError extends CodedError<StateErrorCode> {
  override readonly name = 'StateError';
}
