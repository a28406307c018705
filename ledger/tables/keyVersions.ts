import type { Position } from '#trace/keys/keyHistory.ts';

export interface StateKey {
  readonly chaincode: string;
  /** Escaped as in traces. */
  readonly key: string;
}

export interface EarlierWrites {
  /** The transactions that wrote the key since it was created, the latest first. */
  readonly txIds: readonly string[];
  /** Whether the transaction may have replaced a version of the key that FTL does not have. */
  readonly hasUnknown: boolean;
}

/** The valid writes and deletions of single keys. */
export interface KeyVersions {
  isDeletedBetween(key: StateKey, earlier: Position, later: Position): boolean;
  /** At most `limit` writes before the write at this position. */
  writesBefore(key: StateKey, position: Position, limit: number): EarlierWrites;
}

/** The versions in a ledger without contents. */
export const NO_VERSIONS: KeyVersions = {
  isDeletedBetween: () => false,
  writesBefore: () => ({ txIds: [], hasUnknown: false }),
};
