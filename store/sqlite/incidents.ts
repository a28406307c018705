import { crc32 } from 'node:zlib';
import type { IncidentRow } from '#diagnosis/incidents/stored/incidentStore.ts';
import { StoreError } from '../errors.ts';
import type { Database } from './database.ts';

/** Needs no version of the schema, because earlier releases can still read and write the file. */
export const INCIDENT_TABLE = `
-- version: a checksum of json. ended: milliseconds, null while the incident is open.
CREATE TABLE incident (id TEXT PRIMARY KEY, version INTEGER NOT NULL, ended INTEGER, json TEXT NOT NULL);
CREATE INDEX incident_ended ON incident (ended, id, version);
`;

/** False only for a read-only file of an earlier release, until another process opens it for writing. */
export const hasIncidentTable = (db: Database): boolean =>
  db.get(`SELECT 1 FROM sqlite_schema WHERE name = 'incident'`) !== undefined;

const select = (db: Database, sql: string, ...values: string[]) => (hasIncidentTable(db) ? db.all(sql, ...values) : []);

export const incidentStamp = (db: Database): string =>
  JSON.stringify(select(db, 'SELECT count(*), total(version) FROM incident'));

export const incidentVersions = (db: Database): Map<string, number> =>
  new Map(select(db, 'SELECT id, version FROM incident').map(([id, version]) => [id as string, version as number]));

export function incidentRows(db: Database, ids: readonly string[]): IncidentRow[] {
  const sql = 'SELECT id, ended, json FROM incident WHERE id IN (SELECT value FROM json_each(?))';
  return select(db, sql, JSON.stringify(ids)).map(([id, ended, json]) => ({
    id: id as string,
    endedAt: ended === null ? null : new Date(ended as number).toISOString(),
    json: json as string,
  }));
}

export function saveIncidents(db: Database, rows: readonly IncidentRow[]): void {
  if (db.readOnly) {
    throw new StoreError('read_only', `${db.path} was opened read-only.`);
  }
  db.write(() => {
    for (const { id, endedAt, json } of rows) {
      const ended = endedAt === null ? null : Date.parse(endedAt);
      db.run(
        'INSERT OR REPLACE INTO incident (id, version, ended, json) VALUES (?, ?, ?, ?)',
        id,
        crc32(json),
        ended,
        json,
      );
    }
  });
}

export function dropIncidents(db: Database, before: string): void {
  db.write(() => db.run('DELETE FROM incident WHERE ended < ?', Date.parse(before)));
}
