import { common } from '@hyperledger/fabric-protos';
import { catching } from '#base/tryOr.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import type { StateUpdates } from '#fabric/state/stateUpdates.ts';
import { commitHash, updateBytes } from '#fabric/state/updateBytes.ts';
import { recordedCodes } from './expectedCodes.ts';
import { SOME_VALUE } from './knownState.ts';

// Nothing signs these parts of a block, and no peer refuses a block for them. So a difference shows damage, but accuses no transaction.

const { LAST_CONFIG, COMMIT_HASH } = common.BlockMetadataIndex;
const HASH_BYTES = 32;

/** Null if the copy has none that can be read. */
export const commitHashOf = (block: BlockView): Uint8Array | null => catching(ProtoError, () => block.commitHash, null);

/** Whether the entries beside the signatures can be read, and agree with the signed parts. */
export function hasSoundMetadata(block: BlockView): boolean {
  const codes = recordedCodes(block);
  const hasHash = (block.metadata[COMMIT_HASH]?.length ?? 0) > 0;
  return (
    (codes === null || block.transactionsFilter.length === block.data.length) &&
    (!hasHash || commitHashOf(block)?.length === HASH_BYTES) &&
    catching(ProtoError, () => repeatsLastConfig(block), false)
  );
}

/** Orderers still fill the entry in which old releases named the last configuration. */
function repeatsLastConfig(block: BlockView): boolean {
  const bytes = block.metadata[LAST_CONFIG];
  if (bytes === undefined || bytes.length === 0) {
    return true;
  }
  const value = decodeMessage(common.Metadata, bytes, 'common.Metadata (last config)').getValue_asU8();
  return decodeMessage(common.LastConfig, value, 'common.LastConfig').getIndex() === block.lastConfig;
}

/**
 * Whether the peer's commit hash covers these writes. True if that cannot be computed, because a transaction only set the policy of a key, and
 * the hash then covers the key's earlier value.
 * @param previous the commit hash of the previous block in the same copy; null for block 1
 */
export function fitsCommitHash(block: BlockView, previous: Uint8Array | null, updates: StateUpdates): boolean {
  const recorded = commitHashOf(block);
  if (recorded === null) {
    return previous === null;
  }
  const lacksValues = [...updates.namespaces()].some(([, keys]) =>
    keys.values().some(({ value }) => value === SOME_VALUE),
  );
  return (
    lacksValues || Buffer.compare(recorded, commitHash(previous, block.transactionsFilter, updateBytes(updates))) === 0
  );
}
