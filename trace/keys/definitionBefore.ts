import type { ChaincodeDefinition } from '../record/recordedNetwork.ts';
import type { FromBlock } from '../topology/summaries.ts';

/** A channel's collected chaincode definitions, sorted by block. */
export type Definitions = readonly FromBlock<ChaincodeDefinition>[];

/** The definition that applies to the transactions of a block; null if it was not collected. */
export function definitionBefore(definitions: Definitions, chaincode: string, block: number): Definitions[0] | null {
  const own = definitions.filter(({ value }) => value.name === chaincode);
  const known = own.findLast((one) => one.block < block);
  const next = own.find((one) => one.block >= block);
  return known && unlessSuperseded(known.value, next?.value) ? known : null;
}

/** If the next known version skips a sequence number, a block that was not read may already have replaced this version. */
export function unlessSuperseded<T extends { readonly sequence: number }>(
  known: T | null,
  next: T | undefined,
): T | null {
  return known !== null && next !== undefined && next.sequence > known.sequence + 1 ? null : known;
}
