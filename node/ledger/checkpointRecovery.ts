import { sha256 } from '#base/sha256.ts';
import type { LedgerStores } from './ledgerStores.ts';
import { lateUpdates } from './privateData/lateUpdates.ts';
import { collectionOf, hashedKey, hashedNamespace, isPrivateNamespace } from '#fabric/state/namespaces.ts';
import type { StateDatabase } from './state/stateDatabase.ts';
import { StateUpdates } from '#fabric/state/stateUpdates.ts';

/**
 * Completes an in-memory state after the blocks since its checkpoint were replayed. The replay cannot repeat two kinds of changes of
 * private data: what arrived late for earlier blocks, and the removal of keys whose names the private data store has forgotten since.
 */
export async function completeReplay({ checkpoints, blocks, privateData, state }: LedgerStores): Promise<void> {
  if (checkpoints === null) {
    return;
  }
  const late = (await checkpoints.lateBlocks()).filter((block) => block < blocks.height);
  if (late.length === 0 && checkpoints.height === blocks.height) {
    return;
  }
  for (const block of late) {
    // Apply the write sets one at a time, because the store also has data of conflicting transactions, which must not hide a valid write.
    for (const data of await privateData.ofBlock(block)) {
      await state.apply(await lateUpdates([{ block, data: [data] }], state), null);
    }
  }
  await removeKeysWithoutHash(state);
  // Write a checkpoint at once, so that a peer that crashes again soon does not replay the same blocks.
  checkpoints.changed(0);
}

/** Removes private keys whose hash is not in the state. Such a key has expired, or was purged or deleted. */
async function removeKeysWithoutHash(state: StateDatabase): Promise<void> {
  const updates = new StateUpdates();
  for await (const { namespace: name, key, version } of state.scan(isPrivateNamespace)) {
    const owner = collectionOf(name);
    if (owner === null) {
      continue;
    }
    const { namespace, collection } = owner;
    if ((await state.get(hashedNamespace(namespace, collection), hashedKey(sha256(key)))) === null) {
      updates.putPrivate(namespace, collection, key, { value: null, metadata: null, version });
    }
  }
  await state.apply(updates, null);
}
