import { CodedError } from '#base/codedError.ts';
import { textOfError } from '#base/errorText.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { codeOf } from '../errors.ts';

/**
 * - `not_a_block`: the file is not a `common.Block`; `undecodable`: it starts like one, but is invalid;
 * - `data_hash_mismatch`: the data hash in the header does not match the transactions, so the block is not trustworthy;
 * - `no_channel`: no transaction contains a valid channel name; `too_large`: the block exceeds the size limit;
 * - `unreadable`: the file cannot be read; `torn_gzip`: the compressed data is incomplete or invalid;
 * - `torn_block`: a ledger file ends within a block; `fabric_x`: a block of Fabric-X.
 */
export type BlockErrorCode =
  | 'not_a_block'
  | 'undecodable'
  | 'data_hash_mismatch'
  | 'no_channel'
  | 'too_large'
  | 'unreadable'
  | 'torn_gzip'
  | 'torn_block'
  | 'fabric_x';

export class BlockError extends CodedError<BlockErrorCode> {
  override readonly name = 'BlockError';
}

/** Decodes a block that is read out of order. An invalid block becomes a dead letter only when it is later read in order. */
export function recordsOrNone(reading: Promise<StoredRecord[]>): Promise<StoredRecord[]> {
  return reading.catch((error: unknown) => (error instanceof BlockError ? [] : Promise.reject(error as Error)));
}

/** Converts an error of the file system or of decompression. */
export function readError(path: string, cause: unknown): BlockError {
  const code = codeOf(cause) ?? '';
  return new BlockError(code.startsWith('torn_') ? 'torn_gzip' : 'unreadable', `${path}: ${textOfError(cause)}`, {
    cause,
  });
}
