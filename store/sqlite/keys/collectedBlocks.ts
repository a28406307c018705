import type { CollectedBlocks } from '../../core/keys/keyIndexRows.ts';
import { type Addition, hasAddition } from '../addition.ts';
import type { Database } from '../database.ts';

/** Blocks in a group. A power of two. */
const GROUP = 1024;
const OF_OLD = `channel = old.channel AND first = old.number & -${GROUP}`;

export const COLLECTED_COUNTS: Addition = {
  name: 'collected_count',
  create: `
-- The number of rows of collected in each group of blocks.
CREATE TABLE collected_count (
  channel INTEGER NOT NULL, first INTEGER NOT NULL, blocks INTEGER NOT NULL, PRIMARY KEY (channel, first)
) WITHOUT ROWID;
INSERT INTO collected_count SELECT channel, number & -${GROUP}, count(*) FROM collected GROUP BY 1, 2;
CREATE TRIGGER collected_new AFTER INSERT ON collected BEGIN
  INSERT INTO collected_count VALUES (new.channel, new.number & -${GROUP}, 1) ON CONFLICT DO UPDATE SET blocks = blocks + 1;
END;
CREATE TRIGGER collected_old AFTER DELETE ON collected BEGIN
  UPDATE collected_count SET blocks = blocks - 1 WHERE ${OF_OLD};
  DELETE FROM collected_count WHERE ${OF_OLD} AND blocks = 0;
END;`,
};

/** Counts single blocks only in the groups at both ends. */
export function collectedBlocks(db: Database, channel: number, from: number, to: number): CollectedBlocks {
  const of = (figure: string, low: number, high: number) =>
    db.get(`SELECT ${figure} FROM collected WHERE channel = ? AND number BETWEEN ? AND ?`, channel, low, high)![0] as
      | number
      | null;
  const [start, end] = [Math.ceil(from / GROUP) * GROUP, Math.floor(to / GROUP) * GROUP];
  const groups = 'SELECT sum(blocks) FROM collected_count WHERE channel = ? AND first >= ? AND first < ?';
  const count =
    start < end && hasAddition(db, COLLECTED_COUNTS)
      ? of('count(*)', from, start - 1)! + db.number(groups, channel, start, end) + of('count(*)', end, to)!
      : of('count(*)', from, to)!;
  return { count, first: of('min(number)', from, to), last: of('max(number)', from, to) };
}
