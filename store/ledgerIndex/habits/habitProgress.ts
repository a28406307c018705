import type { Database } from '../../sqlite/database/database.ts';

// Tracks how far the habits of a channel are counted. Rows beyond the end of the last chunk are outdated.

/** Rows that one step deletes. The write-ahead log must hold all that a step changes. */
const TRIM_STEP = 20_000;

/** The counts are complete for all places before this one. */
export const countedUntil = (db: Database): number => db.number('SELECT max(place) FROM habit_chunk');

/** Deletes the counts from a place on, because each case depends on the ledger before it. `trimHabits` must follow. */
export function forgetHabits(db: Database, place: number): void {
  db.run('DELETE FROM habit_chunk WHERE place > ?', place);
}

export const outdatedTable = (db: Database): string | undefined =>
  ['habit_counter', 'habit_mark'].find((table) => db.get(`SELECT 1 FROM ${table} WHERE place >= ?`, countedUntil(db)));

/** Deletes some of the outdated rows. Returns whether there were any. */
export function trimHabits(db: Database): boolean {
  const table = outdatedTable(db);
  if (table !== undefined) {
    const first = `SELECT place FROM ${table} WHERE place >= ?1 ORDER BY place DESC LIMIT 1 OFFSET ${TRIM_STEP}`;
    db.write(() => db.run(`DELETE FROM ${table} WHERE place >= coalesce((${first}), ?1)`, countedUntil(db)));
  }
  return table !== undefined;
}
