import type { KeyGap, Position } from './keyHistory.ts';

const nameOf = (position: Position | null) => position && `${position.block}:${position.index}`;

/**
 * Merges the gaps into a page of a history. Each gap is listed below the version that follows it, and gaps after the latest version come
 * first. Missing blocks are also listed below the failed attempts in later blocks.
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
