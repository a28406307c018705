import { isLocalTime } from '../../../../base/timeZone.ts';
import { parseQuery } from '../../shared/model/parseQuery.ts';
import { withToken } from '../../shared/model/query.ts';

/** Phrases that users write instead of filters, in English and Chinese. */
const PHRASES: readonly (readonly [RegExp, string])[] = [
  [/\b(?:in the )?(?:last|past) hour\b|最近一小时/i, 'since:1h'],
  [/\b(?:in the )?(?:last|past) (?:day|24 hours)\b|最近一天/i, 'since:24h'],
  [/\b(?:in the )?(?:last|past) (?:week|7 days)\b|最近一周/i, 'since:7d'],
  [/\btoday\b|今天/i, 'since:today'],
  [/\b(?:went )?wrong\b|出错/i, 'is:wrong'],
  [/\bpurge[ds]?\b|清除/i, 'is:purge'],
  [/\bfail(?:ed|ures?)\b|失败/i, 'state:failed'],
  [/\binvalid\b|无效/i, 'state:invalid'],
  [/\brejected\b|被拒绝/i, 'state:rejected'],
];
/** Words that change nothing in such a search. */
const FILLERS = /\b(?:what|did|all|everything|that|transactions?|start(?:ed)?|by|of|from|in|on)\b|交易|发起|的|[?？]/gi;

/**
 * Translates plain words such as `Org2 failed today` into filters. As free text, they would match every transaction in which the
 * organisation took part. Null if a word is not understood, or if the text is a single name or state, which have their own choices.
 */
export function filtersFor(text: string, organizations: readonly string[]): string | null {
  if (text.includes(':')) {
    return null;
  }
  const filters: string[] = [];
  let rest = text;
  for (const [phrase, filter] of PHRASES) {
    if (phrase.test(rest)) {
      filters.push(filter);
      rest = rest.replace(phrase, ' ');
    }
  }
  const named = rest
    .replaceAll(FILLERS, ' ')
    .split(/\s+/)
    .filter((word) => word !== '')
    .map((word) => filterFor(word, organizations));
  const all = [...named, ...filters];
  const isSingle = all.length === 1 && /^(?:org|state):/.test(all[0] ?? '');
  if (all.length === 0 || isSingle || named.includes(null)) {
    return null;
  }
  const search = all.join(' ');
  return parseQuery(search).problems.length === 0 ? search : null;
}

function filterFor(word: string, organizations: readonly string[]): string | null {
  if (isLocalTime(word)) {
    return `since:${word} until:${word}`;
  }
  const name = word.replace(/^-/, '').toLowerCase();
  const mspId = organizations.find((one) => [name, `${name}msp`].includes(one.toLowerCase()));
  return mspId === undefined ? null : `${word.startsWith('-') ? '-' : ''}${withToken('', 'org', mspId)}`;
}
