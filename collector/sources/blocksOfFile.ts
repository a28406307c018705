import { textOfError } from '#base/errorText.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { blockFormOf, uncheckedBlockOf } from '../blocks/blockContent.ts';
import { readBlockFile } from '../blocks/blockFile.ts';
import type { BlockSource } from '../blocks/blockSource.ts';
import { type LedgerBlock, ledgerBlocks } from '../blocks/ledgerFile.ts';
import { codeOf } from '../errors.ts';

export interface BlockFailure {
  readonly code: string;
  readonly reason: string;
}

/** The records of a block, or why a block or the rest of the file cannot be read. `place` is set for the blocks of a ledger file. */
export type BlockResult = {
  readonly place?: LedgerBlock;
  /** Also set for a block that is refused. */
  readonly block?: BlockView;
  /** It comes from JSON. */
  readonly isRestored?: boolean;
} & ({ readonly records: readonly StoredRecord[] } | { readonly failure: BlockFailure });

/**
 * Decodes the blocks of a file. An invalid block in a ledger file does not affect the following blocks.
 * @param from the position in a ledger file to start at
 */
export async function* blocksOfFile(
  path: string,
  kind: 'block' | 'ledger',
  source: BlockSource,
  from = 0,
): AsyncGenerator<BlockResult, void> {
  try {
    if (kind === 'block') {
      const bytes = await readBlockFile(path);
      yield await resultOf({ block: uncheckedBlockOf(bytes), isRestored: blockFormOf(bytes) === 'json' }, source);
      return;
    }
    let wasFabricX = false;
    for await (const place of ledgerBlocks(path, from)) {
      const result = await resultOf({ place, block: place.block }, source);
      const isFabricX = 'failure' in result && result.failure.code === 'fabric_x';
      // Report Fabric-X only once, but keep reading, because a forged block must not hide the blocks after it.
      yield isFabricX && wasFabricX ? { place, records: [] } : result;
      wasFabricX = isFabricX;
    }
  } catch (error) {
    yield { failure: failureOf(error) };
  }
}

export async function resultOf(
  found: Pick<BlockResult, 'place' | 'isRestored'> & { readonly block: BlockView },
  source: BlockSource,
): Promise<BlockResult> {
  try {
    return { ...found, records: await source.read(found.block, undefined, found.isRestored) };
  } catch (error) {
    return { ...found, failure: failureOf(error) };
  }
}

export function failureOf(error: unknown): BlockFailure {
  return { code: codeOf(error) ?? 'bad_block', reason: textOfError(error) };
}
