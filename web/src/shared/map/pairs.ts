import type { Call } from './calls.ts';

export const pairKey = (a: string, b: string): string => `pair ${[a, b].toSorted().join(' ↔ ')}`;

/** One line for all calls between two boxes, busiest first. The calls within a box are a pair too. */
export function pairsOf(calls: readonly Call[]): Call[] {
  return [...Map.groupBy(calls, ({ from, to }) => pairKey(from, to))]
    .map(([key, parts]): Call => {
      const sum = (what: 'count' | 'errors' | 'invalid') => parts.reduce((total, part) => total + part[what], 0);
      const { kind, from, to, medianUs } = parts[0]!;
      const points = [...new Set(parts.flatMap((part) => part.points))].toSorted();
      return {
        key,
        kind,
        // The ends are sorted by name, not by the busier direction, so that the line keeps its route.
        from: from < to ? from : to,
        to: from < to ? to : from,
        points,
        count: sum('count'),
        errors: sum('errors'),
        mayHideErrors: parts.find((part) => part.mayHideErrors)?.mayHideErrors,
        invalid: sum('invalid'),
        medianUs: parts.length === 1 ? medianUs : null,
        parts,
      };
    })
    .toSorted((a, b) => b.count - a.count || (a.key < b.key ? -1 : 1));
}
