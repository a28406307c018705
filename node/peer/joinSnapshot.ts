import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { isEligible } from '#fabric/definitions/collectionMembers.ts';
import { blockToLiveBy } from '#node/ledger/blockCollections.ts';
import { LEDGER_FOLDERS, type StoreOptions } from '#node/ledger/ledgerStores.ts';
import type { CollectionHistory } from '#node/ledger/privateData/collectionHistory.ts';
import { loadSnapshot, type SnapshotContent } from '#node/ledger/snapshots/joinFromSnapshot.ts';
import { LevelStateDatabase } from '#node/ledger/state/levelStateDatabase.ts';
import { MemoryStateDatabase } from '#node/ledger/state/memoryStateDatabase.ts';
import { writeStateCheckpoint } from '#node/ledger/state/stateCheckpoint.ts';

/**
 * Creates a channel's ledger from a snapshot. Private data for which this organisation is eligible counts as missing until it comes from
 * other peers.
 * @param ledgers folder of all ledgers
 * @throws SnapshotError, BlockStoreError, StateError, PrivateDataError
 */
export async function createLedgerFromSnapshot(
  snapshot: SnapshotContent,
  ledgers: string,
  channelId: string,
  options: { readonly mspId: string; readonly state: NonNullable<StoreOptions['state']> },
): Promise<void> {
  const kind = options.state;
  const { checkpoint, state: level, remoteState } = LEDGER_FOLDERS;
  const folder = join(ledgers, typeof kind === 'object' ? remoteState : kind === 'memory' ? checkpoint : level);
  await mkdir(folder, { recursive: true });
  const path = join(folder, channelId);
  await using state =
    typeof kind === 'object'
      ? await kind.open({ folder, channelId, firstBlock: 0, height: 0 })
      : kind === 'memory'
        ? new MemoryStateDatabase()
        : await LevelStateDatabase.open(path);
  await loadSnapshot(
    snapshot,
    { blocks: join(ledgers, LEDGER_FOLDERS.blocks), privateData: ledgers },
    { state, blockToLive: blockToLiveBy, eligible: (history) => eligibleBy(history, options.mspId) },
  );
  if (state instanceof MemoryStateDatabase) {
    await writeStateCheckpoint(state, path);
  }
}

/** An organisation is eligible for the data of a block if it was a member of the collection then, or has become one since. */
export function eligibleBy(history: CollectionHistory, mspId: string) {
  return async (namespace: string, collection: string, block: number): Promise<boolean> => {
    for (let before = Number.MAX_SAFE_INTEGER; ; ) {
      if (await isEligible(mspId, collection, () => history.collectionBefore(before, namespace, collection))) {
        return true;
      }
      const defined = await history.before(before, namespace);
      if (defined === null || defined.block < block) {
        return false;
      }
      before = defined.block;
    }
  };
}
