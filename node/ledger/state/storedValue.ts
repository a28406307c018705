import {
  decodeHeight,
  type Height,
  heightSize,
  orderedNumberSize,
  readOrderedNumber,
  writeHeight,
  writeOrderedNumber,
} from '#fabric/state/height.ts';
import type { VersionedValue } from '#fabric/state/stateReader.ts';
import { StateError } from '#fabric/state/stateError.ts';

/** Encodes a value for LevelDB: version, length of the metadata plus one (0: none), metadata, value. The result may share its memory with other buffers. */
export function encodeStoredValue(value: Uint8Array, metadata: Uint8Array | null, version: Height): Uint8Array {
  const marker = metadata === null ? 0 : metadata.length + 1;
  const head = heightSize(version) + orderedNumberSize(marker);
  const bytes = Buffer.allocUnsafe(head + (metadata?.length ?? 0) + value.length);
  writeOrderedNumber(bytes, writeHeight(bytes, 0, version), marker);
  if (metadata !== null) {
    bytes.set(metadata, head);
  }
  bytes.set(value, bytes.length - value.length);
  return bytes;
}

/** @throws StateError `corrupt` */
export function decodeStoredValue(bytes: Uint8Array): VersionedValue {
  const { height, next } = decodeHeight(bytes);
  const size = readOrderedNumber(bytes, next);
  if (size.value === 0) {
    return { value: view(bytes, size.next, bytes.length), metadata: null, version: height };
  }
  const end = size.next + size.value - 1;
  if (end > bytes.length) {
    throw new StateError('corrupt', 'truncated metadata in the database');
  }
  return { value: view(bytes, end, bytes.length), metadata: view(bytes, size.next, end), version: height };
}

/** A plain Uint8Array over the same memory, regardless of the kind of buffer that LevelDB returns. */
function view(bytes: Uint8Array, start: number, end: number): Uint8Array {
  return new Uint8Array(bytes.buffer, bytes.byteOffset + start, end - start);
}
