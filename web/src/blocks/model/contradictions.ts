import type { Block, BlockDetails } from '../../shared/api/types.ts';
import { commitHashes } from './peerRows.ts';

export type Contradiction = 'commitsDiffer' | 'hashesDiffer' | 'chainBroken';

/** Returns the contradictions among the records of a block. None of them can occur in a single correct network. */
export function contradictionsOf(
  block: Pick<Block, 'commits' | 'hashes'> & Partial<Pick<BlockDetails, 'previousHashMatches'>>,
): Contradiction[] {
  const found: Contradiction[] = [];
  if (block.hashes.length > 1) {
    found.push('hashesDiffer');
  }
  if (commitHashes(block.commits).length > 1) {
    found.push('commitsDiffer');
  }
  if (block.previousHashMatches === false) {
    found.push('chainBroken');
  }
  return found;
}
