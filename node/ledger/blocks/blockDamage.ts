import { textOfError } from '#base/errorText.ts';
import { BlockStoreError } from '#fabric/blockFiles/blockStoreError.ts';
import type { ReadOnlyBlockStore } from '#fabric/blockFiles/goLedger.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { LedgerError } from '../ledgerError.ts';

export interface BlockDamage {
  readonly block: number;
  /** A sentence that names the block. */
  readonly reason: string;
}

interface DamageSearch {
  /** Default: the first block. */
  readonly from?: number;
  /** Called before each block. */
  readonly reached: (block: number) => void;
  /** Reads any other parts of the block that the caller needs. If this throws, the block counts as damaged. */
  readonly read?: (block: BlockView) => unknown;
}

/** Checks block files that another program wrote. @returns the first damage; null if there is none */
export async function findDamage(
  blocks: ReadOnlyBlockStore,
  { from = 0, reached, read }: DamageSearch,
): Promise<BlockDamage | null> {
  for (let block = Math.max(from, blocks.firstBlock); block < blocks.height; block++) {
    reached(block);
    const damage = await damageOf(blocks, block, read);
    if (damage !== null) {
      return { block, reason: `block ${block} ${damage}` };
    }
  }
  return null;
}

async function damageOf(
  blocks: ReadOnlyBlockStore,
  number: number,
  read: DamageSearch['read'],
): Promise<string | null> {
  if (blocks.chainBreaks.includes(number)) {
    return 'does not follow the block before';
  }
  try {
    const block = (await blocks.byNumber(number)) as BlockView;
    read?.(block);
    return block.dataHashMatches ? null : 'does not match its data hash';
  } catch (error) {
    if (error instanceof BlockStoreError || error instanceof ProtoError || error instanceof LedgerError) {
      return `is unreadable (${textOfError(error)})`;
    }
    throw error;
  }
}
