import { crc32 } from 'node:zlib';

/**
 * A record of the write-ahead log, the pending log, the payload store or a snapshot file. On disk, with big-endian numbers:
 *
 * ```
 * CRC-32 of the rest (4) | length of data (4) | position (6) | epoch (6) | kind (1) | data
 * ```
 */
export interface LogRecord {
  /** Below 16. Each type of file defines its own kinds. */
  readonly kind: number;
  /** A Raft index, the sequence of a message, or the end of a payload's lease. */
  readonly position: number;
  /** A Raft term, the sequence of a configuration, or a ledger height. */
  readonly epoch: number;
  readonly data: Uint8Array;
}

export interface DecodedRecords {
  /** The intact records from the start. Their data are views into the input. */
  readonly records: readonly LogRecord[];
  /** The offset after the last of them. */
  readonly end: number;
  /** What follows: nothing, the remains of an interrupted write, or bytes that changed after they were written. */
  readonly rest: 'none' | 'torn' | 'damaged';
}

const HEADER_BYTES = 21;
const NUMBER_BYTES = 6;
const MAX_KIND = 15;
const SECTOR_BYTES = 512;

/** The record's size on disk. */
export function recordBytes({ data }: LogRecord): number {
  return HEADER_BYTES + data.length;
}

/** Returns the parts to write one after the other. The data are not copied. */
export function encodeRecords(records: readonly LogRecord[]): Uint8Array[] {
  const parts: Uint8Array[] = [];
  for (const { kind, position, epoch, data } of records) {
    const header = Buffer.allocUnsafe(HEADER_BYTES);
    header.writeUInt32BE(data.length, 4);
    header.writeUIntBE(position, 8, NUMBER_BYTES);
    header.writeUIntBE(epoch, 14, NUMBER_BYTES);
    header[20] = kind;
    const checksum = crc32(header.subarray(4));
    parts.push(header);
    if (data.length === 0) {
      // Skip empty data, because zlib restarts the checksum if it is given an empty array that has no backing memory.
      header.writeUInt32BE(checksum, 0);
    } else {
      header.writeUInt32BE(crc32(data, checksum), 0);
      parts.push(data);
    }
  }
  return parts;
}

export function decodeRecords(bytes: Buffer): DecodedRecords {
  const records: LogRecord[] = [];
  let at = 0;
  while (isIntact(bytes, at)) {
    records.push(recordAt(bytes, at));
    at = claimedEnd(bytes, at);
  }
  if (at === bytes.length) {
    return { records, end: at, rest: 'none' };
  }
  return { records, end: at, rest: isTorn(bytes, at) ? 'torn' : 'damaged' };
}

/** The record at the start of the bytes; null if it is damaged. */
export function intactRecord(bytes: Buffer): LogRecord | null {
  return isIntact(bytes, 0) ? recordAt(bytes, 0) : null;
}

/** Encodes a list of numbers as the data of a record. */
export function packNumbers(numbers: readonly number[]): Uint8Array {
  const bytes = Buffer.allocUnsafe(numbers.length * NUMBER_BYTES);
  for (const [index, number] of numbers.entries()) {
    bytes.writeUIntBE(number, index * NUMBER_BYTES, NUMBER_BYTES);
  }
  return bytes;
}

export function unpackNumbers(data: Uint8Array): number[] {
  const bytes = Buffer.from(data.buffer, data.byteOffset, data.length);
  const length = Math.floor(data.length / NUMBER_BYTES);
  return Array.from({ length }, (_, index) => bytes.readUIntBE(index * NUMBER_BYTES, NUMBER_BYTES));
}

function recordAt(bytes: Buffer, at: number): LogRecord {
  return {
    kind: bytes[at + 20] as number,
    position: bytes.readUIntBE(at + 8, NUMBER_BYTES),
    epoch: bytes.readUIntBE(at + 14, NUMBER_BYTES),
    data: bytes.subarray(at + HEADER_BYTES, claimedEnd(bytes, at)),
  };
}

function claimedEnd(bytes: Buffer, at: number): number {
  return at + HEADER_BYTES > bytes.length ? Infinity : at + HEADER_BYTES + bytes.readUInt32BE(at + 4);
}

function isIntact(bytes: Buffer, at: number): boolean {
  const end = claimedEnd(bytes, at);
  return (
    end <= bytes.length &&
    (bytes[at + 20] as number) <= MAX_KIND &&
    crc32(bytes.subarray(at + 4, end)) === bytes.readUInt32BE(at)
  );
}

/**
 * Whether an interrupted write explains the bad record at `start`. Such a write leaves a file that ends early or, after a power failure,
 * sectors of zeros. A damaged length also points beyond the end of the file, but intact records follow it.
 */
function isTorn(bytes: Buffer, start: number): boolean {
  let next = start + 1;
  while (next < bytes.length && !isIntact(bytes, next)) {
    next++;
  }
  if (next === bytes.length && claimedEnd(bytes, start) > bytes.length) {
    return true;
  }
  for (let from = start; from < next; ) {
    const to = from - (from % SECTOR_BYTES) + SECTOR_BYTES;
    // Intact records are dropped only if the zeros end at a sector boundary. Zeros in a transaction's data can end anywhere.
    if (bytes.subarray(from, to).every((byte) => byte === 0) && (next === bytes.length || bytes[to] !== 0)) {
      return true;
    }
    from = to;
  }
  return false;
}
