import { giveWayIfDue } from '#base/priority.ts';
import type { Link, LinkQuery, Side } from '#ledger/lineage/linkReader.ts';
import type { KnownRecord } from '#ledger/lineage/linkStore.ts';
import { PRODUCED, SAME_KEY, USED } from '#ledger/lineage/unnamedLinks.ts';
import { keyIdOf, lifeAt, type LinkSource, placesOf } from './readLives.ts';

const TRANSACTIONS_AT_ONCE = 500;

const OWN = `SELECT place, traits FROM touch WHERE name = ? AND place BETWEEN ? AND ? AND traits & ?
  ORDER BY place LIMIT ${TRANSACTIONS_AT_ONCE}`;
const OTHERS = `SELECT traits, name.id, key, name.place FROM touch INDEXED BY touch_place CROSS JOIN name ON name.id = touch.name
  WHERE linked = ? AND touch.place = ? AND variant = ? AND traits & ? AND name.id <> ? LIMIT ?`;

/** Implements `LinkReader.links` for the fields of `unnamedLinks.ts`. */
export async function readUnnamedLinks(
  source: LinkSource,
  record: KnownRecord,
  side: Side,
  field: number,
  { places: [first, last] = [0, source.end], limit }: LinkQuery,
): Promise<Link[]> {
  const { db, linked, statistics, end } = source;
  const { path, named, variant: naming } = statistics.fields[field]!;
  const link = (other: KnownRecord, place: number, traits: number): Link => ({
    place,
    traits,
    field,
    spot: path,
    by: side === 'by' ? record : other,
    named: side === 'by' ? other : record,
  });
  if (path === SAME_KEY) {
    const found = neighbourLife(source, record, side);
    const place = side === 'by' ? record.since : (found?.since ?? 0);
    return found !== null && limit > 0 && place >= first && place <= last ? [link(found, place, 0)] : [];
  }
  const [variant, ownTraits, otherTraits] = side === 'by' ? [named, PRODUCED, USED] : [naming, USED, PRODUCED];
  const [since, until] = placesOf(record, end);
  const found: Link[] = [];
  for (let [from, hasMore] = [Math.max(first, since), true]; hasMore && found.length < limit; ) {
    const own = db.all(OWN, keyIdOf(record), from, Math.min(last, until), ownTraits) as [number, number][];
    for (const [place, traits] of own) {
      await giveWayIfDue();
      const rows = db.all(OTHERS, linked, place, variant, otherTraits, keyIdOf(record), limit - found.length);
      for (const [itsTraits, id, key, created] of rows as [number, number, string, number][]) {
        const other = lifeAt(source, { id, key, variant, since: created }, place);
        found.push(link(other, place, side === 'by' ? itsTraits : traits));
      }
      from = place + 1;
    }
    hasMore = own.length === TRANSACTIONS_AT_ONCE;
  }
  return found;
}

/** The previous life of a record's key, or for the side `named` the next life. */
function neighbourLife(source: LinkSource, { key, variant, since, life }: KnownRecord, side: Side): KnownRecord | null {
  const place = life === undefined ? null : side === 'named' ? life.until : life.number > 1 ? since - 1 : null;
  if (life === undefined || place === null) {
    return null;
  }
  const created = source.db.number('SELECT place FROM name WHERE id = ?', life.keyId);
  return lifeAt(source, { id: life.keyId, key, variant, since: created }, place);
}
