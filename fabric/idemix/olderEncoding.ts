import { hasChecksOf, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { G1, G2 } from './curve.ts';
import { CANONICAL, type Encoding, g1OrNull, g2Coordinates, g2OrNull } from './encoding.ts';
import { AS_GO, FAST, timesInG2 } from './multiplication.ts';
import { FIELD_ORDER, GROUP_ORDER, numberOf } from './parameters.ts';

/** BigInt has a maximum size, so a long scalar is reduced in parts. */
const PART_BYTES = 4096;

/**
 * The encoding from Fabric 2.5.6 to 3.1.5, which explains the verdicts in old ledgers. A point off the curve is the point at infinity.
 * Still earlier releases read only the first 32 bytes of a scalar.
 */
const LENIENT: Encoding = {
  /** Accepts any length. Go reduces only values above the group order, so the order itself is kept, and hashes differently from 0. */
  scalar(bytes) {
    let value = 0n;
    let isReduced = false;
    for (let at = 0; at < bytes.length; at += PART_BYTES) {
      const part = bytes.subarray(at, at + PART_BYTES);
      value = (value << BigInt(8 * part.length)) + numberOf(part);
      isReduced ||= value > GROUP_ORDER;
      value = isReduced ? value % GROUP_ORDER : value;
    }
    return value;
  },
  g1: (point, what) => g1OrNull(point, what) ?? G1.ZERO,
  /** Unlike in G1, coordinates are reduced. The subgroup is not checked. */
  g2: (point, what) => g2OrNull(g2Coordinates(point, what).map((part) => part % FIELD_ORDER)) ?? G2.ZERO,
  commitment(compute) {
    const point = compute(FAST);
    return point.is0() ? compute(AS_GO) : point;
  },
  commitmentInG2: (p, a, q, b) => timesInG2(p, a).add(timesInG2(q, b)),
};

export function encodingOf(rules: RuleSet): Encoding {
  return hasChecksOf(rules, '3.1.6') ? CANONICAL : LENIENT;
}
