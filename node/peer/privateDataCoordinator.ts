import type { CommitLedger } from '#node/commit/commitLedger.ts';
import { ChaincodeDefinitions } from '#fabric/definitions/chaincodeDefinitions.ts';
import type { CollectionConfig } from '#fabric/definitions/collectionConfig.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { isEligible } from '#fabric/definitions/collectionMembers.ts';
import { definedCollections } from '#node/ledger/blockCollections.ts';
import type { MvccOptions, MvccResult } from '#fabric/validation/mvcc/mvcc.ts';
import type { PeerLedger, PreparedBlock, RunStep } from '#node/ledger/peerLedger.ts';
import {
  type ExpectedPrivateData,
  expectedPrivateData,
  missingPrivateData,
} from '#node/ledger/privateData/expectedPrivateData.ts';
import type { MissingPrivateData } from '#fabric/privateData/privateData.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { type GatherModules, type GatherOptions, PrivateDataGatherer } from './gatherPrivateData.ts';

export interface PrivateDataCoordinatorOptions extends GatherOptions {
  /** The peer's own organisation. */
  readonly mspId: string;
  /** Blocks after which private data that was never committed is dropped (`peer.gossip.pvtData.transientstoreMaxBlockRetention`). */
  readonly transientRetention: number;
}

export interface PrivateDataCoordinatorModules extends GatherModules {
  readonly ledger: PeerLedger;
  /** Resolves when the next block may be written, because no block may be committed during a snapshot. */
  readonly mayCommit: () => Promise<void>;
  /** Called when the block is completely committed. */
  readonly committed: (block: number) => void;
  /** Called after a block was committed without data that this peer is eligible for. */
  readonly onMissing: (block: BlockView, missing: readonly MissingPrivateData[]) => void;
}

/**
 * A channel's ledger with the private data steps around each commit (Fabric, gossip/privdata `coordinator`): private data that this peer is
 * eligible for is taken from the transient store or from other peers before, and purged in the transient store after.
 *
 * Eligibility is decided when the block's codes are final and the block before is in the ledger, so that definitions are those that the
 * block comes under. Data that is not available is recorded as missing, and the block is committed without it.
 */
export class PrivateDataCoordinator implements CommitLedger {
  readonly #options: PrivateDataCoordinatorOptions;
  readonly #modules: PrivateDataCoordinatorModules;
  readonly #definitions: ChaincodeDefinitions;
  readonly #gatherer: PrivateDataGatherer;
  #purging: Promise<void> = Promise.resolve();

  constructor(options: PrivateDataCoordinatorOptions, modules: PrivateDataCoordinatorModules) {
    this.#options = options;
    this.#modules = modules;
    this.#definitions = new ChaincodeDefinitions(modules.ledger.state);
    this.#gatherer = new PrivateDataGatherer(options, modules);
  }

  get channelId(): string {
    return this.#modules.ledger.channelId;
  }

  get tip(): CommitLedger['tip'] {
    return this.#modules.ledger.tip;
  }

  get commitHash(): Uint8Array | null {
    return this.#modules.ledger.commitHash;
  }

  get blocks(): CommitLedger['blocks'] {
    return this.#modules.ledger.blocks;
  }

  get state(): CommitLedger['state'] {
    return this.#modules.ledger.state;
  }

  configEnvelope(): Promise<Uint8Array | null> {
    return this.#modules.ledger.configEnvelope();
  }

  validateReads(block: BlockView, codes: Uint8Array, options?: MvccOptions): Promise<MvccResult> {
    return this.#modules.ledger.validateReads(block, codes, options);
  }

  async commit(prepared: PreparedBlock, runStep: RunStep): Promise<void> {
    const { ledger, mayCommit, committed, onMissing } = this.#modules;
    const { block, result } = prepared;
    const listed = this.#measure('list_missing', block);
    const expected = expectedPrivateData(block, result.codes);
    const eligible = await this.#eligibility(expected);
    listed();
    await this.#noteNewMemberships(block, result);
    // After a rollback, or a crash between the two stores, the ledger uses its stored private data, and finds what is missing.
    const isStored = ledger.privateData.height > block.number;
    const privateData = isStored
      ? []
      : await this.#gatherer.gather(
          block,
          expected.filter(({ namespace, collection }) => eligible(namespace, collection)),
          prepared.privateData,
        );
    const missing = missingPrivateData(expected, privateData, eligible);
    await mayCommit();
    await ledger.commit({ ...prepared, privateData, missingPrivateData: missing }, runStep);
    this.#definitions.changed(result.updates.public.keys());
    committed(block.number);
    const eligibleFor = missing.filter((one) => one.eligible);
    if (eligibleFor.length > 0 && !isStored) {
      onMissing(block, eligibleFor);
    }
    this.#purging = this.#purging.then(() => this.#purge(block, expected.length > 0));
  }

  /** Ends the waiting for other peers. The block in progress is not committed. */
  stop(): void {
    this.#gatherer.stop();
  }

  /** Resolves when all work is done. */
  async close(): Promise<void> {
    await this.#purging;
  }

  /** Whether this peer should have a collection's data, according to the chaincode definitions that apply to the block. */
  async #eligibility(
    expected: readonly ExpectedPrivateData[],
  ): Promise<(namespace: string, collection: string) => boolean> {
    const eligible = new Map<string, boolean>();
    for (const { namespace, collection } of expected) {
      const name = nameOf(namespace, collection);
      if (!eligible.has(name)) {
        const defined = async (): Promise<CollectionConfig | null> =>
          (await this.#definitions.find(namespace))?.collections.byName.get(collection) ?? null;
        eligible.set(name, await isEligible(this.#options.mspId, collection, defined));
      }
    }
    return (namespace, collection) => eligible.get(nameOf(namespace, collection)) === true;
  }

  /** A definition that adds this peer's organisation to a collection makes it eligible for data that it did not have before. */
  async #noteNewMemberships(block: BlockView, result: MvccResult): Promise<void> {
    const { ledger } = this.#modules;
    const { mspId } = this.#options;
    for (const { chaincode, collections } of await definedCollections(block.number, result, ledger.state)) {
      const before = await this.#definitions.find(chaincode);
      if (before === null) {
        continue;
      }
      const joined = [...CollectionConfigPackage.fromBytes(collections).byName.values()].filter((after) => {
        const was = before.collections.byName.get(after.name);
        return was !== undefined && !was.isMemberOrg(mspId) && after.isMemberOrg(mspId);
      });
      if (joined.length > 0) {
        await ledger.privateData.becameEligible(
          block.number,
          joined.map((one) => ({ namespace: chaincode, collection: one.name })),
        );
      }
    }
  }

  /** A failure is harmless, because the retention later drops the data that is left. */
  async #purge(block: BlockView, hadPrivateData: boolean): Promise<void> {
    const { transientStore } = this.#modules;
    const { transientRetention } = this.#options;
    const end = this.#measure('purge', block);
    try {
      if (hadPrivateData) {
        await transientStore.purgeTransactions(txIdsOf(block));
      }
      if (block.number > transientRetention && block.number % transientRetention === 0) {
        await transientStore.purgeBelow(block.number - transientRetention);
      }
    } catch {
      // The store reports the error itself when it is used next.
    }
    end();
  }

  /** Starts to measure a step. As in Fabric, a genesis block is not measured. */
  #measure(step: 'list_missing' | 'purge', { number }: BlockView): () => void {
    return (number === 0 ? null : this.#modules.source)?.measure(step) ?? (() => {});
  }
}

function nameOf(namespace: string, collection: string): string {
  return `${namespace}\u0000${collection}`;
}

/** Transaction IDs of all readable transactions, valid or not. */
function txIdsOf(block: BlockView): readonly string[] {
  return block.envelopes.flatMap((envelope) => {
    try {
      const { txId } = envelope.channelHeader;
      return txId === '' || txId.includes('\u0000') ? [] : [txId];
    } catch (error) {
      if (error instanceof ProtoError) {
        return [];
      }
      throw error;
    }
  });
}
