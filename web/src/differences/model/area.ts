import type { Differences, Input, LatencyMap } from '../../shared/api/types.ts';
import { tokenise, withToken } from '../../shared/model/query.ts';
import { isoOf } from '../../shared/model/time.ts';

export type Area = NonNullable<Differences['area']>;
type Edges = Pick<LatencyMap, 'times' | 'durationsUs'>;

export interface Cell {
  readonly column: number;
  readonly row: number;
}

/** The transactions to compare with the rest: all matches of the search, the slowest matches, or an area of the heat map. */
export type Selection = 'search' | 'slowest' | Required<Area>;

export const SLOWEST_PERCENT = 5;

/** From the parameter `select`. An area is `from_to_shortest_longest`, in milliseconds since 1970 and in microseconds. */
export function readSelection(written: string | null): Selection | null {
  if (written === 'search' || written === 'slowest') {
    return written;
  }
  if (!/^\d{1,14}(?:_\d{1,14}){3}$/.test(written ?? '')) {
    return null;
  }
  const [from = 0, to = 0, minDurationUs = 0, maxDurationUs = 0] = (written ?? '').split('_').map(Number);
  return { from: isoOf(from), to: isoOf(to), minDurationUs, maxDurationUs };
}

export function writeSelection(selection: Selection): string {
  return typeof selection === 'string'
    ? selection
    : [
        Date.parse(selection.from ?? ''),
        Date.parse(selection.to ?? ''),
        selection.minDurationUs,
        selection.maxDurationUs,
      ].join('_');
}

/** The parameters of the API for a selection. */
export function selectionQuery(selection: Selection): Pick<Input<'getDifferences'>, 'slowest' | `area.${keyof Area}`> {
  if (typeof selection === 'string') {
    return selection === 'slowest' ? { slowest: SLOWEST_PERCENT } : {};
  }
  const { from, to, minDurationUs, maxDurationUs } = selection;
  return { 'area.from': from, 'area.to': to, 'area.minDurationUs': minDurationUs, 'area.maxDurationUs': maxDurationUs };
}

/** The rectangle that has these cells in opposite corners. */
export function areaOf({ times, durationsUs }: Edges, a: Cell, b: Cell): Required<Area> {
  return {
    from: times[Math.min(a.column, b.column)] ?? '',
    to: times[Math.max(a.column, b.column) + 1] ?? '',
    minDurationUs: durationsUs[Math.min(a.row, b.row)] ?? 0,
    // The upper edge belongs to the next row.
    maxDurationUs: (durationsUs[Math.max(a.row, b.row) + 1] ?? 1) - 1,
  };
}

export function countIn({ counts }: Pick<LatencyMap, 'counts'>, a: Cell, b: Cell): number {
  return counts
    .slice(Math.min(a.column, b.column), Math.max(a.column, b.column) + 1)
    .flatMap((rows) => rows.slice(Math.min(a.row, b.row), Math.max(a.row, b.row) + 1))
    .reduce((sum, count) => sum + count, 0);
}

/** Where a value lies among ascending edges: 1.5 is halfway between the second and the third. The result is clamped to the edges. */
export function placeAmong(edges: readonly number[], value: number): number {
  const below = edges.findLastIndex((edge) => edge <= value);
  const [low, high] = [edges[below], edges[below + 1]];
  return low === undefined || high === undefined ? Math.max(0, below) : below + (value - low) / (high - low);
}

const later = (a = '', b = '') => (a === '' || Date.parse(b) > Date.parse(a) ? b : a);

const earlier = (a = '', b = '') => (a === '' || Date.parse(b) < Date.parse(a) ? b : a);

/** Returns the search text that lists the transactions of an area, by narrowing the conditions in the given text. */
export function searchOfArea(text: string, area: Area, searched: Area & { readonly state?: unknown }): string {
  const shortest = Math.max(area.minDurationUs ?? 0, searched.minDurationUs ?? 0);
  const longest = Math.min(area.maxDurationUs ?? Infinity, searched.maxDurationUs ?? Infinity);
  const namesState =
    searched.state !== undefined || tokenise(text).some(({ key, isNegated }) => key === 'state' && !isNegated);
  const tokens = {
    ...(!namesState && { state: ['valid', 'invalid'] }),
    since: later(area.from, searched.from),
    until: earlier(area.to, searched.to),
    duration: longest === Infinity ? `>=${shortest / 1000}ms` : `${shortest / 1000}ms..${longest / 1000}ms`,
  };
  return Object.entries(tokens).reduce((all, [key, value]) => withToken(all, key, value), text);
}
