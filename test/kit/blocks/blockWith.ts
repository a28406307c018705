import { createHash } from 'node:crypto';
import { type BlockParts, encodeBlock } from '#fabric/protos/blockEncoder.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';

/** Returns a block with some parts replaced. The data hash is recomputed unless `parts` sets it. */
export function blockWith(block: BlockView, parts: Partial<BlockParts>): Uint8Array {
  const { number = block.number, data = block.data, metadata = block.metadata } = parts;
  const digest = createHash('sha256');
  for (const one of data) {
    digest.update(one);
  }
  return encodeBlock({
    number,
    previousHash: block.previousHash,
    data,
    metadata,
    dataHash: parts.dataHash ?? digest.digest(),
  });
}
