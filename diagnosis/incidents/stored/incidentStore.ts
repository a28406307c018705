import type { WholeReader } from '#trace/reader.ts';

export interface IncidentRow {
  readonly id: string;
  /** ISO 8601 in UTC. Retention deletes the row with the records of this time. Null while the incident is open. */
  readonly endedAt: string | null;
  readonly json: string;
}

/** Stores incidents as opaque rows. Every process sees a write at once, and no write changes the store's revision. */
export interface IncidentStore {
  /** A value that changes whenever any row changes. Cheap enough to call every second. */
  incidentStamp(): Promise<string>;
  /** By ID, a number that changes with the row. */
  incidentVersions(): Promise<ReadonlyMap<string, number>>;
  /** Returns the rows that exist. Pass at most `ROWS_AT_ONCE` IDs. */
  incidentRows(ids: readonly string[]): Promise<readonly IncidentRow[]>;
  /** Replaces the rows with the same IDs. Each row is written whole or not at all. */
  saveIncidents(rows: readonly IncidentRow[]): Promise<void>;
}

export const ROWS_AT_ONCE = 100;

/** A store without visibility limits, with the methods that incidents need. */
export interface WholeIncidentSource extends WholeReader, IncidentStore {
  journal(after: number): Promise<readonly { readonly seq: number; readonly subject: string }[]>;
}
