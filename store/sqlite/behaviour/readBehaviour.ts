import type { BehaviourSums, SummedPeriod } from '#trace/behaviour/sums.ts';
import type { View } from '#trace/search/view.ts';
import { shownBehaviour } from '../../core/sums/behaviour.ts';
import type { Parts } from '../parts.ts';
import { UnsettledTimes } from '../statistics/unsettledTimes.ts';
import type { Level } from '../sums/sumTables.ts';
import { decodeBehaviour } from '../../core/sums/behaviourCodec.ts';

/** Requires a snapshot. */
export function behaviourPeriods({ db, counts }: Parts): SummedPeriod[] {
  const unsettled = new UnsettledTimes(db);
  const sql = 'SELECT start, stamp FROM behaviour_sum WHERE width = ? AND start >= ? AND start < ? ORDER BY start';
  function* within([level, ...finer]: readonly Level[], from: number, to: number): Generator<SummedPeriod> {
    if (level === undefined || from === to) {
      return;
    }
    let gap = from;
    for (const [start, stamp] of db.all(sql, level.width, from, to) as [number, number][]) {
      if (!unsettled.isAnyIn({ from: start, to: start + level.width })) {
        yield* within(finer, gap, start);
        gap = start + level.width;
        yield { from: start / 1000, to: gap / 1000, stamp };
      }
    }
    yield* within(finer, gap, to);
  }
  return [...within(counts.levels, 0, Infinity)];
}

/** Requires a snapshot. */
export function behaviourSums(
  { db, shapes }: Parts,
  { from, to, stamp }: SummedPeriod,
  withValues: boolean,
  view?: View,
): BehaviourSums | null {
  const sql = 'SELECT data FROM behaviour_sum WHERE width = ? AND start = ? AND stamp = ?';
  const data = db.get(sql, (to - from) * 1000, from * 1000, stamp)?.[0];
  return data === undefined
    ? null
    : shownBehaviour(decodeBehaviour(data as Uint8Array, withValues), (key: number) => shapes.shape(key), view);
}
