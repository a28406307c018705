import type { LeaderTerm } from '../../shared/api/types.ts';
import { placeOf } from '../../shared/incidents/timeAxis.ts';
import type { TimeWindow } from '../../shared/model/range.ts';

/** Something that changed in the network, and the page that shows it. */
export interface Change {
  readonly at: string;
  readonly words: string;
  readonly path: string;
  /** It weakened a policy. */
  readonly isWeakening?: boolean;
}

type Term = Pick<LeaderTerm, 'kind' | 'channel' | 'node' | 'from'>;

/** The terms of the ordering service whose leader differs from the previous term's leader. */
export function leaderChanges<T extends Term>(terms: readonly T[]): T[] {
  const ordering = terms.filter(({ kind }) => kind === 'consensus').toSorted((a, b) => a.from.localeCompare(b.from));
  return [...Map.groupBy(ordering, ({ channel }) => channel).values()].flatMap((own) =>
    own.filter(({ node }, index) => index > 0 && node !== own[index - 1]?.node),
  );
}

/**
 * The changes of a time range as marks, merging changes that follow closely.
 *
 * @param near percent of the axis within which marks would cover each other
 */
export function marksOf(
  changes: readonly Change[],
  axis: TimeWindow,
  near: number,
): { place: number; changes: Change[] }[] {
  const marks: { place: number; changes: Change[] }[] = [];
  for (const change of changes.toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at))) {
    const at = Date.parse(change.at);
    if (at < axis.from || at >= axis.to) {
      continue;
    }
    const [place, last] = [placeOf(at, axis), marks.at(-1)];
    if (last !== undefined && place - last.place < near) {
      last.changes.push(change);
    } else {
      marks.push({ place, changes: [change] });
    }
  }
  return marks;
}
