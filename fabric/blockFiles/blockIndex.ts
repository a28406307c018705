import type { EnvelopePlace } from './blockRecord.ts';
import type { RecordPlace } from './blockScan.ts';
import type { TxLocation } from './blockReader.ts';

/** The index entry of one block. */
export interface IndexedBlock {
  readonly number: number;
  readonly hash: Uint8Array;
  readonly previousHash: Uint8Array;
  readonly place: RecordPlace;
  readonly envelopes: readonly EnvelopePlace[];
  /** One ID per envelope, or none if the IDs are not indexed. */
  readonly txIds: readonly string[];
  /** One validation code per ID. */
  readonly codes: readonly number[];
}

/** `before_snapshot` stands for an ID that was imported from a snapshot, because its block is unknown. */
export type KnownTx = TxLocation | 'before_snapshot';

/** Finds blocks and transactions in block files. */
export interface BlockIndex {
  place(number: number): Promise<RecordPlace | null>;
  /** The envelope's position, relative to the first byte of its record, or null if the block or envelope does not exist. */
  envelopePlace(number: number, index: number): Promise<(EnvelopePlace & { readonly record: RecordPlace }) | null>;
  numberOf(hash: Uint8Array): Promise<number | null>;
  transaction(txId: string): Promise<KnownTx | null>;
  hasTransactions(txIds: readonly string[]): Promise<readonly boolean[]>;
  close(): Promise<void>;
}
