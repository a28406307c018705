import { hash } from 'node:crypto';
import { BlockView } from '#fabric/protos/blockView.ts';

/** Returns the next block of a channel, with a placeholder for the orderers' signature. */
export function orderedBlock(channelId: string, previous: BlockView | null, data: Uint8Array): BlockView {
  const number = previous === null ? 0 : previous.number + 1;
  const previousHash = previous?.hash ?? new Uint8Array(0);
  const dataHash = hash('sha256', data, 'buffer');
  const unsigned = BlockView.fromParts({ number, previousHash, dataHash, data: [data], metadata: [] });
  return unsigned.withMetadata([signature(channelId, unsigned)]);
}

/** Whether the channel's orderers have signed the block. */
export function isOrdered(channelId: string, block: BlockView): boolean {
  const [given] = block.metadata;
  return given !== undefined && Buffer.compare(given, signature(channelId, block)) === 0 && block.dataHashMatches;
}

function signature(channelId: string, block: BlockView): Uint8Array {
  return hash('sha256', Buffer.concat([Buffer.from(channelId), block.hash]), 'buffer');
}
