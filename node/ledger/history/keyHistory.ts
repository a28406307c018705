import type { BlockView } from '#fabric/protos/blockView.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { Timestamp } from '#fabric/protos/timestamp.ts';
import { deletes } from '#fabric/protos/deletions.ts';
import type { Height } from '#fabric/state/height.ts';
import { StateError } from '#fabric/state/stateError.ts';
import type { HistoryDatabase } from './historyDatabase.ts';

/** One write of a key: Fabric's `queryresult.KeyModification` and its position in the chain. */
export interface KeyModification {
  readonly txId: string;
  /** The timestamp that the client set, or null if it set none. */
  readonly timestamp: Timestamp | null;
  readonly value: Uint8Array;
  readonly isDelete: boolean;
  readonly height: Height;
}

/** The source of the blocks. */
export interface BlockSource {
  byNumber(number: number): Promise<BlockView | null>;
}

/**
 * All writes of a key, newest first, as `GetHistoryForKey` returns them.
 *
 * @throws StateError `corrupt` if the blocks do not contain a write that the history database lists
 */
export async function* keyHistory(
  history: HistoryDatabase,
  blocks: BlockSource,
  namespace: string,
  key: string,
): AsyncGenerator<KeyModification, void> {
  for await (const height of history.places(namespace, key)) {
    const envelope = (await blocks.byNumber(height.block))?.envelopes[height.tx];
    const modification = envelope === undefined ? null : modificationOf(envelope, namespace, key, height);
    if (modification === null) {
      throw new StateError('corrupt', `transaction ${height.tx} of block ${height.block} does not write this key`);
    }
    yield modification;
  }
}

/** Null if the transaction does not write the key. As in Fabric, only the first entry of a namespace and the first write count. */
export function modificationOf(
  envelope: EnvelopeView,
  namespace: string,
  key: string,
  height: Height,
): KeyModification | null {
  const write = envelope.transaction.action.readWriteSet.namespace(namespace)?.writes.find((one) => one.key === key);
  if (write === undefined) {
    return null;
  }
  const { txId, timestamp } = envelope.channelHeader;
  return { txId, timestamp, value: write.value, isDelete: deletes(write), height };
}
