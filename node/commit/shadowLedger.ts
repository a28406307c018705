import { peer } from '@hyperledger/fabric-protos';
import type { BlockReader } from '#fabric/blockFiles/blockReader.ts';
import type { MvccOptions, MvccResult } from '#fabric/validation/mvcc/mvcc.ts';
import { validateAndPrepare } from '#fabric/validation/mvcc/validateAndPrepare.ts';
import { definedCollections } from '#node/ledger/blockCollections.ts';
import { BlocksToLive } from '#node/ledger/blockExpiry.ts';
import { savepointOf } from '#node/ledger/blockUpdates.ts';
import { type ExpiringBlock, hashesWritten } from '#node/ledger/mvcc/expiredUpdates.ts';
import type { PreparedBlock } from '#node/ledger/peerLedger.ts';
import { CONFIG_KEY, CONFIG_NAMESPACE } from '#fabric/state/namespaces.ts';
import type { StateDatabase } from '#node/ledger/state/stateDatabase.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { writeRefusal } from '#fabric/state/couch/refusals.ts';
import type { CommitLedger } from './commitLedger.ts';
import type { ChainTip } from '#fabric/validation/verifyBlock.ts';

const { INVALID_WRITESET } = peer.TxValidationCode;

/**
 * Replays stored blocks from the first one. The pipeline validates them as if they had just arrived, and writes only to a separate state.
 */
export class ShadowLedger implements CommitLedger {
  readonly channelId: string;
  readonly state: StateDatabase;
  readonly blocks: Pick<BlockReader, 'hasTxIds'>;
  readonly #stored: Pick<BlockReader, 'byNumber'>;
  readonly #lives = new BlocksToLive();
  /** Codes from this run, for the blocks whose private data may still expire. */
  readonly #codes = new Map<number, Uint8Array>();
  #tip: ChainTip = { height: 0, hash: null };
  #commitHash: Uint8Array | null = null;

  /** @param state empty; the caller closes it */
  constructor(stored: Pick<BlockReader, 'channelId' | 'byTxId' | 'byNumber'>, state: StateDatabase) {
    this.#stored = stored;
    this.channelId = stored.channelId;
    this.state = state;
    this.blocks = {
      // The index covers all blocks, so ignore the transactions of blocks that this run has not reached yet.
      hasTxIds: (txIds) =>
        Promise.all(
          txIds.map(async (txId) => {
            const first = await stored.byTxId(txId);
            return first !== null && first.block < this.#tip.height;
          }),
        ),
    };
  }

  get tip(): ChainTip {
    return this.#tip;
  }

  get commitHash(): Uint8Array | null {
    return this.#commitHash;
  }

  async configEnvelope(): Promise<Uint8Array | null> {
    return (await this.state.get(CONFIG_NAMESPACE, CONFIG_KEY))?.value ?? null;
  }

  /** Applies CouchDB's limits to a transaction that is stored as INVALID_WRITESET, because only a peer with CouchDB gives that code. */
  async validateReads(block: BlockView, codes: Uint8Array, options?: MvccOptions): Promise<MvccResult> {
    const stored = block.transactionsFilter;
    const storeOf = (index: number) => (stored[index] === INVALID_WRITESET ? { writeRefusal } : null);
    return validateAndPrepare(block, codes, this.state, { ...options, storeOf });
  }

  async commit({ block, result, commitHash }: PreparedBlock): Promise<void> {
    const { number } = block;
    await this.#lives.addExpired(number, result, { state: this.state, expiring: (before) => this.#expiring(before) });
    const defined = await definedCollections(number, result, this.state);
    await this.state.apply(result.updates, savepointOf(block));
    this.#lives.define(defined);
    this.#codes.set(number, result.codes);
    for (const old of this.#codes.keys()) {
      if (old >= number - this.#lives.longest) {
        break;
      }
      this.#codes.delete(old);
    }
    this.#tip = { height: number + 1, hash: block.hash };
    this.#commitHash = commitHash;
  }

  /** Returns only the hashes that expire. The private data itself is not available, and read validation needs only the hashes. */
  async #expiring(number: number): Promise<ExpiringBlock | null> {
    const [block, codes] = [await this.#stored.byNumber(number), this.#codes.get(number)];
    return block === null || codes === undefined
      ? null
      : { number, hashes: hashesWritten(block, codes), privateWriteSets: [] };
  }
}
