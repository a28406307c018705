import type { BlockDetails } from '#trace/block.ts';
import type { TraceReader } from '#trace/reader.ts';

/** How many blocks may be only proposed. A Raft leader without a quorum creates `MaxInflightBlocks` blocks, 5 by default. */
const MAX_PROPOSED = 32;

/** Whether only the leader knows of the block, so that no peer can have it. */
const isOnlyProposed = ({ ordering, commits, deliveries, collected }: BlockDetails): boolean =>
  !collected &&
  commits.length + deliveries.length === 0 &&
  ordering.length > 0 &&
  ordering.every(({ stage }) => stage === 'created');

/**
 * The height with which peers are compared.
 * @param height the highest block number in any record + 1
 */
export async function orderedHeight(
  store: Pick<TraceReader, 'block'>,
  channel: string,
  height: number,
): Promise<number> {
  let ordered = height;
  while (ordered > Math.max(0, height - MAX_PROPOSED)) {
    const block = await store.block(channel, ordered - 1);
    if (block === null || !isOnlyProposed(block)) {
      break;
    }
    ordered--;
  }
  return ordered;
}
