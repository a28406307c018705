import type { common } from '@hyperledger/fabric-protos';

/** Rules that the 1.x and 2.0 chaincode lifecycles share. Validation of old blocks depends on them, so they must never change. */

export const CHAINCODE_NAME = /^[a-zA-Z0-9]+(?:[-_][a-zA-Z0-9]+)*$/;
export const CHAINCODE_VERSION = /^[A-Za-z0-9_.+-]+$/;
/** The system chaincodes of Fabric 1.x. No other chaincode may have their names. */
export const RESERVED_NAMES: ReadonlySet<string> = new Set(['cscc', 'escc', 'lscc', 'qscc', 'vscc']);

/** The first threshold other than 1 in a rule; null if the rule consists only of ORs, which is required of a collection's member policy. */
export function firstOtherThanOr(rule: common.SignaturePolicy | undefined): number | null {
  const outOf = rule?.getNOutOf();
  if (outOf === undefined) {
    return null;
  }
  if (outOf.getN() !== 1) {
    return outOf.getN();
  }
  for (const one of outOf.getRulesList()) {
    const n = firstOtherThanOr(one);
    if (n !== null) {
      return n;
    }
  }
  return null;
}
