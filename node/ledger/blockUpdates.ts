import { common, peer } from '@hyperledger/fabric-protos';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { NOT_VALIDATED } from '#fabric/protos/enumNames.ts';
import { definedCollections } from './blockCollections.ts';
import { LedgerError } from './ledgerError.ts';
import type { LedgerStores } from './ledgerStores.ts';
import type { MvccResult, PurgeUpdate } from '#fabric/validation/mvcc/mvcc.ts';
import { validateAndPrepare } from '#fabric/validation/mvcc/validateAndPrepare.ts';
import type { CollectionConfigInfo } from './privateData/collectionHistory.ts';
import type { PurgeMarker } from '#fabric/privateData/privateData.ts';
import { hashedKeyBytes } from '#fabric/state/namespaces.ts';
import type { Height } from '#fabric/state/height.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';

/** The height of the state after a block is committed (in Fabric, the height of its last transaction). */
export function savepointOf(block: BlockView): Height {
  return { block: block.number, tx: Math.max(0, block.envelopes.length - 1) };
}

/**
 * The updates of a stored block. Its validation codes are final, so MVCC does not run again.
 * @throws LedgerError `not_validated`
 */
export async function replayedUpdates(block: BlockView, state: StateReader): Promise<MvccResult> {
  const codes = storedCodes(block);
  return validateAndPrepare(block, codes, state, { mvcc: false });
}

/**
 * The validation codes that a peer stored with its copy of a block.
 * @throws LedgerError `not_validated`
 */
export function storedCodes(block: BlockView): Uint8Array {
  const codes = block.transactionsFilter;
  if (codes.length !== block.envelopes.length || codes.includes(NOT_VALIDATED)) {
    throw new LedgerError('not_validated', `block ${block.number} has no validation codes in its metadata`);
  }
  return codes;
}

/** Whether the ID is known to be in no earlier block. Validation checks that only for endorser transactions. */
export function hasNewTxId({ envelopes }: BlockView, codes: Uint8Array, tx: number): boolean {
  return (
    codes[tx] === peer.TxValidationCode.VALID &&
    envelopes[tx]?.channelHeader.type === common.HeaderType.ENDORSER_TRANSACTION
  );
}

/** Purges in the format of the private data store. */
export function purgeMarkers(purges: readonly PurgeUpdate[]): readonly PurgeMarker[] {
  return purges.map(({ namespace, collection, keyHash, version }) => ({
    namespace,
    collection,
    keyHash: hashedKeyBytes(keyHash),
    tx: version.tx,
  }));
}

/** Adds to each purge the plain key behind its hash, if this peer knows the key. */
export async function purgedKeys(
  purges: readonly PurgeUpdate[],
  { privateData }: LedgerStores,
): Promise<readonly { readonly purge: PurgeUpdate; readonly key: string }[]> {
  const found: { purge: PurgeUpdate; key: string }[] = [];
  for (const purge of purges) {
    const key = await privateData.keyOf(purge.namespace, purge.collection, hashedKeyBytes(purge.keyHash));
    if (key !== null) {
      found.push({ purge, key });
    }
  }
  return found;
}

/**
 * Applies a block's updates to the state.
 * @returns the collections that it defines
 */
export async function applyState(
  block: BlockView,
  result: MvccResult,
  { state, collections }: LedgerStores,
): Promise<readonly CollectionConfigInfo[]> {
  // Runs before the state is written, because the state's savepoint marks this step as done. It is idempotent.
  const defined = await definedCollections(block.number, result, state);
  await collections.add(defined);
  await state.apply(result.updates, savepointOf(block));
  return defined;
}
