import { approximateTime } from '#base/timestamps.ts';
import { addOmissions, type Omission, type OmissionKind } from '#ledger/tables/omission.ts';
import type { ChannelPeriod } from '#ledger/tables/sumAnswers.ts';
import type { TimeRange } from '#ledger/time/period.ts';
import { valuesOf } from '#store/core/searchQuery.ts';
import { combined, conjunctsOf, type Expression, mapTerms } from '#trace/search/expression.ts';
import { type SearchTerm, searchTerms, type TraceQuery } from '#trace/search/traceQuery.ts';
import type { KnownChannel } from '#trace/topology/summaries.ts';
import { requiredTerms } from '#trace/search/requiredTerms.ts';
import type { SumSource } from './sumSource.ts';

/** A search whose times have been replaced by blocks. */
export interface BlockSearch {
  readonly query: TraceQuery;
  /** The same search in all blocks. Null if the period has no start. */
  readonly withoutPeriod: TraceQuery | null;
  readonly periods: ChannelPeriod[];
  /** The channels without contents. They add nothing but omissions, which is not worth an index, so their own times select them. */
  readonly unindexed: readonly KnownChannel[];
  /** The missing blocks of `periods`, and the doubts about their edges. */
  readonly omissions: Omission[];
}

/** The ledger's other omissions concern single transactions, and a sum finds those by itself. */
const OF_BLOCKS: ReadonlySet<OmissionKind> = new Set(['blocks', 'retention']);

const hasTime = ({ from, to }: SearchTerm): boolean => from !== undefined || to !== undefined;
const timeless = ({ from: _from, to: _to, ...term }: SearchTerm): SearchTerm => term;
export const hasPeriod = (query: TraceQuery): boolean => searchTerms(query).some(hasTime);

export const datedByClients = (period: ChannelPeriod): ChannelPeriod => ({
  ...period,
  dating: { ...period.dating, by: 'clients' },
});

/** The time range that contains all matches. */
export function rangeOf(query: TraceQuery): TimeRange {
  const times = (edge: 'from' | 'to') =>
    requiredTerms(query)
      .flatMap((term) => term[edge] ?? [])
      .toSorted((a, b) => approximateTime(a) - approximateTime(b));
  return { from: times('from').at(-1), to: times('to')[0] };
}

/** The only chaincode that a search asks about, or null. */
export function searchedChaincode(query: TraceQuery): string | null {
  const named = requiredTerms(query).map(({ chaincode }) => valuesOf(chaincode));
  return named.find((names) => names?.length === 1)?.[0] ?? null;
}

/**
 * Selects by the times of blocks, because a client could move its transaction to any period by its own timestamp. Null if none of the
 * channels has contents.
 */
export async function searchByBlocks(
  source: SumSource,
  query: TraceQuery,
  channels: readonly KnownChannel[],
): Promise<BlockSearch | null> {
  const hasContents = await Array.fromAsync(channels, ({ channel }) =>
    source.store.hasContents({ organizations: null, channels: [channel] }),
  );
  if (!hasContents.includes(true)) {
    return null;
  }
  const unindexed = channels.filter((_, n) => !hasContents[n]);
  const ledgers = await Array.fromAsync(
    channels.filter((_, n) => hasContents[n]),
    async ({ channel }) => ({ channel, ledger: await source.ledger(channel) }),
  );
  const chaincode = searchedChaincode(query);
  const doubts: Omission[] = [];
  const byClients = new Set<string>();
  const periodsOf = (range: TimeRange): ChannelPeriod[] =>
    ledgers.map(({ channel, ledger }) => {
      const { omissions, ...period } = ledger.period(range, chaincode);
      doubts.push(...omissions);
      if (period.dating.by === 'clients') {
        byClients.add(channel);
      }
      return { channel, ...period };
    });
  const byOwnTimes = ({ from, to }: TimeRange) => unindexed.map(({ channel }) => ({ channel, from, to }));
  const range = rangeOf(query);
  const periods = periodsOf(range);
  // Below OR and NOT, a time limits only its own term.
  const withoutRange = (part: Expression<SearchTerm>) =>
    mapTerms(part, (term) =>
      part.kind !== 'term' && hasTime(term)
        ? { ...timeless(term), periods: [...periodsOf(term), ...byOwnTimes(term)] }
        : timeless(term),
    );
  const where = query.where && combined('all', conjunctsOf(query.where).map(withoutRange));
  const unlimited: TraceQuery = { ...timeless(query), ...(where && { where }) };
  const missing = ledgers.flatMap(({ ledger }, n) =>
    ledger.omissions('', periods[n]!.lastBlock, periods[n]!.firstBlock).filter(({ kind }) => OF_BLOCKS.has(kind)),
  );
  return {
    query: { ...unlimited, periods: [...periods, ...byOwnTimes(range)] },
    withoutPeriod: range.from === undefined ? null : unlimited,
    periods: periods.map((period) => (byClients.has(period.channel) ? datedByClients(period) : period)),
    unindexed,
    omissions: addOmissions(missing, doubts),
  };
}
