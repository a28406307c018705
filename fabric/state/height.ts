import { StateError } from './stateError.ts';

/** The position of a write: block number and position of the transaction in the block. */
export interface Height {
  readonly block: number;
  readonly tx: number;
}

/** Negative, zero or positive if `first` is below, equal to or above `second`. */
export function compareHeights(first: Height, second: Height): number {
  return first.block - second.block || first.tx - second.tx;
}

/** Fabric's `version.AreSame`: both are null, or both are equal. */
export function sameHeight(first: Height | null, second: Height | null): boolean {
  if (first === null || second === null) {
    return first === second;
  }
  return first.block === second.block && first.tx === second.tx;
}

/**
 * Fabric's order-preserving number: the count of its bytes in one byte, then the bytes in big-endian order without leading zeros
 * (common/ledger/util, `EncodeOrderPreservingVarUint64`).
 * @returns the offset after it
 */
export function writeOrderedNumber(to: Uint8Array, at: number, value: number): number {
  const next = at + orderedNumberSize(value);
  to[at] = next - at - 1;
  for (let index = next - 1, rest = value; index > at; index--, rest = Math.floor(rest / 256)) {
    to[index] = rest % 256;
  }
  return next;
}

export function orderedNumberSize(value: number): number {
  let size = 1;
  for (let rest = value; rest >= 1; rest = Math.floor(rest / 256)) {
    size++;
  }
  return size;
}

export function heightSize({ block, tx }: Height): number {
  return orderedNumberSize(block) + orderedNumberSize(tx);
}

/** Writes what {@link encodeHeight} returns. @returns the offset after it */
export function writeHeight(to: Uint8Array, at: number, { block, tx }: Height): number {
  return writeOrderedNumber(to, writeOrderedNumber(to, at, block), tx);
}

/** Encodes a height as two order-preserving numbers, as Fabric stores it and includes it in the commit hash. */
export function encodeHeight(height: Height): Uint8Array {
  const bytes = new Uint8Array(heightSize(height));
  writeHeight(bytes, 0, height);
  return bytes;
}

/**
 * Reads one order-preserving number at `at`.
 * @throws StateError `corrupt`
 */
export function readOrderedNumber(bytes: Uint8Array, at: number): { readonly value: number; readonly next: number } {
  const size = bytes[at];
  if (size === undefined || size > 8 || at + 1 + size > bytes.length) {
    throw new StateError('corrupt', 'truncated number in the database');
  }
  let value = 0;
  for (let index = at + 1; index <= at + size; index++) {
    value = value * 256 + (bytes[index] as number);
  }
  if (!Number.isSafeInteger(value)) {
    throw new StateError('corrupt', 'number in the database exceeds 2^53');
  }
  return { value, next: at + 1 + size };
}

/**
 * Reads what {@link encodeHeight} wrote.
 * @throws StateError `corrupt`
 */
export function decodeHeight(bytes: Uint8Array, at = 0): { readonly height: Height; readonly next: number } {
  const block = readOrderedNumber(bytes, at);
  const tx = readOrderedNumber(bytes, block.next);
  return { height: { block: block.value, tx: tx.value }, next: tx.next };
}
