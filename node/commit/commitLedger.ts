import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import type { MvccOptions, MvccResult } from '#fabric/validation/mvcc/mvcc.ts';
import type { PreparedBlock, RunStep } from '#node/ledger/peerLedger.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { ChainTip } from '#fabric/validation/verifyBlock.ts';

/** The parts of a ledger that the pipeline needs: `PeerLedger`, or a ledger that only replays stored blocks. */
export interface CommitLedger {
  readonly channelId: string;
  /** The end of the chain, which the next block must extend. */
  readonly tip: ChainTip;
  /** Commit hash of the last block; null before block 1, and if the chain was started without commit hashes. */
  readonly commitHash: Uint8Array | null;
  readonly blocks: Pick<BlockReader, 'hasTxIds'>;
  readonly state: StateReader;
  /** The current serialised `common.ConfigEnvelope`; null for an empty ledger. */
  configEnvelope(): Promise<Uint8Array | null>;
  /** Compares the reads of the next block's transactions with the state. Writes nothing. */
  validateReads(block: BlockView, codes: Uint8Array, options?: MvccOptions): Promise<MvccResult>;
  commit(prepared: PreparedBlock, runStep: RunStep): Promise<void>;
}
