import { sha256Hex } from './sha256.ts';

const MAX_LITERAL = 4_096;

/** A text that equal bytes share. Large inputs are hashed, so that a cache that limits its entries also limits its keys' memory. */
export function cacheKey(bytes: Uint8Array): string {
  // No byte is read as this character, so no input has the key of another one's hash.
  return bytes.length > MAX_LITERAL
    ? `\u0100${sha256Hex(bytes)}`
    : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
}
