import type { PolicyWrite } from './keyPolicy.ts';

/** A key in its channel. `key` is written as in traces: unprintable characters as `\u0000`, and a backslash doubled. */
export interface KeyInChannel {
  /** The chaincode that owns the key. */
  readonly namespace: string;
  /** Set for private data. `key` is then the hash of the key in hex. */
  readonly collection?: string | undefined;
  readonly key: string;
}

export interface KeyRead extends KeyInChannel {
  /** `block:position` of the write that was read, or null if the key did not exist. */
  readonly version: string | null;
}

export interface KeyChange extends KeyInChannel {
  /** `policy`: only the key's endorsement policy changed. That gives it a new version too. */
  readonly action: 'write' | 'delete' | 'policy';
  /** The deletion of a private key also orders peers to purge its earlier values. */
  readonly isPurge?: true;
  /** Absent if the transaction left the key's own endorsement policy as it was, or deleted the key. */
  readonly policy?: PolicyWrite;
  /** The SHA-256 of a private value. Absent if an earlier release collected the block. */
  readonly valueHash?: string;
}

/** A query from `startKey` to the exclusive `endKey`. An empty end is open. Records do not list the keys that it returned. */
export interface RangeQuery {
  readonly namespace: string;
  readonly startKey: string;
  readonly endKey: string;
}

/** The keys that a transaction read and wrote, or would have written if it were valid. */
export interface KeySet {
  readonly channel: string;
  readonly txId: string;
  /** Position in the channel. For a transaction that was ordered twice, the position of the valid copy, or else of the first. */
  readonly block: number;
  readonly index: number;
  /** The keys read, without the chaincode's definition, which every transaction reads. */
  readonly reads: readonly KeyRead[];
  readonly writes: readonly KeyChange[];
  readonly ranges: readonly RangeQuery[];
  /** Size of the envelope. Null if an earlier release collected the block. */
  readonly bytes: number | null;
  /** The client's timestamp. Absent if the block was not collected. */
  readonly clientTime?: string;
  /** Keys are missing: a list was cut, or the block was not collected and `reads` has only the conflict that a peer logged. */
  readonly truncated: boolean;
}

/** Maximum number of transactions in one call of `keySets`. */
export const MAX_KEY_SETS = 1000;

/** Roughly the bytes that these sets take in memory. */
export const keySetBytes = (sets: readonly (KeySet | null)[]): number =>
  sets.reduce((sum, set) => sum + (set === null ? 0 : 100 * (set.reads.length + set.writes.length)), 0);

export const isSameKey = (a: KeyInChannel, b: KeyInChannel): boolean =>
  a.key === b.key && a.namespace === b.namespace && a.collection === b.collection;
