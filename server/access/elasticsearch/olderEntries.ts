import type { estypes } from '@elastic/elasticsearch';
import type { EntryQuery, StoredEntry } from '../trailTable.ts';
import type { AccountsIndex } from './accountsIndex.ts';

/** The entries that a head refers to without holding them. Both bounds are exclusive. */
export interface OlderEntries {
  readonly generation: string;
  readonly after: number;
  readonly before: number;
}

export async function searchOlder(
  index: AccountsIndex,
  older: OlderEntries,
  query: EntryQuery,
): Promise<StoredEntry[]> {
  if (older.after + 1 >= older.before || query.limit === 0) {
    return [];
  }
  const { hits } = await index.search<StoredEntry>({
    query: clauseOf(older, query),
    sort: [{ seq: query.after === undefined ? 'desc' : 'asc' }],
    size: query.limit,
    _source: { excludes: ['kind', 'generation'] },
    track_total_hits: false,
  });
  return hits.hits.map((hit) => hit['_source']!);
}

function clauseOf(
  older: OlderEntries,
  { from, to, by, actions, before = older.before, after = older.after }: Omit<EntryQuery, 'limit'>,
): NonNullable<estypes.QueryDslQueryContainer> {
  const filter = [
    { term: { kind: 'entry' } },
    { term: { generation: older.generation } },
    { range: { seq: { gt: Math.max(after, older.after), lt: Math.min(before, older.before) } } },
    ...(from === undefined ? [] : [{ range: { at: { gte: from } } }]),
    ...(to === undefined ? [] : [{ range: { at: { lt: to } } }]),
    ...(by === undefined ? [] : [{ term: { actor: by } }]),
    ...(actions === undefined ? [] : [{ terms: { action: [...actions] } }]),
  ];
  return { bool: { filter } };
}
