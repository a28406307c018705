import type { ContentValue } from '#trace/record/contents.ts';
import type { Omission } from './omission.ts';

/** A key with its value, and the transaction that wrote it. */
export interface StateEntry {
  /** Escaped as in traces. */
  readonly key: string;
  readonly value: ContentValue;
  readonly txId: string;
  readonly block: number;
  readonly time: string;
  readonly creator: string | null;
}

/** The valid transactions of one channel, as far as a user may see them. */
export interface LedgerReader {
  /** The last block that was read. */
  readonly lastBlock: number;
  /** The chaincodes whose stored contents have a write or a call, sorted. System chaincodes are included. */
  chaincodes(): string[];
  /** The block of the last transaction before a time (ISO 8601), or 0. */
  blockBefore(time: string): number;
  /** The keys that exist after a block, sorted, in pages. Other work runs between the pages. */
  state(chaincode: string, block: number): AsyncIterable<readonly StateEntry[]>;
  /** Why writes up to a block may be missing. It does not cover masked and cut values, because each value says that itself. */
  omissions(chaincode: string, block: number): Omission[];
}
