import type { WeierstrassPoint, WeierstrassPointCons } from '@noble/curves/abstract/weierstrass.js';
import { CUBE_ROOT, G1, type G1Point, G2, type G2Point, LATTICE } from './curve.ts';
import { FIELD_ORDER, GROUP_ORDER } from './parameters.ts';

/**
 * Verifiers hash points that they compute. Up to 3.1.5, Go encodes the point at infinity with the projective y that its computation left
 * behind, and a signer can steer a computation there. The verdict in an old ledger then depends on Go's exact sequence of additions and
 * doublings. `@noble/curves` has the same complete formulas (Renes, Costello and Batina), so the same sequence gives the same y. That is
 * why its version is pinned.
 */

/** Scalars range from 0 to the group order, inclusive. */
export interface Multiplier {
  times(point: G1Point, scalar: bigint): G1Point;
  /** a·p + b·q */
  sum(p: G1Point, a: bigint, q: G1Point, b: bigint): G1Point;
}

export const FAST: Multiplier = {
  times: (point, scalar) => point.multiplyUnsafe(scalar % GROUP_ORDER),
  sum: (p, a, q, b) => FAST.times(p, a).add(FAST.times(q, b)),
};

export const AS_GO: Multiplier = { times: bySplitScalar, sum: byJointWindows };

/** Multiplies with Go's sequence of operations, in windows of 4 bits. The point may lie outside G2. */
export function timesInG2(point: G2Point, scalar: bigint): G2Point {
  if (point.is0()) {
    return G2.ZERO;
  }
  const twice = point.double();
  const multiples = [point];
  while (multiples.length < 8) {
    multiples.push((multiples.at(-1) as G2Point).add(twice));
  }
  const { odd, excess } = madeOdd(point, scalar);
  const addends = oddDigits(odd, 4, bitLength(odd)).map((digit) =>
    withSign(multiples[Math.abs(digit) >> 1] as G2Point, digit),
  );
  return normalized(G2, horner(addends, 4).subtract(excess));
}

/** Go rounds down when it splits a scalar, where the library rounds to the nearest. */
function bySplitScalar(point: G1Point, scalar: bigint): G1Point {
  const [[a1, b1], [a2, b2]] = LATTICE;
  const first = (b2 * scalar) / GROUP_ORDER;
  const second = (-b1 * scalar) / GROUP_ORDER;
  const low = scalar - first * a1 - second * a2;
  const high = -first * b1 - second * b2;
  const { X, Y, Z } = normalized(G1, point);
  const image = new G1((X * CUBE_ROOT) % FIELD_ORDER, Y, Z);
  return byJointWindows(withSign(point, low), low < 0n ? -low : low, withSign(image, high), high < 0n ? -high : high);
}

/** Windows of 2 bits over both scalars at once. */
function byJointWindows(p: G1Point, a: bigint, q: G1Point, b: bigint): G1Point {
  const [twiceP, twiceQ] = [p.double(), q.double()];
  const known = new Map<number, G1Point>();
  /** @param i 1 or 3 @param j ±1 or ±3 */
  const combination = (i: number, j: number): G1Point => {
    let point = known.get(4 * i + j);
    if (point === undefined) {
      point = p.add(withSign(q, j));
      point = i === 3 ? point.add(twiceP) : point;
      point = Math.abs(j) === 3 ? point.add(withSign(twiceQ, j)) : point;
      known.set(4 * i + j, point);
    }
    return point;
  };
  const [left, right] = [madeOdd(p, a), madeOdd(q, b)];
  const bits = bitLength(left.odd + right.odd);
  const others = oddDigits(right.odd, 2, bits);
  const addends = oddDigits(left.odd, 2, bits).map((digit, at) =>
    withSign(combination(Math.abs(digit), Math.sign(digit) * (others[at] as number)), digit),
  );
  return normalized(G1, horner(addends, 2).subtract(left.excess.add(right.excess)));
}

/** The next odd scalar, and what it adds to the product. */
function madeOdd<T>(point: WeierstrassPoint<T>, scalar: bigint) {
  return scalar % 2n === 0n ? { odd: scalar + 1n, excess: point } : { odd: scalar + 2n, excess: point.double() };
}

/** An odd number in odd digits of either sign, the most significant first, with two more digits than `bits` need. */
function oddDigits(odd: bigint, width: number, bits: number): readonly number[] {
  const base = 2n ** BigInt(width);
  const digits: number[] = [];
  let rest = odd;
  while (digits.length <= Math.ceil(bits / width)) {
    const digit = (rest % (2n * base)) - base;
    digits.push(Number(digit));
    rest = (rest - digit) / base;
  }
  return [Number(rest), ...digits.toReversed()];
}

function horner<T>(addends: readonly WeierstrassPoint<T>[], doublings: number): WeierstrassPoint<T> {
  return addends.reduce((sum, addend) => {
    let shifted = sum;
    for (let count = 0; count < doublings; count++) {
      shifted = shifted.double();
    }
    return shifted.add(addend);
  });
}

function withSign<T>(point: WeierstrassPoint<T>, sign: number | bigint): WeierstrassPoint<T> {
  return sign < 0 ? point.negate() : point;
}

/** With z = 1. The point at infinity keeps its y. */
function normalized<T>(group: WeierstrassPointCons<T>, point: WeierstrassPoint<T>): WeierstrassPoint<T> {
  return point.is0() ? point : group.fromAffine(point.toAffine());
}

function bitLength(number: bigint): number {
  return number.toString(2).length;
}
