import type { RangeTest } from '#trace/search/condition.ts';
import type { Addition } from './addition.ts';
import { type Database, IN_LIST } from './database.ts';
import type { Sql } from './shapeSql.ts';

/** Blocks in a group. A power of two. */
const GROUP = 64;

const widen = (summaries: string) => `INSERT INTO block_period
  SELECT block & -${GROUP}, channel, min(started), max(started) FROM summary CROSS JOIN shape ON shape.key = summary.shape
  WHERE ${summaries} GROUP BY 1, 2
  ON CONFLICT DO UPDATE SET first = min(first, excluded.first), last = max(last, excluded.last)`;

/** Clients set the start times, so they need not increase with the blocks. Complete once `SummaryCounts` is. */
export const BLOCK_PERIODS: Addition = {
  name: 'block_period',
  create: `
-- A period in which all summaries of a group of blocks started. block: the lowest of the group; negative for summaries without one.
CREATE TABLE block_period (
  block INTEGER NOT NULL, channel INTEGER NOT NULL, first INTEGER NOT NULL, last INTEGER NOT NULL, PRIMARY KEY (block, channel)
) WITHOUT ROWID;
${widen('tx > (SELECT last FROM uncounted)')};`,
};

/** @param keys of new summaries, as JSON */
export function widenBlockPeriods(db: Database, keys: string): void {
  db.run(widen(`tx ${IN_LIST}`), keys);
}

export function dropBlockPeriods(db: Database, before: number): void {
  db.run(
    `DELETE FROM block_period AS period WHERE first < ? AND NOT EXISTS (
       SELECT 1 FROM summary CROSS JOIN shape ON shape.key = summary.shape
       WHERE summary.block >= period.block AND summary.block < period.block + ${GROUP} AND shape.channel = period.channel)`,
    before,
  );
}

export type Bounds = Pick<RangeTest, 'min' | 'max'>;

/** Ascending ranges of blocks that contain all summaries of a time range in the channels of some shapes. */
export function blocksOfPeriod(db: Database, started: Bounds | undefined, shapes: Sql | null): Bounds[] {
  const channels = shapes === null ? '' : `AND channel IN (SELECT channel FROM shape WHERE key IN (${shapes.sql}))`;
  const [groups] = db.get(
    `SELECT json_group_array(block) FROM block_period WHERE last >= ? AND first <= ? ${channels}`,
    started?.min ?? -Infinity,
    started?.max ?? Infinity,
    ...(shapes?.values ?? []),
  ) as [string];
  const ranges: Bounds[] = [];
  for (const block of (JSON.parse(groups) as number[]).toSorted((a, b) => a - b)) {
    const continues = block <= (ranges.at(-1)?.max ?? -Infinity) + 1;
    ranges.push({ min: continues ? ranges.pop()!.min : block, max: block + GROUP - 1 });
  }
  return ranges;
}
