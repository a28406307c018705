import type { Database } from './database.ts';

/** A part of the schema that a file gets if it lacks it. */
export interface Addition {
  /** A table, index or trigger that `create` makes. */
  readonly name: string;
  /** Runs while the file is opened, so it leaves work that grows with the history to later steps. */
  readonly create: string | ((db: Database) => string);
  /** Temporary tables or views that take its place beside a read-only file. */
  readonly substitute?: string;
}

/** False only for a read-only file that an earlier release wrote, or during the migration. */
export const hasAddition = (db: Database, { name }: Addition): boolean =>
  db.get('SELECT 1 FROM sqlite_schema WHERE name = ?', name) !== undefined;
