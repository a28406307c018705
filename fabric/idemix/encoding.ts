import { createHash } from 'node:crypto';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { G1, type G1Point, G2, type G2Point } from './curve.ts';
import type { G1_POINT, G2_POINT } from './messages.ts';
import { bytesOf, FIELD_ORDER, GROUP_ORDER, isOnCurve, NUMBER_BYTES, numberOf } from './parameters.ts';
import type { Message } from './schemaMessage.ts';

/** Points and scalars as Fabric reads and hashes them from 2.5.6 on. Earlier releases read the first 32 bytes of a scalar. */

/** BigInt has a maximum size, so a long scalar is reduced in parts. */
const PART_BYTES = 4096;

/** Accepts any length. Go reduces only values above the group order, so the order itself is kept, and hashes differently from 0. */
export function readScalar(bytes: Uint8Array): bigint {
  let value = 0n;
  let isReduced = false;
  for (let at = 0; at < bytes.length; at += PART_BYTES) {
    const part = bytes.subarray(at, at + PART_BYTES);
    value = (value << BigInt(8 * part.length)) + numberOf(part);
    isReduced ||= value > GROUP_ORDER;
    value = isReduced ? value % GROUP_ORDER : value;
  }
  return value;
}

/** Whether a proof's challenge is the expected one. It may have leading zeros, but is not reduced. */
export function isChallenge(bytes: Uint8Array, expected: bigint): boolean {
  const leading = bytes.subarray(0, -NUMBER_BYTES);
  return leading.every((byte) => byte === 0) && numberOf(bytes.subarray(leading.length)) === expected;
}

export function hashToScalar(...parts: readonly Uint8Array[]): bigint {
  return numberOf(parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest()) % GROUP_ORDER;
}

/** @throws ProtoError */
export function readG1(point: Message<typeof G1_POINT> | null, what: string): G1Point {
  const [x, y] = [coordinate(point?.x, what), coordinate(point?.y, what)];
  return isOnCurve(x, y) ? G1.fromAffine({ x, y }) : G1.ZERO;
}

/** Unlike in G1, coordinates are reduced. A point that is not on the twist is the point at infinity. @throws ProtoError */
export function readG2(point: Message<typeof G2_POINT> | null, what: string): G2Point {
  const part = (name: keyof typeof G2_POINT) => coordinate(point?.[name], what) % FIELD_ORDER;
  const [x, y] = [
    { c0: part('xa'), c1: part('xb') },
    { c0: part('ya'), c1: part('yb') },
  ];
  const { Fp } = G2;
  return Fp.eql(Fp.sqr(y), Fp.add(Fp.mul(Fp.sqr(x), x), G2.CURVE().b)) ? G2.fromAffine({ x, y }) : G2.ZERO;
}

function coordinate(bytes: Uint8Array | undefined, what: string): bigint {
  if (bytes?.length !== NUMBER_BYTES) {
    throw new ProtoError('malformed', what, `expected a point with coordinates of ${NUMBER_BYTES} bytes`);
  }
  return numberOf(bytes);
}

const UNCOMPRESSED = Uint8Array.of(4);

/** See `multiplication.ts` for the point at infinity. */
export function g1Bytes(point: G1Point): Uint8Array {
  const { x, y } = point.is0() ? { x: point.X, y: point.Y } : point.toAffine();
  return Buffer.concat([UNCOMPRESSED, bytesOf(x), bytesOf(y)]);
}

export function g2Bytes(point: G2Point): Uint8Array {
  const { x, y } = point.is0() ? { x: point.X, y: point.Y } : point.toAffine();
  return Buffer.concat([x.c0, x.c1, y.c0, y.c1].map(bytesOf));
}

/** Runs a check, and treats undecodable bytes as a failure of the check. @returns the reason; null if it passes */
export function reasonOf(check: () => string | null): string | null {
  try {
    return check();
  } catch (error) {
    if (error instanceof ProtoError) {
      return error.message;
    }
    throw error;
  }
}
