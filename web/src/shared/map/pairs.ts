import type { Call } from './calls.ts';

/** All calls between two boxes, or within one box. */
export interface Pair extends Pick<Call, 'key' | 'from' | 'to' | 'count' | 'errors'> {
  /** The calls of each kind and direction. */
  readonly parts: readonly Call[];
}

export const pairKey = (a: string, b: string): string => `pair ${[a, b].toSorted().join(' ↔ ')}`;

/** Busiest first. */
export const pairsOf = (calls: readonly Call[]): Pair[] =>
  [...Map.groupBy(calls, ({ from, to }) => pairKey(from, to))]
    .map(([key, parts]) => {
      const sum = (what: 'count' | 'errors') => parts.reduce((total, part) => total + part[what], 0);
      // The ends are sorted by name, not by the busier direction, so that the line keeps its route.
      const [from = '', to = ''] = [parts[0]!.from, parts[0]!.to].toSorted();
      return { key, from, to, count: sum('count'), errors: sum('errors'), parts };
    })
    .toSorted((a, b) => b.count - a.count);
