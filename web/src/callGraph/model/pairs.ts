import { type Call, errorTone, type Participant } from './calls.ts';
import { isOrdering, isUnfolded } from './folding.ts';

/** Enough for all pairs among six organisations. More lines between organisations could not be told apart. */
const MAX_CROSS_ORG_PAIRS = 15;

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

/**
 * Returns the pairs to draw. Pairs with errors are always drawn. While organisations are open, their lines are drawn too. Otherwise, the
 * lines of the ordering service and the busiest lines between organisations are drawn.
 */
export function drawnPairs(pairs: readonly Call[], participants: readonly Participant[]): Call[] {
  const open = participants.filter(isUnfolded);
  const focus = new Set((open.length > 0 ? open : participants.filter(isOrdering)).map(({ id }) => id));
  const others = pairs.filter(({ from, to }) => from !== to && !focus.has(from) && !focus.has(to));
  const omitted = new Set(
    others.slice(open.length > 0 ? 0 : MAX_CROSS_ORG_PAIRS).filter((pair) => errorTone(pair) === 'none'),
  );
  return pairs.filter((pair) => !omitted.has(pair));
}
