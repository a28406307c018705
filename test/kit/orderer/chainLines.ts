import type { ChainLog } from '#node/orderer/consensus/chainLog.ts';

/** A consenter's log that keeps the lines of all levels. */
export function chainLines(lines: string[] = []): ChainLog & { readonly lines: readonly string[] } {
  const write = (line: string): number => lines.push(line);
  return { isDebug: true, debug: write, info: write, warn: write, lines };
}
