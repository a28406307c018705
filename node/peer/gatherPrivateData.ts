import { sleep } from '#base/clock.ts';
import { appendTo } from '#base/getOrMake.ts';
import type { ExpectedPrivateData } from '#node/ledger/privateData/expectedPrivateData.ts';
import { isUsableRwset } from '#node/ledger/privateData/hashCheck.ts';
import type { CollectionData, TxPrivateData } from '#fabric/privateData/privateData.ts';
import { PrivateDataError } from '#fabric/privateData/privateDataError.ts';
import type { TransientStore } from '#node/ledger/privateData/transientStore.ts';
import { decodeTxPrivateData } from '#fabric/privateData/txPrivateRwset.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { wireFields } from '#fabric/protos/wireFields.ts';

/** Field of `transientstore.TxPvtReadWriteSetWithConfigInfo`. */
const PRIVATE_WRITE_SET = 2;
/** The pause between two requests to other peers, as in Fabric. */
const RETRY_MS = 1000;

/**
 * The write set that another peer had, or why there is none:
 *
 * - `not yet`: a peer did not answer, or has not committed the block and may still receive the data;
 * - `unavailable`: no peer that could be asked will have it soon;
 * - `no peers`: no other member of the collection is known.
 */
export type PulledData = { readonly rwset: Uint8Array } | 'not yet' | 'unavailable' | 'no peers';

/** Gets private data from other peers. */
export interface PrivateDataSource {
  /** Measures a step of a commit. @returns a function that ends the measurement */
  measure(step: 'list_missing' | 'fetch' | 'purge'): () => void;
  /**
   * Asks each suitable peer once for private data of a block that is being committed. Never rejects.
   * @returns a result for each entry of `wanted`, in order; write sets match the hash
   */
  pull(block: BlockView, wanted: readonly ExpectedPrivateData[], signal: AbortSignal): Promise<readonly PulledData[]>;
}

export interface GatherOptions {
  /** How long to retry for one block, `peer.gossip.pvtData.pullRetryThreshold`; 0: other peers are not asked. */
  readonly pullRetryMs: number;
  /** `peer.gossip.pvtData.skipPullingInvalidTransactionsDuringCommit`. */
  readonly skipInvalidTransactions: boolean;
}

/** A block that will be committed without private data that this peer is eligible for. */
export interface IncompleteBlock {
  readonly block: number;
  /** The missing private data of valid transactions. */
  readonly missing: readonly ExpectedPrivateData[];
  /** Numbers of the write sets that the peer has, by their source. */
  readonly found: Readonly<Record<Origin, number>>;
}

type Origin = 'withBlock' | 'transient' | 'pulled';

export interface GatherModules {
  readonly transientStore: TransientStore;
  /** Null if other peers are never asked. */
  readonly source: PrivateDataSource | null;
  readonly onIncomplete: (incomplete: IncompleteBlock) => void;
}

/** Collects the private data of a block before it is committed: from the block's source, from endorsers, and from other peers. */
export class PrivateDataGatherer {
  readonly #options: GatherOptions;
  readonly #transientStore: TransientStore;
  readonly #source: PrivateDataSource | null;
  readonly #onIncomplete: GatherModules['onIncomplete'];
  readonly #closing = new AbortController();
  /** Collections that have delayed a block while no other member was known. They delay no further block until a member appears. */
  readonly #withoutPeers = new Set<string>();

  constructor(options: GatherOptions, modules: GatherModules) {
    this.#options = options;
    this.#transientStore = modules.transientStore;
    this.#source = modules.source;
    this.#onIncomplete = modules.onIncomplete;
  }

  /**
   * Returns the expected private data that can be obtained in time. Each write set matches the hash in the block.
   * @param given what came with the block
   * @throws PrivateDataError `closed` if `stop` was called while it waited for other peers
   */
  async gather(
    block: BlockView,
    expected: readonly ExpectedPrivateData[],
    given: readonly TxPrivateData[],
  ): Promise<readonly TxPrivateData[]> {
    const found = new FoundData(expected);
    const wantedOf = Map.groupBy(expected, ({ tx }) => tx);
    for (const { tx, collections } of given) {
      found.take(wantedOf.get(tx) ?? [], collections, 'withBlock');
    }
    await this.#takeFromTransientStore(found);
    if (found.open.size > 0 && this.#source !== null && this.#options.pullRetryMs > 0) {
      await this.#pull(block, found, this.#source);
    }
    const missing = [...found.open].filter(({ isValid }) => isValid);
    if (missing.length > 0) {
      this.#onIncomplete({ block: block.number, missing, found: found.counts });
    }
    return found.all;
  }

  /** Ends the waiting for other peers. */
  stop(): void {
    this.#closing.abort();
  }

  async #takeFromTransientStore(found: FoundData): Promise<void> {
    for (const [txId, wanted] of Map.groupBy(found.open, (want) => want.txId)) {
      for await (const { data } of this.#transientStore.ofTransaction(txId)) {
        found.take(wanted, endorsedData(data), 'transient');
        if (!wanted.some((want) => found.open.has(want))) {
          break;
        }
      }
    }
  }

  async #pull(block: BlockView, found: FoundData, source: PrivateDataSource): Promise<void> {
    const { pullRetryMs, skipInvalidTransactions } = this.#options;
    const end = source.measure('fetch');
    const over = new AbortController();
    const timer = setTimeout(() => over.abort(), pullRetryMs);
    const signal = AbortSignal.any([over.signal, this.#closing.signal]);
    let wanted = [...found.open].filter(({ isValid }) => isValid || !skipInvalidTransactions);
    let withoutPeers: readonly ExpectedPrivateData[] = [];
    while (wanted.length > 0 && !signal.aborted) {
      const results = await source.pull(block, wanted, signal);
      withoutPeers = wanted.filter((_, index) => results[index] === 'no peers');
      wanted = wanted.filter((want, index) => this.#isWorthWaiting(want, results[index] ?? 'not yet', found));
      if (wanted.length > 0) {
        await sleep(RETRY_MS, signal);
        // Endorsers may have sent it meanwhile.
        await this.#takeFromTransientStore(found);
        wanted = wanted.filter((want) => found.open.has(want));
      }
    }
    clearTimeout(timer);
    end();
    if (this.#closing.signal.aborted) {
      throw new PrivateDataError('closed', `the peer stops before block ${block.number} has its private data`);
    }
    for (const want of withoutPeers) {
      this.#withoutPeers.add(nameOf(want));
    }
  }

  #isWorthWaiting(want: ExpectedPrivateData, result: PulledData, found: FoundData): boolean {
    if (typeof result === 'object') {
      found.put(want, result.rwset, 'pulled');
      return false;
    }
    if (result === 'no peers') {
      return want.isValid && !this.#withoutPeers.has(nameOf(want));
    }
    this.#withoutPeers.delete(nameOf(want));
    // The state does not need the data of a conflicting transaction, so the channel does not wait for it.
    return want.isValid && result === 'not yet';
  }
}

/** The expected data of a block, as far as it was found. */
class FoundData {
  readonly counts: Record<Origin, number> = { withBlock: 0, transient: 0, pulled: 0 };
  readonly #open: Set<ExpectedPrivateData>;
  readonly #found = new Map<number, CollectionData[]>();

  constructor(expected: readonly ExpectedPrivateData[]) {
    this.#open = new Set(expected);
  }

  get open(): ReadonlySet<ExpectedPrivateData> {
    return this.#open;
  }

  get all(): readonly TxPrivateData[] {
    return [...this.#found].toSorted(([a], [b]) => a - b).map(([tx, collections]) => ({ tx, collections }));
  }

  /** Takes the data that matches the hash in the block. */
  take(wanted: readonly ExpectedPrivateData[], data: readonly CollectionData[], origin: Origin): void {
    for (const want of wanted.filter((one) => this.#open.has(one))) {
      const match = data.find(
        ({ namespace, collection, rwset }) =>
          namespace === want.namespace && collection === want.collection && isUsableRwset(rwset, want.hash),
      );
      if (match !== undefined) {
        this.put(want, match.rwset, origin);
      }
    }
  }

  put(want: ExpectedPrivateData, rwset: Uint8Array, origin: Origin): void {
    const { tx, namespace, collection } = want;
    appendTo(this.#found, tx, { namespace, collection, rwset });
    this.#open.delete(want);
    this.counts[origin]++;
  }
}

function nameOf({ namespace, collection }: ExpectedPrivateData): string {
  return `${namespace}\u0000${collection}`;
}

/** Private data of one endorsement from a `TxPvtReadWriteSetWithConfigInfo` of the transient store; empty if it cannot be read. */
export function endorsedData(bytes: Uint8Array): readonly CollectionData[] {
  try {
    // Decoded manually, because the message contains a map, which the generated decoder would read unchecked.
    const fields = wireFields(bytes, 'transientstore.TxPvtReadWriteSetWithConfigInfo');
    const set = fields.findLast(({ field }) => field === PRIVATE_WRITE_SET);
    return set === undefined ? [] : decodeTxPrivateData(0, set.bytes).collections;
  } catch (error) {
    if (error instanceof ProtoError || error instanceof PrivateDataError) {
      return [];
    }
    throw error;
  }
}
