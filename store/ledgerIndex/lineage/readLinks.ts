import { memoised } from '#base/memoised.ts';
import { giveWayIfDue } from '#base/priority.ts';
import type { Link, LinkQuery, Side } from '#ledger/lineage/linkReader.ts';
import type { KnownRecord } from '#ledger/lineage/linkStore.ts';
import { hasTrait, TRAIT } from '#ledger/lineage/linkTraits.ts';
import type { FieldStatistics } from '#ledger/lineage/statistics.ts';
import { IS_EARLY_LINK } from '../indexDatabase.ts';
import { keyIdOf, lifeAt, type LinkSource, placesOf } from './readLives.ts';

const LINKS_AT_ONCE = 5000;

type LinkRow = [
  row: number,
  place: number,
  written: number,
  spot: string,
  traits: number,
  id: number,
  key: string,
  since: number,
];

const CONDITIONS = { all: 'TRUE', early: IS_EARLY_LINK, others: `NOT (${IS_EARLY_LINK})` } as const;

/** The links that were completed from a first to a last place. */
type Part = readonly [links: keyof typeof CONDITIONS, first: number, last: number];

const linksSql = (side: Side, links: Part[0]): string => {
  const [own, other] = side === 'by' ? ['name', 'named'] : ['named', 'name'];
  return `SELECT link.rowid, link.place, written, spot, traits, name.id, key, name.place
    FROM link INDEXED BY ${links === 'early' ? 'early_' : ''}link_${own} CROSS JOIN name ON name.id = link.${other}
    WHERE link.${own} = ? AND field = ? AND link.place BETWEEN ? AND ? AND +link.rowid > ? AND ${CONDITIONS[links]}
      AND ${side === 'by' ? 'written' : '+link.place'} BETWEEN ? AND ?
    ORDER BY link.place, link.rowid LIMIT ?`;
};

const hasEarlyLinks = memoised(({ links }: FieldStatistics) =>
  links.keys().some((traits) => hasTrait(traits, TRAIT.early)),
);

/** Implements `LinkReader.links`. It visits only the rows that it returns, however many links the record has at other places. */
export async function readLinks(
  source: LinkSource,
  record: KnownRecord,
  side: Side,
  field: number,
  { places: [first, last] = [0, source.end], skipsEarly = false, limit }: LinkQuery,
): Promise<Link[]> {
  const { db, statistics, end } = source;
  const own = statistics.fields[field]!;
  const life = placesOf(record, end);
  const parts: Part[] =
    skipsEarly || !hasEarlyLinks(own)
      ? [['others', Math.max(first, life[0]), Math.min(last, life[1])]]
      : [
          ['early', 0, first - 1],
          ['all', first, last],
          ['early', last + 1, end],
        ];
  const variant = side === 'by' ? own.named : own.variant;
  const found: Link[] = [];
  for (const [links, start, until] of parts) {
    const [sql, to] = [linksSql(side, links), Math.min(until, end - 1)];
    for (let [from, after, hasMore] = [start, 0, start <= to]; hasMore && found.length < limit; ) {
      await giveWayIfDue();
      const rows = db.all(
        sql,
        keyIdOf(record),
        field,
        from,
        to,
        after,
        ...life,
        Math.min(LINKS_AT_ONCE, limit - found.length),
      ) as LinkRow[];
      for (const [row, completed, place, spot, traits, id, key, since] of rows) {
        const other = lifeAt(source, { id, key, since, variant }, side === 'by' ? completed : place);
        found.push({
          place,
          spot,
          traits,
          field,
          by: side === 'by' ? record : other,
          named: side === 'by' ? other : record,
        });
        [from, after] = [completed, row];
      }
      hasMore = rows.length === LINKS_AT_ONCE;
    }
  }
  return found;
}
