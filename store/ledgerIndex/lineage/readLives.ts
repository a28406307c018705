import type { KnownRecord } from '#ledger/lineage/linkStore.ts';
import type { Statistics } from '#ledger/lineage/statistics.ts';
import type { Database } from '../../sqlite/database/database.ts';

export interface LinkSource {
  readonly db: Database;
  readonly linked: number;
  readonly statistics: Statistics;
  /** Links and lives from this place on do not count. */
  readonly end: number;
}

/** The ID under which the versions and links of a record are stored. */
export const keyIdOf = ({ id, life }: Pick<KnownRecord, 'id' | 'life'>): number => life?.keyId ?? id;

/** The first and the last place at which a link of a key belongs to this record. */
export const placesOf = ({ since, life }: Pick<KnownRecord, 'since' | 'life'>, end: number): [number, number] => [
  life === undefined || life.number === 1 ? 0 : since,
  (life?.until ?? end) - 1,
];

/**
 * The record that had a key at a place. A deleted record keeps its key until the next life begins.
 * @param first the key's first record, which has the key's ID
 */
export function lifeAt<Key extends Omit<KnownRecord, 'key'>>(source: LinkSource, first: Key, place: number): Key {
  const { db, statistics, end } = source;
  if (statistics.variants[first.variant]!.reused === 0) {
    return first;
  }
  const last = Math.min(place, end - 1);
  const current = 'SELECT -rowid, place, n FROM life WHERE name = ? AND place <= ? ORDER BY place DESC LIMIT 1';
  const [id = first.id, since = first.since, number = 1] = (db.get(current, first.id, last) ?? []) as number[];
  const next = 'SELECT place FROM life WHERE name = ? AND place > ? AND place < ? ORDER BY place LIMIT 1';
  const [until = null] = (db.get(next, first.id, last, end) ?? []) as number[];
  return number === 1 && until === null ? first : { ...first, id, since, life: { number, keyId: first.id, until } };
}

/** Null if the key has had fewer lives. */
export function numberedLife(source: LinkSource, first: KnownRecord, number: number): KnownRecord | null {
  const sql = 'SELECT place FROM life WHERE name = ? AND n = ? AND place < ?';
  const place = number === 1 ? first.since : source.db.number(sql, first.id, number, source.end);
  return place === 0 ? null : lifeAt(source, first, place);
}
