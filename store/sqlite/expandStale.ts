import { ABSENCE } from '../core/readBasis.ts';
import { LONGEST_CALL_US, LONGEST_HOLD_US } from '../core/undecided.ts';
import { BlockTimes } from './blockTimes.ts';
import type { Database } from './database.ts';
import { markSelected, NORMAL } from './dirty.ts';
import type { Parts } from './parts.ts';
import { STALE_ALL, STALE_BLOCKS, STALE_CHANNEL, STALE_SINCE, STALE_TIMES, STALE_UNDECIDED } from './stale.ts';

const HAS_NO_CODE = `shape.channel = ?1 AND shape.code IS NULL AND shape.json ->> 'state' <> 'query'`;

const EXPANSIONS: Readonly<Record<number, string>> = {
  [STALE_ALL]: 'SELECT key FROM tx NOT INDEXED',
  [STALE_BLOCKS]: `SELECT member.tx FROM block CROSS JOIN member ON member.block = block.key
    WHERE block.number BETWEEN ?2 AND ?3 AND block.channel = ?1`,
  [STALE_SINCE]: `SELECT member.tx FROM block CROSS JOIN member ON member.block = block.key
    WHERE block.channel = ?1 AND block.last >= ?2`,
  [STALE_CHANNEL]: 'SELECT key FROM tx WHERE channel = ?1',
  [STALE_TIMES]: 'SELECT key FROM tx WHERE base BETWEEN ?2 AND ?3',
};

const SETTLED_WITHOUT_CODE = `FROM shape CROSS JOIN summary INDEXED BY summary_shape ON summary.shape = shape.key
    WHERE ${HAS_NO_CODE} AND NOT EXISTS (SELECT 1 FROM unsettled WHERE unsettled.tx = summary.tx)`;

/** The second alternative is `isUndecided`. */
const UNDECIDED = `SELECT summary.tx ${SETTLED_WITHOUT_CODE} AND summary.started BETWEEN ?2 AND ?3 AND summary.block = -1
      AND (EXISTS (SELECT 1 FROM read_basis WHERE read_basis.tx = summary.tx AND basis GLOB '${ABSENCE}*')
      OR shape.json ->> 'state' = 'unknown' AND EXISTS (SELECT 1 FROM edges, json_each(edges.json) AS edge WHERE edges.key = summary.edges
        AND (edge.value ->> 0 = 'broadcast' OR edge.value ->> 0 = 'endorse' AND edge.value ->> 3 = 1)))`;

/** Transactions in the blocks below a number that have a record at or after a time. */
const OF_BLOCKS_BETWEEN = `SELECT member.tx FROM block CROSS JOIN member ON member.block = block.key
    WHERE block.channel = ?1 AND block.last >= ?2 AND block.number < ?3`;

function timesAround(times: BlockTimes, channel: number, first: number, last: number): [from: number, until: number] {
  const previous = times.ofNeighbour(channel, first, '<');
  const held = previous === null ? null : times.firstSince(channel, previous - LONGEST_HOLD_US);
  const from = held === null ? null : times.ofNeighbour(channel, held, '<');
  return [(from ?? 0) - LONGEST_CALL_US, times.ofNeighbour(channel, last, '>') ?? Number.MAX_SAFE_INTEGER];
}

type Mark = [what: number, channel: number, first: number, until: number];

/** Joins overlapping time ranges, because each costs a scan of all transactions. */
function readMarks(db: Database): Mark[] {
  const marks: Mark[] = [];
  for (const mark of db.all('SELECT what, channel, first, until FROM stale ORDER BY 1, 2, 3') as Mark[]) {
    const [what, , first, until] = mark;
    const previous = marks.at(-1);
    if (what === STALE_TIMES && previous?.[0] === what && first <= previous[3]) {
      previous[3] = Math.max(previous[3], until);
    } else {
      marks.push(mark);
    }
  }
  return marks;
}

/** Converts all marks to dirty transactions. Requires a write transaction. */
export function expandStale(parts: Parts): void {
  const { db, channels } = parts;
  const now = parts.now();
  const times = new BlockTimes(parts);
  for (const [what, channel, first, until] of readMarks(db)) {
    const sql = EXPANSIONS[what];
    if (sql !== undefined) {
      markSelected(db, now, NORMAL, sql, channel, first, until);
    }
    // Finding the times reads the records of several blocks.
    if (what === STALE_UNDECIDED && db.get(`SELECT 1 ${SETTLED_WITHOUT_CODE}`, channel) !== undefined) {
      markSelected(db, now, NORMAL, UNDECIDED, channel, ...timesAround(times, channel, first, until));
    }
    // A base time is that of whichever record arrived first, which may be far from the time of the block.
    for (const { key } of what === STALE_TIMES ? channels.all() : []) {
      const end = times.firstSince(key, until + 1) ?? Number.MAX_SAFE_INTEGER;
      markSelected(db, now, NORMAL, OF_BLOCKS_BETWEEN, key, first, end);
    }
  }
  db.run('DELETE FROM stale');
}
