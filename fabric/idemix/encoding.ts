import { createHash } from 'node:crypto';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { G1, type G1Point, G2, type G2Point } from './curve.ts';
import type { G1_POINT, G2_POINT } from './messages.ts';
import { FAST, type Multiplier } from './multiplication.ts';
import { bytesOf, FIELD_ORDER, GROUP_ORDER, isOnCurve, NUMBER_BYTES, numberOf } from './parameters.ts';
import type { Message } from './schemaMessage.ts';

/** How a release of Fabric reads scalars and points, and which form of a computed point it hashes. Readers throw ProtoError. */
export interface Encoding {
  scalar(bytes: Uint8Array, what: string): bigint;
  g1(point: Message<typeof G1_POINT> | null, what: string): G1Point;
  g2(point: Message<typeof G2_POINT> | null, what: string): G2Point;
  /** Computes a point that will be hashed. */
  commitment(compute: (multiplier: Multiplier) => G1Point): G1Point;
  /** a·p + b·q, to be hashed. */
  commitmentInG2(p: G2Point, a: bigint, q: G2Point, b: bigint): G2Point;
}

/** From Fabric 3.1.6 on, each value has one encoding, and no input may be the point at infinity. */
export const CANONICAL: Encoding = {
  scalar(bytes, what) {
    const value = bytes.length === NUMBER_BYTES ? numberOf(bytes) : GROUP_ORDER;
    if (value >= GROUP_ORDER) {
      throw new ProtoError('malformed', what, `expected a number of ${NUMBER_BYTES} bytes below the group order`);
    }
    return value;
  },
  g1: (point, what) => required(g1OrNull(point, what), what),
  g2(point, what) {
    const parts = g2Coordinates(point, what);
    const found = parts.every((part) => part < FIELD_ORDER) ? g2OrNull(parts) : null;
    return required(found?.isTorsionFree() === true ? found : null, what);
  },
  commitment(compute) {
    const point = compute(FAST);
    return point.is0() ? G1.ZERO : point;
  },
  commitmentInG2(p, a, q, b) {
    const point = p.multiplyUnsafe(a).add(q.multiplyUnsafe(b));
    return point.is0() ? G2.ZERO : point;
  },
};

function required<Point>(point: Point | null, what: string): Point {
  if (point === null) {
    throw new ProtoError('malformed', what, 'a point is not in its group on the curve FP256BN');
  }
  return point;
}

/** Null if the point is not on the curve. @throws ProtoError */
export function g1OrNull(point: Message<typeof G1_POINT> | null, what: string): G1Point | null {
  const [x, y] = [coordinate(point?.x, what), coordinate(point?.y, what)];
  return isOnCurve(x, y) ? G1.fromAffine({ x, y }) : null;
}

/** @throws ProtoError */
export function g2Coordinates(point: Message<typeof G2_POINT> | null, what: string): readonly bigint[] {
  return [point?.xa, point?.xb, point?.ya, point?.yb].map((bytes) => coordinate(bytes, what));
}

/** Null if the point is not on the twist. */
export function g2OrNull([xa = 0n, xb = 0n, ya = 0n, yb = 0n]: readonly bigint[]): G2Point | null {
  const x = { c0: xa, c1: xb };
  const y = { c0: ya, c1: yb };
  const { Fp } = G2;
  return Fp.eql(Fp.sqr(y), Fp.add(Fp.mul(Fp.sqr(x), x), G2.CURVE().b)) ? G2.fromAffine({ x, y }) : null;
}

function coordinate(bytes: Uint8Array | undefined, what: string): bigint {
  if (bytes?.length !== NUMBER_BYTES) {
    throw new ProtoError('malformed', what, `expected a point with coordinates of ${NUMBER_BYTES} bytes`);
  }
  return numberOf(bytes);
}

/** Whether a proof's challenge is the expected one. It is not reduced. */
export function isChallenge(bytes: Uint8Array, expected: bigint): boolean {
  const leading = bytes.subarray(0, -NUMBER_BYTES);
  return leading.every((byte) => byte === 0) && numberOf(bytes.subarray(leading.length)) === expected;
}

export function hashToScalar(...parts: readonly Uint8Array[]): bigint {
  return numberOf(parts.reduce((hash, part) => hash.update(part), createHash('sha256')).digest()) % GROUP_ORDER;
}

const UNCOMPRESSED = Uint8Array.of(4);

/** The point at infinity keeps its projective coordinates: see `multiplication.ts`. */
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
