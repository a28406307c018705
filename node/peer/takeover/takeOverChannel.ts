import { ReadOnlyBlockStore } from '#fabric/blockFiles/goLedger.ts';
import type { TxPrivateData } from '#fabric/privateData/privateData.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { replayedUpdates } from '#node/ledger/blockUpdates.ts';
import type { StoreOptions } from '#node/ledger/ledgerStores.ts';
import { PeerLedger } from '#node/ledger/peerLedger.ts';
import { expectedHashes } from '#node/ledger/privateData/expectedHashes.ts';
import { checkReconciled } from '#node/ledger/privateData/hashCheck.ts';
import type { MissingList } from '#node/ledger/privateData/privateDataEntries.ts';
import { TransientStore } from '#node/ledger/privateData/transientStore.ts';
import type { LedgerFolders } from '../ledgerFolders.ts';
import { PrivateDataCoordinator } from '../privateDataCoordinator.ts';
import { SnapshotRequests } from '../snapshotRequests.ts';
import { createFromGoState } from './createFromGoState.ts';
import type { GoLedgers } from './goLedgers.ts';
import type { ChannelPlan } from './planTakeover.ts';
import { throwIfStopped } from './takeoverError.ts';
import { counted, progressOf, type TakeoverModules } from './takeoverProgress.ts';

/** Blocks whose missing private data is added in one write. */
const RECONCILE_BLOCKS = 20;

/** The options that the peer opens its ledgers with. */
export interface TakeoverOptions extends Omit<StoreOptions, 'folder' | 'channelId'> {
  readonly folders: LedgerFolders;
  readonly mspId: string;
}

/**
 * Brings FTL's ledger of a channel up to Go's. Blocks are committed as usual, but with their stored validation codes and Go's private
 * data. So the ledger is consistent after a kill at any point, and each step can be repeated.
 * @throws TakeoverError `interrupted`, errors of the stores
 */
export async function takeOverChannel(
  plan: ChannelPlan,
  go: GoLedgers,
  options: TakeoverOptions,
  modules: TakeoverModules,
): Promise<void> {
  const { channelId } = plan;
  const { folders } = options;
  await using stack = new AsyncDisposableStack();
  const blocks = stack.adopt(
    await ReadOnlyBlockStore.open(go.folder.path('blocks'), channelId, { cacheBytes: 0 }),
    (store) => store.close(),
  );
  if (plan.isNew && blocks.firstBlock > 0) {
    await folders.construct(channelId, () => createFromGoState(plan, { go, blocks }, options, modules));
  }
  const recovered = progressOf(modules, 'recovering databases', {
    channel: channelId,
    from: blocks.firstBlock,
    height: Math.max(plan.from, plan.height),
  });
  const ledger = stack.use(
    await PeerLedger.open({
      ...options,
      channelId,
      folder: folders.ledgers,
      mayLeaveRemoteState: true,
      onRecovery: ({ block }) => recovered(block),
    }),
  );
  const transientStore = stack.adopt(await TransientStore.open(folders.root, channelId), (store) => store.close());
  const channel = { ledger, transientStore, go };

  await commitBlocks(blocks, plan.height, channel, options.mspId, modules);
  for (const list of ['prioritized', 'deprioritized'] as const) {
    await addMissingData(list, channel, modules);
  }
  await addTransientData(channel, modules);
  await addSnapshotRequests(channel, folders);
}

interface Channel {
  readonly ledger: PeerLedger;
  readonly transientStore: TransientStore;
  readonly go: GoLedgers;
}

/** The coordinator keeps the private data that matches the block, and records the rest as missing. */
async function commitBlocks(
  blocks: ReadOnlyBlockStore,
  height: number,
  { ledger, transientStore, go }: Channel,
  mspId: string,
  modules: TakeoverModules,
): Promise<void> {
  const { channelId, height: from } = ledger;
  const coordinator = new PrivateDataCoordinator(
    { mspId, transientRetention: Infinity, pullRetryMs: 0, skipInvalidTransactions: false },
    {
      ledger,
      transientStore,
      source: null,
      mayCommit: async () => {},
      committed: () => {},
      onMissing: () => {},
      onIncomplete: () => {},
    },
  );
  const reached = progressOf(modules, "committing the Go peer's blocks", { channel: channelId, from, height });
  try {
    for (let number = from; number < height; number++) {
      reached(number);
      const block = (await blocks.byNumber(number)) as BlockView;
      const prepared = {
        block,
        result: await replayedUpdates(block, ledger.state),
        commitHash: block.commitHash,
        privateData: await go.privateData(channelId, number),
        missingPrivateData: [],
      };
      await coordinator.commit(prepared, (_, run) => run());
    }
  } finally {
    await coordinator.close();
  }
}

/**
 * Reconciles from Go's store as from another peer. This adds what a commit cannot: write sets without their purged keys, data of
 * collections that the organisation joined later, and data that Go received for blocks that FTL already has.
 */
async function addMissingData(list: MissingList, { ledger, go }: Channel, modules: TakeoverModules): Promise<void> {
  const { channelId } = ledger;
  for (let below = ledger.height; ; ) {
    const missing = await ledger.privateData.missing(RECONCILE_BLOCKS, { list, below });
    if (missing.length === 0) {
      return;
    }
    const found: { readonly block: number; readonly data: TxPrivateData[] }[] = [];
    for (const { block, entries } of missing) {
      throwIfStopped(modules.signal);
      below = block;
      const wanted = new Set(entries.map(({ tx, namespace, collection }) => `${tx} ${namespace} ${collection}`));
      for await (const { rwset, ...place } of go.writeSets(channelId, block)) {
        const { tx, namespace, collection } = place;
        if (!wanted.has(`${tx} ${namespace} ${collection}`)) {
          continue;
        }
        const checked = checkReconciled({ namespace, collection, rwset }, await expectedHashes(place, ledger));
        if (checked.accepted) {
          found.push({ block, data: [{ tx, collections: [checked.data] }] });
        } else {
          modules.log.warn(
            { channel: channelId, ...place, reason: checked.reason },
            'private data of the Go peer does not match its hash, so it counts as missing',
          );
        }
      }
    }
    if (found.length > 0) {
      await ledger.reconcile(found, []);
    }
  }
}

/** Copies Go's transient store: transactions that Go endorsed may commit after the takeover, and other peers may lack their data. */
async function addTransientData({ ledger, transientStore, go }: Channel, modules: TakeoverModules): Promise<void> {
  const { channelId } = ledger;
  const entries = counted(modules, "copying the Go peer's transient store", channelId, go.transientData(channelId));
  for await (const { txId, receivedAt, data } of entries) {
    const stored = await Array.fromAsync(transientStore.ofTransaction(txId));
    if (!stored.some((one) => Buffer.compare(one.data, data) === 0) && !(await ledger.blocks.hasTxId(txId))) {
      await transientStore.persist(txId, receivedAt, data);
    }
  }
}

async function addSnapshotRequests({ ledger, go }: Channel, folders: LedgerFolders): Promise<void> {
  const { channelId } = ledger;
  await SnapshotRequests.merge(
    folders.snapshotRequests(channelId),
    await Array.fromAsync(go.snapshotRequests(channelId)),
    ledger.height - 1,
  );
}
