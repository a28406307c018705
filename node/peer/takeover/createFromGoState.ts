import { join } from 'node:path';
import { sha256 } from '#base/sha256.ts';
import { type BootstrapInfo, readBootstrapInfo } from '#fabric/blockFiles/bootstrapInfo.ts';
import { channelFolder } from '#fabric/blockFiles/channelId.ts';
import type { ReadOnlyBlockStore } from '#fabric/blockFiles/goLedger.ts';
import type { MissingPrivateData } from '#fabric/privateData/privateData.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { blockToLiveBy } from '#node/ledger/blockCollections.ts';
import { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import { purgeMarkers, replayedUpdates } from '#node/ledger/blockUpdates.ts';
import { LEDGER_FOLDERS, type StoreOptions } from '#node/ledger/ledgerStores.ts';
import { CollectionHistory } from '#node/ledger/privateData/collectionHistory.ts';
import { expectedPrivateData } from '#node/ledger/privateData/expectedPrivateData.ts';
import { decodeWrites } from '#node/ledger/privateData/privateDataEntries.ts';
import { PrivateDataStore } from '#node/ledger/privateData/privateDataStore.ts';
import type { SnapshotHash } from '#node/ledger/privateData/snapshotHashes.ts';
import { snapshotHashesOf } from '#node/ledger/snapshots/joinFromSnapshot.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import { isHashedNamespace, isPrivateNamespace } from '#fabric/state/namespaces.ts';
import { createLedgerFromSnapshot, eligibleBy } from '../joinSnapshot.ts';
import type { LedgerFolders } from '../ledgerFolders.ts';
import type { GoChannel, GoLedgers } from './goLedgers.ts';
import { counted, progressOf, type TakeoverModules } from './takeoverProgress.ts';

interface Options extends Pick<StoreOptions, 'state' | 'blockFiles'> {
  readonly folders: LedgerFolders;
  readonly mspId: string;
}

/**
 * Creates the ledger of a channel that Go joined from a snapshot. The snapshot is gone, so Go's current state stands in for it, and the
 * blocks that this state includes are stored without being applied. All private data counts as missing afterwards.
 */
export async function createFromGoState(
  { channelId, snapshot }: GoChannel,
  { go, blocks }: { readonly go: GoLedgers; readonly blocks: ReadOnlyBlockStore },
  options: Options,
  modules: TakeoverModules,
): Promise<void> {
  const { folders, mspId, state = 'leveldb' } = options;
  const { firstBlock } = blocks;
  const stateBlock = (await go.stateBlock(channelId)) as number;
  const copying = <T>(what: string, items: AsyncIterable<T>) =>
    counted(modules, `copying the Go peer's ${what}`, channelId, items);
  const content = {
    channelId,
    metadataFiles: snapshot as NonNullable<typeof snapshot>,
    boot: (await readBootstrapInfo(channelFolder(go.folder.path('blocks'), channelId))) as BootstrapInfo,
    collections: go.collections(channelId),
    hashes: copying('private data hashes', hashesBefore(firstBlock, channelId, go)),
    state: copying(
      'state',
      go.state(channelId, (namespace) => !isPrivateNamespace(namespace)),
    ),
    stateBlock,
    txIds: copying('transaction IDs', go.txIds(channelId, firstBlock)),
  };
  await createLedgerFromSnapshot(content, folders.ledgers, channelId, { mspId, state });
  await storeBlocks(blocks, stateBlock + 1, options, modules);
}

/** The hashes of the private keys written before the first block: keys in the state, and keys whose data the Go peer has. */
async function* hashesBefore(firstBlock: number, channelId: string, go: GoLedgers): AsyncGenerator<SnapshotHash> {
  for await (const hash of snapshotHashesOf(go.state(channelId, isHashedNamespace))) {
    if (hash.block < firstBlock) {
      yield hash;
    }
  }
  for await (const { rwset, ...place } of go.writeSets(channelId)) {
    if (place.block >= firstBlock) {
      return;
    }
    for (const write of decodeWrites(rwset).getWritesList()) {
      yield { ...place, keyHash: sha256(write.getKey()), valueHash: sha256(write.getValue_asU8()) };
    }
  }
}

async function storeBlocks(
  source: ReadOnlyBlockStore,
  height: number,
  { folders, mspId, blockFiles }: Options,
  modules: TakeoverModules,
): Promise<void> {
  const { channelId, firstBlock: from } = source;
  await using stack = new AsyncDisposableStack();
  const keep = <T extends { close(): Promise<void> }>(store: T): T => stack.adopt(store, () => store.close());
  const blocks = keep(
    await BlockStore.open(join(folders.ledgers, LEDGER_FOLDERS.blocks), channelId, {
      ...blockFiles,
      durability: 'group',
    }),
  );
  const collections = keep(await CollectionHistory.open(folders.ledgers, channelId));
  const privateData = keep(await PrivateDataStore.open(folders.ledgers, channelId, blockToLiveBy(collections)));
  const isEligible = eligibleBy(collections, mspId);
  // An empty state is enough for the replay, because the purges of a block do not depend on the state.
  const noState = keep(new MemoryStateDatabase());
  const reached = progressOf(modules, "copying the Go peer's blocks", { channel: channelId, from, height });
  for (let number = from; number < height; number++) {
    reached(number);
    const block = (await source.byNumber(number)) as BlockView;
    const { codes, purges } = await replayedUpdates(block, noState);
    const missing: MissingPrivateData[] = [];
    for (const { tx, namespace, collection } of expectedPrivateData(block, codes).filter((one) => one.isValid)) {
      missing.push({ tx, namespace, collection, eligible: await isEligible(namespace, collection, number) });
    }
    await privateData.commitWithBlock(blocks, block, [], missing, purgeMarkers(purges));
  }
}
