import type { ContentValue } from '#trace/record/contents.ts';
import type { KeyWrites } from '../changes/keyWrites.ts';
import type { Period, TimeRange } from '../time/period.ts';
import type { KeyVersions } from './keyVersions.ts';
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

export interface KeyLookup {
  /** One key after a block. Null if it is deleted, and undefined if no write of it is known. */
  entry(chaincode: string, key: string, block: number): StateEntry | null | undefined;
  /** The last value that a key has had up to a block, even if it was deleted afterwards. */
  lastEntry(chaincode: string, key: string, block: number): StateEntry | undefined;
}

/** The valid transactions of one channel, as far as a user may see them. */
export interface LedgerReader {
  /** The last block that was read. */
  readonly lastBlock: number;
  /** The chaincodes whose stored contents have a write or a call, sorted. System chaincodes are included. */
  chaincodes(): string[];
  /**
   * The blocks of a time range. Every question by date gets its blocks here.
   * @param chaincode the chaincode that the question is about, or null for any
   */
  period(range: TimeRange, chaincode: string | null): Period;
  /** The time by which periods choose a block, in microseconds. Null if nothing dates it. */
  timeOf(block: number): number | null;
  readonly versions: KeyVersions;
  readonly writes: KeyWrites;
  /** The keys that exist after a block, sorted, in pages. Other work runs between the pages. */
  state(chaincode: string, block: number): AsyncIterable<readonly StateEntry[]>;
  /**
   * Why writes from `first` (0) to `block` may be missing. It does not cover masked and cut values, because each says that itself.
   * @param block Infinity for the present state, which also lacks the blocks that only logs show so far
   */
  omissions(chaincode: string, block: number, first?: number): Omission[];
}
