import type { BlockParts } from '#fabric/protos/blockEncoder.ts';
import type { ChannelResults } from '#trace/checkpoints/verificationMarks.ts';
import type { StoredRecord } from '#trace/record/record.ts';

// Everything here can be sent to another thread.

/** Where a block comes from. */
export interface Origin {
  /** Names the node's ledger or the folder, also after a restart. */
  readonly copy: string;
  /** The file or the node, if that says more. */
  readonly source?: string | undefined;
}

/**
 * - `collected`: the usual case. `restored`: from JSON, which loses the bytes of a configuration.
 * - `context`: it is checked and compared, but its transactions wait until it is read in its order.
 */
export type Taking = 'collected' | 'restored' | 'context';

export interface Delivered<Block extends BlockParts = BlockParts> extends Origin {
  readonly channel: string;
  readonly block: Block;
  readonly taking: Taking;
}

/** A copy has something else than the next block after this one. */
export interface Damage extends Origin {
  readonly channel: string;
  readonly after: number;
  readonly reason: 'unreadable' | 'order';
}

export interface VerifierReport {
  /** Changes if the verifier has lost what it knew. */
  readonly id: string;
  /** Those that have changed. `wanted` are blocks that could be validated further if they were read again. */
  readonly channels: readonly { readonly name: string; readonly results: ChannelResults; readonly wanted: number[] }[];
  /** The records of the faults that no earlier report had, and the number of the last. */
  readonly faults: readonly StoredRecord[];
  readonly lastFault: number;
}

export interface VerifierSetUp {
  /** Null for a file that ends with the verifier. */
  readonly path: string | null;
  /** The verifiers that have reported to the store, each with the number of its last stored fault. */
  readonly stored: ReadonlyMap<string, number>;
}

/** Reads an earlier block from any source; null if none has it. */
export type FetchBlock = (channel: string, number: number) => Promise<Delivered | null>;

/** Takes one call at a time. */
export interface Verifier {
  take(items: readonly (Delivered | Damage)[]): Promise<VerifierReport>;
  /** Retention: forgets the names of keys and the details of faults from before a time, in milliseconds. */
  expire(before: number): Promise<VerifierReport>;
  close(): Promise<void>;
}

export type OpenVerifier = (setUp: VerifierSetUp, fetch: FetchBlock) => Promise<Verifier>;
