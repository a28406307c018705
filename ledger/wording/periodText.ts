import { COMMA, joined, SEMICOLON, verbatim } from '#trace/texts/phrases.ts';
import { defineTexts } from '#trace/texts/templates.ts';
import type { Text } from '#trace/texts/text.ts';
import type { Dating } from '../time/period.ts';

const TEXTS = defineTexts('ledgerPeriod', {
  blocks: ['blocks {firstBlock} to {lastBlock}', '区块 {firstBlock} 至 {lastBlock}'],
  block: ['block {lastBlock}', '区块 {lastBlock}'],
  noBlocks: ['no collected blocks', '没有已收集的区块'],
  nodes: ['by the nodes’ clocks', '按节点的时钟划分'],
  clients: ['by the clients’ clocks', '按客户端的时钟划分'],
  ends: ['the collected ledger ends at {time}', '已收集的账本截至 {time}'],
});

interface Blocks {
  readonly firstBlock: number;
  readonly lastBlock: number;
}

export function blocksText({ firstBlock, lastBlock }: Blocks): Text {
  if (firstBlock > lastBlock) {
    return TEXTS.noBlocks();
  }
  return firstBlock === lastBlock ? TEXTS.block({ lastBlock }) : TEXTS.blocks({ firstBlock, lastBlock });
}

/**
 * The blocks of an answer, and for a question by date how they were chosen: `blocks 5 to 9, by the clients’ clocks; the collected ledger
 * ends at 2027-01-31 12:00`.
 */
export function periodText(
  answer: Blocks & { readonly dating?: Dating | undefined },
  formatTime: (iso: string) => string,
): Text {
  const { dating } = answer;
  if (dating === undefined) {
    return blocksText(answer);
  }
  const blocks = joined([blocksText(answer), TEXTS[dating.by]()], COMMA);
  const end = dating.lastBlockAt === undefined ? [] : [TEXTS.ends({ time: formatTime(dating.lastBlockAt) })];
  return verbatim(joined([blocks, ...end], SEMICOLON));
}
