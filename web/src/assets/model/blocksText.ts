import type { Coverage } from '#ledger/assets/answers.ts';
import { assetTexts } from '../texts.ts';

const { text } = assetTexts;

export function blocksText({ firstBlock, lastBlock }: Pick<Coverage, 'firstBlock' | 'lastBlock'>): string {
  if (firstBlock > lastBlock) {
    return text('noBlocks');
  }
  return firstBlock === lastBlock
    ? text('oneBlock', { block: lastBlock })
    : text('blockRange', { firstBlock, lastBlock });
}
