import { hash } from 'node:crypto';

/** A reused buffer for joining the parts, because allocating a buffer costs as much as hashing a few kilobytes. */
const scratch = new Uint8Array(16 * 1024);

/** The digest of the parts one after the other. Text is hashed as UTF-8. */
export function sha256(...parts: readonly Uint8Array[] | [text: string]): Uint8Array {
  const digest = hash('sha256', joined(parts), 'buffer');
  return new Uint8Array(digest.buffer, digest.byteOffset, digest.byteLength);
}

export function sha256Hex(...parts: readonly Uint8Array[] | [text: string]): string {
  return hash('sha256', joined(parts), 'hex');
}

function joined(parts: readonly Uint8Array[] | [text: string]): Uint8Array | string {
  if (parts.length === 1) {
    return parts[0];
  }
  let length = 0;
  for (const part of parts as readonly Uint8Array[]) {
    if (length + part.length > scratch.length) {
      return Buffer.concat(parts as readonly Uint8Array[]);
    }
    scratch.set(part, length);
    length += part.length;
  }
  return scratch.subarray(0, length);
}
