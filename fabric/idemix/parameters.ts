/**
 * FP256BN, the 256-bit Barreto-Naehrig curve y² = x³ + 3 of ISO/IEC 15946-5. Up to 3.1.5, Fabric uses it for every Idemix MSP,
 * whatever curve the configuration names. Since then, it is the default.
 */

/** The name in an MSP's configuration. */
export const CURVE_ID = 'FP256BN_AMCL';

/** The curve's seed is the negative of this number. */
export const SEED = 0x6882f5c030b0a801n;
export const FIELD_ORDER = 36n * SEED ** 4n - 36n * SEED ** 3n + 24n * SEED ** 2n - 6n * SEED + 1n;
export const GROUP_ORDER = FIELD_ORDER - 6n * SEED ** 2n;
export const CURVE_B = 3n;
/** Size of a coordinate and of a scalar. */
export const NUMBER_BYTES = 32;

/** Reads an unsigned big-endian number. Empty input reads as 0. */
export function numberOf(bytes: Uint8Array): bigint {
  return BigInt(`0x0${Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('hex')}`);
}

export function bytesOf(number: bigint): Buffer {
  return Buffer.from(number.toString(16).padStart(2 * NUMBER_BYTES, '0'), 'hex');
}

export function isOnCurve(x: bigint, y: bigint): boolean {
  return x < FIELD_ORDER && y < FIELD_ORDER && (y * y - x * x * x - CURVE_B) % FIELD_ORDER === 0n;
}
