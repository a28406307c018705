import { approximateTime } from '#base/timestamps.ts';
import { addOmissions, type Omission, type OmissionKind } from '#ledger/tables/omission.ts';
import type { ChannelPeriod } from '#ledger/tables/sumAnswers.ts';
import type { TimeRange } from '#ledger/time/period.ts';
import { valuesOf } from '#store/core/searchQuery.ts';
import type { UserStore } from '#store/traceStore.ts';
import { combined, conjunctsOf, type Expression, mapTerms } from '#trace/search/expression.ts';
import { type SearchTerm, searchTerms, type TraceQuery } from '#trace/search/traceQuery.ts';
import type { SumSource } from './sumSource.ts';

/** A search whose times have been replaced by blocks. */
export interface BlockSearch {
  readonly query: TraceQuery;
  /** The same search in all blocks. Null if the period has no start. */
  readonly withoutPeriod: TraceQuery | null;
  /** Without the channels that do not have the searched chaincode. */
  readonly periods: ChannelPeriod[];
  /** The missing blocks of the period, and the doubts about its edges. */
  readonly omissions: Omission[];
}

/** The ledger's other omissions concern single transactions, and a sum finds those by itself. */
const OF_BLOCKS: ReadonlySet<OmissionKind> = new Set(['blocks', 'retention']);

const hasTime = ({ from, to }: SearchTerm): boolean => from !== undefined || to !== undefined;
const timeless = ({ from: _from, to: _to, ...term }: SearchTerm): SearchTerm => term;
export const hasPeriod = (query: TraceQuery): boolean => searchTerms(query).some(hasTime);

/** The terms that every match must meet. */
const requiredTerms = (query: TraceQuery): SearchTerm[] => [
  query,
  ...(query.where ? conjunctsOf(query.where) : []).flatMap((part) => (part.kind === 'term' ? part.term : [])),
];

/** The time range that contains all matches. */
export function rangeOf(query: TraceQuery): TimeRange {
  const times = (edge: 'from' | 'to') =>
    requiredTerms(query)
      .flatMap((term) => term[edge] ?? [])
      .toSorted((a, b) => approximateTime(a) - approximateTime(b));
  return { from: times('from').at(-1), to: times('to')[0] };
}

const isExcludedBy = (name: string, { channel, not }: SearchTerm): boolean =>
  valuesOf(channel)?.includes(name) === false || valuesOf(not?.channel)?.includes(name) === true;

/** The channels in which a search can find blocks. */
export async function searchedChannels(store: UserStore, query: TraceQuery) {
  const terms = requiredTerms(query);
  return (await store.channels()).filter(
    ({ channel }) => channel !== '' && !terms.some((term) => isExcludedBy(channel, term)),
  );
}

/** The only chaincode that a search asks about, or null. */
export function searchedChaincode(query: TraceQuery): string | null {
  const named = requiredTerms(query).map(({ chaincode }) => valuesOf(chaincode));
  return named.find((names) => names?.length === 1)?.[0] ?? null;
}

/** Selects by the times of blocks, because a client could move its transaction to any period by its own timestamp. */
export async function searchByBlocks(source: SumSource, query: TraceQuery): Promise<BlockSearch> {
  const channels = await searchedChannels(source.store, query);
  const ledgers = await Array.fromAsync(channels, async ({ channel }) => ({
    channel,
    ledger: await source.ledger(channel),
  }));
  const chaincode = searchedChaincode(query);
  const doubts: Omission[] = [];
  const periodsOf = (range: TimeRange): ChannelPeriod[] =>
    ledgers.map(({ channel, ledger }) => {
      const { omissions, ...period } = ledger.period(range, chaincode);
      doubts.push(...omissions);
      return { channel, ...period };
    });
  const range = rangeOf(query);
  const periods = periodsOf(range);
  // Below OR and NOT, a time limits only its own term.
  const withoutRange = (part: Expression<SearchTerm>) =>
    mapTerms(part, (term) =>
      part.kind !== 'term' && hasTime(term) ? { ...timeless(term), periods: periodsOf(term) } : timeless(term),
    );
  const where = query.where && combined('all', conjunctsOf(query.where).map(withoutRange));
  const unlimited: TraceQuery = { ...timeless(query), ...(where && { where }) };
  const missing = ledgers.flatMap(({ ledger }, n) =>
    ledger.omissions('', periods[n]!.lastBlock, periods[n]!.firstBlock).filter(({ kind }) => OF_BLOCKS.has(kind)),
  );
  const having = periods.filter((_, n) => chaincode !== null && ledgers[n]!.ledger.chaincodes().includes(chaincode));
  return {
    query: { ...unlimited, periods },
    withoutPeriod: range.from === undefined ? null : unlimited,
    periods: having.length > 0 ? having : periods,
    omissions: addOmissions(missing, doubts),
  };
}
