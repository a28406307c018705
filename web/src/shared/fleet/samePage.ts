import { tokenValue, withToken } from '../model/query.ts';
import { searchPath } from '../model/paths.ts';

/** The pages that show one transaction. They have no counterpart in another network. */
const OF_TRANSACTION = new Set(['trace', 'report', 'compare']);
const KEPT = ['range', 'from', 'to', 'at', 'against', 'tz'];

/** The page of another network that corresponds to this one: the same kind of page, with the same time range. */
export function samePage(path: string, search: string): string {
  const [, page = ''] = path.split('/');
  const given = new URLSearchParams(search);
  if (page === 'transactions' || OF_TRANSACTION.has(page)) {
    const text = given.get('q') ?? '';
    return searchPath(['since', 'until'].reduce((kept, key) => withToken(kept, key, tokenValue(text, key)), ''));
  }
  const kept = new URLSearchParams(KEPT.flatMap((name) => (given.has(name) ? [[name, given.get(name) ?? '']] : [])));
  return `/${page === 'reports' ? 'reports/period' : page}${kept.size === 0 ? '' : `?${kept}`}`;
}
