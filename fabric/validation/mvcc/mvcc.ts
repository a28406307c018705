import type { Height } from '#fabric/state/height.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import type { StateUpdates } from '#fabric/state/stateUpdates.ts';

export interface MvccOptions {
  /** False if the codes are already final, as for a block that is committed again after a crash. Default true. */
  readonly mvcc?: boolean;
  /** Used when a ledger is revalidated: returns the database whose limits applied to a transaction, if it is not the given state. */
  readonly storeOf?: (index: number) => Pick<StateReader, 'writeRefusal'> | null;
}

/** A private key that a transaction purges, by the hash of the key. */
export interface PurgeUpdate {
  readonly namespace: string;
  readonly collection: string;
  /** In hex. */
  readonly keyHash: string;
  readonly version: Height;
}

/** The result of MVCC for a block. */
export interface MvccResult {
  /** TxValidationCode of each transaction, for the block's metadata. */
  readonly codes: Uint8Array;
  /** The reason for each transaction that this step invalidated, by its index. */
  readonly reasons: ReadonlyMap<number, string>;
  /** Public and hashed updates; private ones are added by `addPrivateUpdates`. */
  readonly updates: StateUpdates;
  readonly purges: readonly PurgeUpdate[];
  /** The encoded writes that enter the commit hash. */
  readonly updateBytes: Uint8Array;
  /**
   * Whether a valid transaction sets the metadata of a public key. The key's stored value may then enter the commit hash, and with
   * CouchDB its bytes depend on what the peer has cached.
   */
  readonly hashesStoredValues?: boolean;
}
