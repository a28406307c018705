import { catching } from '#base/tryOr.ts';
import type { BlockView } from './blockView.ts';
import { ProtoError } from './protoError.ts';

/**
 * The number of the configuration block that applies to a block, or its own number if it is one. 0 if the metadata does
 * not contain it or cannot be decoded.
 */
export function configurationNumber(block: BlockView): number {
  return catching(ProtoError, () => block.lastConfig ?? 0, 0);
}
