import type { KeyGap, Position } from './keyHistory.ts';

const nameOf = (position: Position | null) => position && `${position.block}:${position.index}`;

/**
 * A page of a history in its order, with each gap below the version that it precedes. Those after the latest version come first. Missing
 * blocks are also below the attempts in later blocks.
 */
export function withGaps<Entry extends Position & { readonly outcome: string }, Gap extends KeyGap>(page: {
  readonly items: readonly Entry[];
  readonly gaps: readonly Gap[];
}): (Entry | Gap)[] {
  const gaps = Map.groupBy(page.gaps, ({ before }) => nameOf(before));
  const rows: (Entry | Gap)[] = [];
  let waiting = gaps.get(null) ?? [];
  for (const entry of page.items) {
    const isVersion = entry.outcome === 'applied';
    const isAbove = ({ lastBlock = Infinity }: Gap) => isVersion || lastBlock >= entry.block;
    rows.push(...waiting.filter(isAbove), entry);
    waiting = isVersion ? (gaps.get(nameOf(entry)) ?? []) : waiting.filter((gap) => !isAbove(gap));
  }
  return [...rows, ...waiting];
}
