import type { KeyGap, Position } from './keyHistory.ts';

const nameOf = (position: Position | null) => position && `${position.block}:${position.index}`;

/** A page of a history in its order, with each gap below the version that it precedes. Those after the latest version come first. */
export function withGaps<Entry extends Position & { readonly outcome: string }, Gap extends KeyGap>(page: {
  readonly items: readonly Entry[];
  readonly gaps: readonly Gap[];
}): (Entry | Gap)[] {
  const gaps = Map.groupBy(page.gaps, ({ before }) => nameOf(before));
  return [
    ...(gaps.get(null) ?? []),
    ...page.items.flatMap((entry) => [entry, ...((entry.outcome === 'applied' && gaps.get(nameOf(entry))) || [])]),
  ];
}
