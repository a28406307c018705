import type { UsedKeys } from './orderedTransaction.ts';

export interface BatchSettings {
  readonly timeoutUs: number;
  readonly maxMessageCount: number;
}

/** A transaction as the replay needs it. Times in microseconds. */
export interface Arrival {
  /** When the endorsers read its keys. */
  readonly readAt: number;
  readonly arrivedAt: number;
  /**
   * Null if the transaction is invalid for a reason other than a read conflict, or if its keys are unknown. It then only takes up space in
   * a block.
   */
  readonly keys: UsedKeys | null;
}

/**
 * Cuts blocks as a Raft orderer does: the timer starts with the first transaction of a block, and a full block is cut at once. A
 * transaction conflicts if an earlier valid transaction wrote a key that it read, and the peers had not committed that write when they
 * endorsed it.
 * @param arrivals sorted by `arrivedAt`
 * @param commitDelayUs from the cut until the endorsers have committed the block
 * @returns the numbers of blocks and conflicts, and the mean time from the arrival until the block is cut
 */
export function replayBatches(arrivals: readonly Arrival[], settings: BatchSettings, commitDelayUs: number) {
  const committedAt = new Map<string, number>();
  let [blocks, waited, conflicts] = [0, 0, 0];
  for (let first = 0; first < arrivals.length; blocks++) {
    const deadline = arrivals[first]!.arrivedAt + settings.timeoutUs;
    let end = first + 1;
    while (end - first < settings.maxMessageCount && (arrivals[end]?.arrivedAt ?? Infinity) < deadline) {
      end++;
    }
    const cutAt = end - first >= settings.maxMessageCount ? arrivals[end - 1]!.arrivedAt : deadline;
    for (const { readAt, arrivedAt, keys } of arrivals.slice(first, end)) {
      waited += cutAt - arrivedAt;
      if (keys?.reads.keys().some((key) => (committedAt.get(key) ?? -Infinity) > readAt)) {
        conflicts++;
      } else {
        keys?.writes.forEach((_, key) => committedAt.set(key, cutAt + commitDelayUs));
      }
    }
    first = end;
  }
  return { blocks, waitUs: waited / Math.max(1, arrivals.length), conflicts };
}
