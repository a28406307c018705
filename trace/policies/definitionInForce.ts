import { definitionBefore, unlessSuperseded } from '../keys/definitionBefore.ts';
import { DEFINITIONS } from '../keys/recordedKeys.ts';
import type { Identity } from '../record/identity.ts';
import type { FtlFields, ReadWriteSummary } from '../record/record.ts';
import type { ChaincodeDefinition, ChannelConfig } from '../record/recordedNetwork.ts';
import type { Network } from '../topology/network.ts';
import type { Endorser } from './evaluate.ts';

export interface PolicyQuestion {
  readonly network: Network;
  readonly channel: string;
  readonly chaincode: string | null;
  readonly type: string | null;
  /** Block number; null while not in a block. */
  readonly block: number | null;
  /** Position in the block. */
  readonly index?: number | null;
  /** Time of the endorsement (ISO 8601), which selects the policy if there is no block. Null if a newer policy may not have been collected. */
  readonly at?: string | null;
  /** Block of the chaincode definition that the endorsers used, if known. */
  readonly definedIn?: number | null;
  /** The last configuration block according to the transaction's block, if known. */
  readonly lastConfig?: number | undefined;
  readonly code: string | null;
  /** In the order of the transaction's endorsements. */
  readonly endorsers: readonly (Identity & Endorser)[];
  /** Whether the list is complete. If not, further endorsements may satisfy the policy. */
  readonly areAllEndorsers?: boolean;
  /** True if its block was collected only from an orderer. If the transaction is in no block, this refers to a block of the same time. */
  readonly isUnvalidated?: boolean;
  /** Queries have no endorsement policy. */
  readonly isQuery?: boolean;
  /** Endorsements with different results do not count together. */
  readonly doResultsDiffer?: boolean;
  /** Empty or absent if it is unknown what the transaction read and wrote. */
  readonly readWriteSets?: ReadWriteSummary[];
  readonly writeDetails?: FtlFields['write_details'];
}

/** The block at whose validation the policies are looked up. Null if a newer policy may be missing. */
export function decidingBlock({
  network,
  channel,
  block,
  at,
  areAllEndorsers,
  isUnvalidated,
}: PolicyQuestion): number | null {
  // Give no policy without a peer's copy of the block: a newer definition may be missing too, or its validity may be unknown.
  if ((block !== null && areAllEndorsers === false) || isUnvalidated === true) {
    return null;
  }
  return block ?? (typeof at === 'string' ? network.nextBlock(channel, at) : null);
}

/** The channel's configuration when a block is validated; null if it was not collected. */
export function configInForce(
  { network, channel, lastConfig = 0 }: PolicyQuestion,
  number: number,
): ChannelConfig | null {
  if (!network.configs(channel).some(({ block }) => block >= lastConfig && block <= number)) {
    return null;
  }
  return unlessSuperseded(
    network.config(channel, number),
    network.configs(channel).find((one) => one.block > number)?.value,
  );
}

/** The definition by which peers validate the transaction's writes to a chaincode; null if it is unknown. */
export function definitionInForce(
  question: PolicyQuestion,
  chaincode: string,
  number: number,
): ChaincodeDefinition | null {
  const { network, channel, readWriteSets = [] } = question;
  const definedIn =
    chaincode === question.chaincode ? question.definedIn : definitionRead({ readWriteSets, chaincode });
  const latest = definitionBefore(network.definitions(channel), chaincode, number)?.value ?? null;
  if (typeof definedIn !== 'number') {
    return latest;
  }
  // Peers validate with the definition at the commit. It may be newer than the definition that the endorsers read, but not older.
  const read = network.definedBy(channel, chaincode, definedIn);
  return latest !== read && replacedIn({ ...question, chaincode, definedIn }) !== null ? latest : read;
}

/**
 * The block of the chaincode definition that applied during execution. Each execution reads the sequence of the definition, and the version
 * of that key contains the block that wrote it.
 */
export function definitionRead(read: {
  readonly readWriteSets: readonly ReadWriteSummary[];
  readonly chaincode: string | null;
}): number | null {
  const lifecycle = read.readWriteSets.find(({ namespace }) => namespace === DEFINITIONS);
  const version = lifecycle?.reads.find(({ key }) => key === sequenceKey(read.chaincode ?? ''))?.version;
  const block = /^(\d+):/.exec(version ?? '')?.[1];
  return block === undefined ? null : Number(block);
}

/** The key of `_lifecycle` that every definition of a chaincode writes. */
export const sequenceKey = (chaincode: string): string => `namespaces/fields/${chaincode}/Sequence`;

/** The last block that changed the chaincode's definition between the endorsement and the commit; null if none is known. */
function replacedIn({ network, channel, chaincode, block, definedIn }: PolicyQuestion): number | null {
  if (block === null || typeof definedIn !== 'number') {
    return null;
  }
  const change = network
    .definitions(channel)
    .findLast((one) => one.value.name === chaincode && one.block > definedIn && one.block < block);
  return change?.block ?? null;
}

/** The policy under which a transaction was endorsed, and the block that replaced it before the commit. */
export interface PolicyChange {
  readonly before: string;
  readonly block: number;
}

export function policyChangeOf(question: PolicyQuestion): PolicyChange | null {
  const { network, channel, chaincode, definedIn } = question;
  const block = replacedIn(question);
  if (block === null || chaincode === null || typeof definedIn !== 'number') {
    return null;
  }
  const before = network.definedBy(channel, chaincode, definedIn)?.expression;
  const isSame = before === network.definedBy(channel, chaincode, block)?.expression;
  return before === undefined || isSame ? null : { before, block };
}
