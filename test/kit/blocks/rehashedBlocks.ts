import { hash } from 'node:crypto';
import type { Dialect } from '#fabric/protos/blockDialect.ts';
import type { BlockParts } from '#fabric/protos/blockEncoder.ts';
import { blockHeaderBytes } from '#fabric/protos/blockHeader.ts';
import { BlockView } from '#fabric/protos/blockView.ts';

const digest = (dialect: Dialect, bytes: Uint8Array) => hash(dialect === 'sm3' ? 'sm3' : 'sha256', bytes, 'buffer');
const withLength = (one: Uint8Array) => [Buffer.from(one.length.toString(16).padStart(8, '0'), 'hex'), one];

/** Returns a block with some parts replaced, without recomputing any hash. */
export function withParts(bytes: Uint8Array, parts: Partial<BlockParts>): Uint8Array {
  const { number, previousHash, dataHash, data, metadata } = BlockView.fromBytes(bytes);
  return BlockView.fromParts({ number, previousHash, dataHash, data, metadata, ...parts }).bytes;
}

/** Returns a block whose data hash is recomputed for a dialect. */
export function rehashed(bytes: Uint8Array, dialect: Dialect): Uint8Array {
  const { data } = BlockView.fromBytes(bytes);
  const all = Buffer.concat(dialect === 'fabric_x' ? data.flatMap(withLength) : data);
  return withParts(bytes, { dataHash: digest(dialect, all) });
}

/** Relinks the blocks from block 0 with the hashes of a dialect. Their signatures become invalid. */
export function rehashedChain(blocks: readonly Uint8Array[], dialect: Dialect): Uint8Array[] {
  let previousHash: Uint8Array = new Uint8Array(0);
  return blocks.map((bytes, number) => {
    const block = withParts(rehashed(bytes, dialect), { number, previousHash });
    previousHash = digest(dialect, blockHeaderBytes(number, previousHash, BlockView.fromBytes(block).dataHash));
    return block;
  });
}
