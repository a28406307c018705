import type { ChaincodeDefinition } from '../record/recordedNetwork.ts';
import type { FromBlock } from '../topology/summaries.ts';

/** A channel's collected chaincode definitions, sorted by block. */
export type Definitions = readonly FromBlock<ChaincodeDefinition>[];

/** The definition that applies to the transactions of a block; null if it was not collected. */
export function definitionBefore(definitions: Definitions, chaincode: string, block: number): Definitions[0] | null {
  const own = definitions.filter(({ value }) => value.name === chaincode);
  const known = own.findLast((one) => one.block < block);
  const next = own.find((one) => one.block >= block);
  // If the next known definition skips a sequence number, a block that was not collected may already have replaced this one.
  return known === undefined || (next?.value.sequence ?? 0) > known.value.sequence + 1 ? null : known;
}
