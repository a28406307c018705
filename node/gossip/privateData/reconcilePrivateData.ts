import { sleep } from '#base/clock.ts';
import type { PrivateDataDigest } from '#node/gossip/message/gossipMessage.ts';
import { ArchiveError } from '#node/ledger/archive/objectStore.ts';
import type { PeerLedger } from '#node/ledger/peerLedger.ts';
import { expectedHashes } from '#node/ledger/privateData/expectedHashes.ts';
import { checkReconciled, type ExpectedHashes } from '#node/ledger/privateData/hashCheck.ts';
import type { CollectionData, MissingOfBlock, TxPrivateData } from '#fabric/privateData/privateData.ts';
import { type AccessChannel, CollectionAccess, satisfies } from './collectionAccess.ts';
import type { PrivateDataMetrics } from './privateDataMetrics.ts';
import type { PrivateDataPuller, WantedData } from './pullPrivateData.ts';

export interface ReconcilerOptions {
  /** How many blocks are reconciled at a time, `peer.gossip.pvtData.reconcileBatchSize`. */
  readonly batchSize: number;
  /** The pause between two runs, `peer.gossip.pvtData.reconcileSleepInterval`. */
  readonly intervalMs: number;
  /** The time between two requests for data that no peer had. */
  readonly deprioritizedIntervalMs: number;
}

export interface ReconciledChannel extends AccessChannel {
  readonly ledger: AccessChannel['ledger'] & Pick<PeerLedger, 'blocks' | 'privateData' | 'collections' | 'reconcile'>;
}

export interface ReconcilerModules {
  readonly channelId: string;
  /** Null while the channel is not open. */
  readonly channel: () => ReconciledChannel | null;
  readonly puller: Pick<PrivateDataPuller, 'pull'>;
  readonly metrics: PrivateDataMetrics;
  readonly onReconciled: (collections: number) => void;
  readonly onError: (error: unknown) => void;
}

/** Data of one collection in one transaction that was missing at the commit of its block. */
type MissingEntry = Omit<PrivateDataDigest, 'txId'>;

/** Fetches private data that was missing when its block was committed (Fabric, gossip/privdata `Reconciler`). */
export class PrivateDataReconciler {
  readonly #options: ReconcilerOptions;
  readonly #modules: ReconcilerModules;

  constructor(options: ReconcilerOptions, modules: ReconcilerModules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** Reconciles until the signal aborts. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { intervalMs, deprioritizedIntervalMs } = this.#options;
    const { metrics, channelId, onError } = this.#modules;
    let sinceDeprioritized = 0;
    await sleep(intervalMs, signal);
    while (!signal.aborted) {
      const end = metrics.start('reconciliation', channelId);
      try {
        await this.#reconcile('prioritized', signal);
        if (sinceDeprioritized >= deprioritizedIntervalMs) {
          sinceDeprioritized = 0;
          await this.#reconcile('deprioritized', signal);
        }
      } catch (error) {
        if (!signal.aborted) {
          onError(error);
        }
      }
      end();
      sinceDeprioritized += intervalMs;
      await sleep(intervalMs, signal);
    }
  }

  /** Goes through a list of missing data once, latest blocks first. */
  async #reconcile(list: 'prioritized' | 'deprioritized', signal: AbortSignal): Promise<void> {
    // After a rollback, the store also lists blocks that the ledger does not have yet.
    let below = this.#modules.channel()?.ledger.blocks.height ?? 0;
    let reconciled = 0;
    for (;;) {
      const channel = this.#modules.channel();
      const missing = await channel?.ledger.privateData.missing(this.#options.batchSize, { list, below });
      const lowest = missing?.at(-1);
      if (channel === null || missing === undefined || lowest === undefined || signal.aborted) {
        break;
      }
      below = lowest.block;
      reconciled += await this.#reconcileBatch(missing, channel, signal);
    }
    if (reconciled > 0) {
      this.#modules.onReconciled(reconciled);
    }
  }

  async #reconcileBatch(
    missing: readonly MissingOfBlock[],
    channel: ReconciledChannel,
    signal: AbortSignal,
  ): Promise<number> {
    const { ledger } = channel;
    const access = new CollectionAccess(channel);
    const entries = missing.flatMap(({ block, entries: list }) => list.map((one) => ({ block, ...one })));
    const found: { readonly entry: MissingEntry; readonly data: CollectionData }[] = [];
    const inVain: MissingEntry[] = [];
    const wanted: { readonly entry: MissingEntry; readonly hashes: ExpectedHashes; readonly want: WantedData }[] = [];
    for (const entry of entries) {
      // The archive reports a block that it cannot read. The next run tries it again, and the current run continues with other blocks.
      const hashes = await expectedHashes(entry, ledger).catch((error: unknown) =>
        error instanceof ArchiveError ? null : Promise.reject(error),
      );
      if (hashes === null) {
        continue;
      }
      const nothing = check(entry, new Uint8Array(0), hashes);
      if (nothing !== null) {
        // All keys were purged, so there is nothing to ask for.
        found.push({ entry, data: nothing });
      } else {
        wanted.push({ entry, hashes, want: await wantedData(entry, hashes, { channel, access }) });
      }
    }
    const results = await this.#modules.puller.pull(
      wanted.map(({ want }) => want),
      access,
      signal,
    );
    for (const [index, { entry, hashes }] of wanted.entries()) {
      const result = results[index] ?? 'not yet';
      const data = typeof result === 'object' ? check(entry, result.rwset, hashes) : null;
      if (data !== null) {
        found.push({ entry, data });
      } else if (result === 'unavailable') {
        inVain.push(entry);
      }
    }
    if (!signal.aborted && found.length + inVain.length > 0) {
      await ledger.reconcile(byBlock(found), missingByBlock(inVain));
    }
    return found.length;
  }
}

/** The data to store; null if it is not the expected one. */
function check(
  { namespace, collection }: MissingEntry,
  rwset: Uint8Array,
  hashes: ExpectedHashes,
): CollectionData | null {
  const result = checkReconciled({ namespace, collection, rwset }, hashes);
  return result.accepted ? result.data : null;
}

/** Peers that were members when the block was committed are asked first, because they are the most likely to have the data. */
async function wantedData(
  entry: MissingEntry,
  hashes: ExpectedHashes,
  { channel, access }: { readonly channel: ReconciledChannel; readonly access: CollectionAccess },
): Promise<WantedData> {
  const { block, namespace, collection } = entry;
  const original = access.policyOf(await channel.ledger.collections.collectionBefore(block, namespace, collection));
  return {
    // As in Fabric, requests for committed data have no transaction ID.
    digest: { txId: '', ...entry },
    isPreferred: ({ identity }) => satisfies(identity, original),
    accepts: (rwset) => check(entry, rwset, hashes) !== null,
  };
}

function byBlock(found: readonly { readonly entry: MissingEntry; readonly data: CollectionData }[]) {
  return Array.from(
    Map.groupBy(found, ({ entry }) => entry.block),
    ([block, ofBlock]) => ({
      block,
      data: Array.from(
        Map.groupBy(ofBlock, ({ entry }) => entry.tx),
        ([tx, ofTx]): TxPrivateData => ({ tx, collections: ofTx.map(({ data }) => data) }),
      ),
    }),
  );
}

function missingByBlock(entries: readonly MissingEntry[]): readonly MissingOfBlock[] {
  return Array.from(
    Map.groupBy(entries, ({ block }) => block),
    ([block, ofBlock]) => ({ block, entries: ofBlock }),
  );
}
