import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { TxPrivateData } from '#fabric/privateData/privateData.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { Party } from '#node/tracing/party.ts';
import type { OlderVerdict } from '#fabric/validation/olderVerdicts.ts';
import type { TxCode } from '#fabric/validation/validationResult.ts';

/** The steps of processing a block whose durations are reported, in microseconds. */
export type CommitStep =
  /** Number, hashes, channel and the orderers' signatures. */
  | 'verify'
  /** Structure and signatures of every transaction. */
  | 'signatures'
  /** Duplicate IDs, definitions, endorsement policies, configuration. */
  | 'policies'
  /** Versions and ranges that the transactions read. */
  | 'mvcc'
  /** On an endorser, replaces the three previous steps: extracts the writes of the transactions that its committer found valid. */
  | 'writes'
  | 'blockStore'
  | 'privateData'
  | 'state'
  | 'history';

export type Durations = Partial<Record<CommitStep, number>>;

/** Bytes that claim to be the next block. So far they were only decoded, not checked. */
export interface ReceivedBlock {
  readonly view: BlockView;
  /** The node that delivered it; null or absent if unknown. */
  readonly sender?: Party | null;
  /** Private data of its transactions, as far as it is available. */
  readonly privateData?: readonly TxPrivateData[];
  /** The source has verified that this peer's committer signed the codes and the commit hash in the block's metadata. */
  readonly isValidated?: boolean;
}

/** A block that follows the previous one, is complete, and has the signatures that the channel requires. */
export interface VerifiedBlock extends ReceivedBlock {
  readonly isConfig: boolean;
  /** The channel's configuration after the previous block; for a genesis block, its own. */
  readonly bundle: ChannelBundle;
  readonly durations: Durations;
}

/** A block whose transactions were all validated against the state after the previous block. Nothing is written yet. */
export interface ValidatedBlock extends VerifiedBlock {
  /** One `TxValidationCode` per transaction. */
  readonly codes: Uint8Array;
  /** Reasons for the invalid transactions, by index. */
  readonly reasons: ReadonlyMap<number, string>;
  /** The configuration from the next block on; null if this block does not change it. */
  readonly newBundle: ChannelBundle | null;
  readonly olderVerdicts: readonly OlderVerdict[];
}

export interface CommittedTransaction {
  /** From the header; empty in a configuration block that an orderer wrapped, or without a header. */
  readonly id: string;
  /** Name of the HeaderType; `UNKNOWN` without a header. */
  readonly type: string;
  readonly code: TxCode;
  /** Name of the TxValidationCode. */
  readonly codeName: string;
  readonly reason: string | null;
}

/** A block that is in the ledger. */
export interface CommittedBlock {
  readonly channelId: string;
  readonly number: number;
  readonly hash: Uint8Array;
  readonly previousHash: Uint8Array;
  readonly dataHash: Uint8Array;
  /** Null in block 0, and if the chain was started without commit hashes. */
  readonly commitHash: Uint8Array | null;
  readonly transactions: readonly CommittedTransaction[];
  readonly isConfig: boolean;
  readonly durations: Durations;
  /** What the block was committed with only because older releases judge so. */
  readonly olderVerdicts: readonly OlderVerdict[];
  /** The stored block. */
  readonly view: BlockView;
  /** The node that delivered it; null if unknown. */
  readonly sender: Party | null;
}

/** Runs one step and records its duration. */
export async function timed<T>(durations: Durations, step: CommitStep, run: () => Promise<T>): Promise<T> {
  const start = process.hrtime.bigint();
  try {
    return await run();
  } finally {
    durations[step] = Number((process.hrtime.bigint() - start) / 1000n);
  }
}
