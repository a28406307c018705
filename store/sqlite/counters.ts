import type { Database } from './database.ts';

/**
 * Counters of the whole store, kept in the file so that all processes see the same values. `unindexed`: transactions up to this key may
 * come from an earlier version of the schema and lack rows in `key_use`. It is 0 once all of them have these rows. `hold`: the microseconds for
 * which refresh postponed shortened IDs at the time `heldAt` (dirty.ts). `unswept`: records that retention has deleted since it last
 * looked for unused edges. `sweeping`: the key of the next summary that it reads for that. `untimed`: see formerResolution.ts.
 * `sharedNames`: 1 once the summaries no longer take nodes with the same common name for one.
 */
export type Counter =
  | 'records'
  | 'facts'
  | 'appliedFacts'
  | 'repeatedReports'
  | 'revision'
  | 'unindexed'
  | 'hold'
  | 'heldAt'
  | 'unswept'
  | 'sweeping'
  | 'untimed'
  | 'sharedNames';

export function readCounter(db: Database, counter: Counter): number {
  return db.number('SELECT value FROM meta WHERE name = ?', counter);
}

/** Requires a write transaction. */
export function writeCounter(db: Database, counter: Counter, value: number): void {
  db.prepare('INSERT OR REPLACE INTO meta (name, value) VALUES (?, ?)').run(counter, value);
}
