import { blsBasic } from '@noble/curves/abstract/bls.js';
import { Field } from '@noble/curves/abstract/modular.js';
import {
  type Fp2 as Fp2Element,
  type Fp12 as Fp12Element,
  psiFrobenius,
  tower12,
} from '@noble/curves/abstract/tower.js';
import { type WeierstrassPoint, weierstrass } from '@noble/curves/abstract/weierstrass.js';
import { CURVE_B, FIELD_ORDER, GROUP_ORDER, SEED } from './parameters.ts';

/** The groups and the pairing of FP256BN, as parameters for the generic code of `@noble/curves`. */

export type G1Point = WeierstrassPoint<bigint>;
export type G2Point = WeierstrassPoint<Fp2Element>;

/** G2 lies on the multiplicative twist by 1 + i. */
const TWIST_B: Fp2Element = { c0: CURVE_B, c1: CURVE_B };

const tower: ReturnType<typeof tower12> = tower12({
  ORDER: FIELD_ORDER,
  X_LEN: SEED.toString(2).length,
  FP2_NONRESIDUE: [1n, 1n],
  Fp2mulByB: (value) => tower.Fp2.mul(value, TWIST_B),
  Fp12finalExponentiate: finalExponentiation,
});
const { Fp, Fp2, Fp6, Fp12 } = tower;
const Fr = Field(GROUP_ORDER);

/** Multiplying x by this cube root of unity multiplies a point of G1 by a fixed scalar. */
export const CUBE_ROOT = 18n * SEED ** 3n - 18n * SEED ** 2n + 9n * SEED - 2n;
/** Two short vectors by which a scalar is split into halves for that endomorphism. */
export const LATTICE: [[bigint, bigint], [bigint, bigint]] = [
  [2n * SEED - 1n, -(6n * SEED ** 2n - 4n * SEED + 1n)],
  [6n * SEED ** 2n - 2n * SEED, 2n * SEED - 1n],
];

export const G1 = weierstrass(
  { p: FIELD_ORDER, n: GROUP_ORDER, h: 1n, a: 0n, b: CURVE_B, Gx: 1n, Gy: 2n },
  { Fp, Fn: Fr, endo: { beta: CUBE_ROOT, basises: LATTICE } },
);

export const G2 = weierstrass(
  {
    p: Fp2.ORDER,
    n: GROUP_ORDER,
    h: 2n * FIELD_ORDER - GROUP_ORDER,
    a: Fp2.ZERO,
    b: TWIST_B,
    Gx: {
      c0: 0xfe0c3350b4c96c2028560f577c28913ace1c539a12bf843cd22616b689c09efbn,
      c1: 0x4ea66057738ac054db5ae1c637d813b924dd78e287d03589d269ed34a37e6a2bn,
    },
    Gy: {
      c0: 0x702046e7c542a3b376770d75124e3e51efcb24758d615848e909b481bedc27ffn,
      c1: 0x0554e3bcd388c29042eea649297eb29f8b4cbe80821a98b3e01281114aad049bn,
    },
  },
  { Fp: Fp2, Fn: Fr },
);

const { psi } = psiFrobenius(Fp, Fp2, Fp2.inv(Fp2.NONRESIDUE));

const pairing = blsBasic({ Fp, Fr, Fp2, Fp6, Fp12 }, G1, G2, {
  ateLoopSize: 6n * SEED - 2n,
  xNegative: true,
  twistType: 'multiplicative',
  // The two last lines of the optimal ate pairing. Their signs are reversed, because the library conjugates the result after them.
  postPrecompute: (Rx, Ry, Rz, Qx, Qy, addLine) => {
    const [x, y] = psi(Qx, Qy);
    const sum = addLine(Rx, Ry, Rz, x, Fp2.neg(y));
    addLine(sum.Rx, sum.Ry, sum.Rz, ...psi(x, y));
  },
});

const linesOfPoints = new WeakMap<G2Point, ReturnType<typeof pairing.utils.calcPairingPrecomputes>>();

/** Whether e(left, key) = e(right, generator of G2). Like Go, it accepts points at infinity and does not check the key's subgroup. */
export function isPairingEqual(left: G1Point, key: G2Point, right: G1Point): boolean {
  const pairs = [[left, key] as const, [right.negate(), G2.BASE] as const].filter(([p, q]) => !p.is0() && !q.is0());
  const product = pairing.millerLoopBatch(
    pairs.map(([p, q]) => {
      const lines = linesOfPoints.get(q) ?? pairing.utils.calcPairingPrecomputes(q);
      linesOfPoints.set(q, lines);
      const { x, y } = p.toAffine();
      return [lines, x, y];
    }),
  );
  return !Fp12.is0(product) && Fp12.eql(finalExponentiation(product), Fp12.ONE);
}

/** Raises to the power (p¹² − 1) / n, as in Scott et al., "On the final exponentiation for calculating pairings". */
function finalExponentiation(value: Fp12Element): Fp12Element {
  const product = (...factors: Fp12Element[]) => factors.reduce((all, one) => Fp12.mul(all, one));
  const frobenius = (one: Fp12Element, power: number) => Fp12.frobeniusMap(one, power);
  // After the first two steps, the conjugate is the inverse.
  const inverse = (one: Fp12Element) => Fp12.conjugate(one);
  const toSeed = (one: Fp12Element) => inverse(Fp12['_cyclotomicExp'](one, SEED));
  const unitary = Fp12.div(inverse(value), value);
  const m = product(frobenius(unitary, 2), unitary);
  const m1 = toSeed(m);
  const m2 = toSeed(m1);
  const m3 = toSeed(m2);
  const y0 = product(frobenius(m, 1), frobenius(m, 2), frobenius(m, 3));
  const y4 = inverse(product(m1, frobenius(m2, 1)));
  const y6 = inverse(product(m3, frobenius(m3, 1)));
  const a = product(y6, y6, y4, inverse(m2));
  const b = product(a, inverse(frobenius(m1, 1)), inverse(m2));
  const c = Fp12.sqr(product(b, b, a, frobenius(m2, 2)));
  return product(Fp12.sqr(product(c, inverse(m))), c, y0);
}
