import type { BlockView } from '#fabric/protos/blockView.ts';
import { NOT_VALIDATED, validationCodeName } from '#fabric/protos/enumNames.ts';
import { Code } from '#fabric/validation/validationResult.ts';

// What validation expects of a transaction is a `TxValidationCode`, or one of these two, which Fabric does not use.

/** The transaction is invalid, but what FTL lacks decides between several codes. */
export const ANY_INVALID = 253;
/** It may be valid or invalid. */
export const UNDECIDED = 252;

/** Null if the copy has none, like an orderer's. */
export function recordedCodes({ transactionsFilter: filter, data }: BlockView): Uint8Array | null {
  return filter.every((code) => code === NOT_VALIDATED)
    ? null
    : Uint8Array.from(data, (_, index) => filter[index] ?? NOT_VALIDATED);
}

export function fitsExpected(recorded: number, expected: number): boolean {
  return expected === UNDECIDED || (expected === ANY_INVALID ? recorded !== Code.VALID : recorded === expected);
}

export const expectedName = (expected: number): string =>
  expected === ANY_INVALID ? 'INVALID' : validationCodeName(expected);
