import { exactOccurrences, partialOccurrence } from '#ledger/cases/occurrences.ts';
import type { Searchable } from '#ledger/cases/spots.ts';
import { soughtTerms } from '#ledger/cases/terms.ts';
import { type AccountNames, accountNamesOf } from '#ledger/names/accountNames.ts';
import { wordsOf } from '#trace/search/contentsMatch.ts';
import { searchTerms, type TraceQuery } from '#trace/search/traceQuery.ts';
import type { FieldSource } from './columns.ts';
import type { ListedTrace, Match } from './schemas.ts';
import { withSearchables } from './searchables.ts';

/** Each word costs a pass through the contents of all rows. */
const MAX_WORDS = 4;

/** Adds to each transaction where the words of a search occur in its signer, keys and contents. */
export async function withMatches(
  source: FieldSource,
  traces: readonly ListedTrace[],
  query: TraceQuery,
): Promise<readonly ListedTrace[]> {
  const written = searchTerms(query).flatMap(({ text = '', content = [] }) => [wordsOf(text), content].flat());
  const words = [...new Set(written)].filter(Boolean).slice(0, MAX_WORDS);
  if (words.length === 0) {
    return traces;
  }
  const names = await accountNamesOf(source.store);
  const finders = words.map((word) => matchFinder(word, names));
  const placed = traces.map((trace) => {
    const { channel, txId, creator: signer, block } = trace;
    return { trace, channel, txId, signer, block: block?.number ?? null, txIndex: block?.index ?? null };
  });
  return Array.fromAsync(withSearchables(source, placed), ([{ trace }, searchable]) => ({
    ...trace,
    matches: finders.flatMap((find) => find(searchable) ?? []),
  }));
}

function matchFinder(word: string, names: AccountNames): (searchable: Searchable) => Match | undefined {
  const terms = soughtTerms(word, names);
  return (searchable) => {
    const [exact] = exactOccurrences(searchable, word, terms);
    const found = exact ?? partialOccurrence(searchable, word);
    return found && { ...found, word, isExact: exact !== undefined };
  };
}
