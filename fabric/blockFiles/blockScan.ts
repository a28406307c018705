import { type BlockFiles, blockFileName } from './blockFiles.ts';
import { MAX_LENGTH_BYTES, MAX_RECORD_BYTES, recordLength } from './blockRecord.ts';
import { BlockStoreError } from './blockStoreError.ts';

/** The position of a record in the block files. */
export interface RecordPlace {
  readonly file: number;
  /** Offset of the length prefix. */
  readonly offset: number;
  /** Size of the length prefix in bytes. */
  readonly prefix: number;
  /** Size in bytes of the record after the prefix. */
  readonly length: number;
}

/** How the scan of a file ended: at the end of the file, or at bytes that are not a complete record. */
export interface ScanEnd {
  readonly offset: number;
  readonly torn: string | null;
}

/** Bytes to read from the start of a record: enough for the length, the block number and both hashes. */
const HEAD_BYTES = 128;
const WINDOW_BYTES = 256 * 1024;

/** Offset of the first byte after a record. */
export function endOf(place: RecordPlace): number {
  return place.offset + place.prefix + place.length;
}

/**
 * Scans the records of one file, from `from` to the end that the file had when the scan began. Yields the position of each record and the
 * first bytes of its body, and skips the rest of the body. Returns how the scan ended. Bytes that are not a record do not throw.
 */
export async function* scanFile(
  files: BlockFiles,
  file: number,
  from: number,
): AsyncGenerator<{ readonly place: RecordPlace; readonly head: Uint8Array }, ScanEnd> {
  const size = await files.size(file);
  let offset = from;
  let window: Uint8Array = new Uint8Array(0);
  let windowAt = 0;
  while (offset < size) {
    if (offset + Math.min(HEAD_BYTES, size - offset) > windowAt + window.length || offset < windowAt) {
      window = await files.readUpTo(file, offset, Math.min(WINDOW_BYTES, size - offset));
      windowAt = offset;
    }
    const at = offset - windowAt;
    const found = lengthAt(window.subarray(at, at + MAX_LENGTH_BYTES));
    if (typeof found === 'string') {
      return { offset, torn: found };
    }
    const place: RecordPlace = { file, offset, prefix: found.size, length: found.length };
    if (endOf(place) > size) {
      return { offset, torn: `a record of ${found.length} bytes exceeds the end of the file` };
    }
    const body = at + found.size;
    yield { place, head: window.subarray(body, body + Math.min(HEAD_BYTES - found.size, found.length)) };
    offset = endOf(place);
  }
  return { offset, torn: null };
}

function lengthAt(head: Uint8Array): { readonly length: number; readonly size: number } | string {
  try {
    const found = recordLength(head);
    if (found === null) {
      return 'unexpected end of file in the length of a record';
    }
    return found.length === 0 || found.length > MAX_RECORD_BYTES
      ? `invalid record length of ${found.length} bytes`
      : found;
  } catch (error) {
    if (error instanceof BlockStoreError) {
      return error.message;
    }
    throw error;
  }
}

/** The text for a position in errors and recovery reports. */
export function nameOf(file: number, offset: number): string {
  return `${blockFileName(file)} at byte ${offset}`;
}
