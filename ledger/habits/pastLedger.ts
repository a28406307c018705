import type { RecordGroup } from './answers.ts';
import type { Fields } from './recordFields.ts';
import type { FirstUse, Tally } from './tally.ts';

// What counting needs to know about a transaction and about the ledger before it.

export const MAX_WRITES = 20;
export const MAX_HISTORY = 16;
export const MAX_CASE_KEYS = 6;

/** A key as the last known write left it. */
export interface KnownRecord {
  readonly id: number;
  readonly key: string;
  readonly caseId: string;
  /** Equal groups are one object. */
  readonly group: RecordGroup;
  /** Of the last known write, or 0. */
  readonly place: number;
  /** Null if the record does not exist. */
  readonly fields: Fields | null;
  /** The functions that wrote the key. Null if they are too many, or if one may be missing. */
  readonly history: readonly string[] | null;
  readonly wasDeleted: boolean;
}

export interface ExaminedWrite {
  readonly record: KnownRecord;
  /** Null if the record did not exist, and undefined if that is unknown. */
  readonly before: Fields | null | undefined;
  readonly after: Fields | null;
}

export interface ExaminedTransaction {
  readonly chaincode: string;
  readonly function: string;
  readonly signer: string | null;
  readonly time: string | null;
  readonly writes: readonly ExaminedWrite[];
  readonly hasAllWrites: boolean;
  readonly event: { readonly group: RecordGroup; readonly fields: Fields } | null;
}

/** The ledger just before the examined transaction. */
export interface PastLedger {
  /** Whether no earlier step of any case can be missing. */
  isComplete(): boolean;
  /** Whether no write of the record can be missing since the last known one. */
  isCurrent(record: KnownRecord): boolean;
  caseRecords(caseId: string): readonly KnownRecord[];
  /** The records of a chaincode that the transaction read without writing them. */
  readRecords(chaincode: string): readonly KnownRecord[];
  /** Returns the first use of a value in a field. If there is none, this use becomes the first, and the result is null. */
  claim(field: Tally, text: string, record: number): FirstUse | null;
}
