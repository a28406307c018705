import { readVarint } from '#base/varint.ts';

/** The number of bytes that `looksLikeBlock` needs. */
export const BLOCK_HEAD_BYTES = 256;

const HASH_BYTES = 32;

/**
 * Returns whether the bytes start like a `common.Block`: a header with number, previous hash and data hash (32 bytes each), then the data.
 * It only checks the first 100 bytes, so the rest may still be invalid.
 */
export function looksLikeBlock(bytes: Uint8Array): boolean {
  // Field 1, length-delimited: the header.
  if (bytes[0] !== 0x0a) {
    return false;
  }
  const length = bytes[1] ?? 0;
  const end = 2 + length;
  // The header has 34 bytes in block 0, and at most 79 with a 10-byte number and two hashes.
  if (length < HASH_BYTES + 2 || length > 79 || bytes.length < end + 1) {
    return false;
  }
  let pos = 2;
  if (bytes[pos] === 0x08) {
    const cursor = { at: pos + 1 };
    if (!Number.isFinite(readVarint(bytes, cursor))) {
      return false;
    }
    pos = cursor.at;
  }
  for (const tag of [0x12, 0x1a]) {
    if (bytes[pos] === tag && bytes[pos + 1] === HASH_BYTES) {
      pos += 2 + HASH_BYTES;
    } else if (tag === 0x1a) {
      return false;
    }
  }
  return pos === end && bytes[end] === 0x12;
}
