import { accountNamesOf } from '#ledger/names/accountNames.ts';
import { fieldsOf, type Grouping } from '#ledger/tables/contributions.ts';
import { countsValidOnly } from '#ledger/tables/countsValidOnly.ts';
import { type Omission, OMISSION_KINDS } from '#ledger/tables/omission.ts';
import { SearchSums } from '#ledger/tables/searchSums.ts';
import type { Sums } from '#ledger/tables/sumAnswers.ts';
import { allTraces } from '#store/allTraces.ts';
import { valuesOf } from '#store/core/searchQuery.ts';
import { searchTerms, type TraceQuery } from '#trace/search/traceQuery.ts';
import { type FieldSource, transactionsOf } from '../traces/columns.ts';
import { searchOmissions } from './searchOmissions.ts';

export interface SumOptions extends Grouping {
  /** The number of listed groups in each table. */
  readonly limit?: number | undefined;
  /** Only this many of the newest matching transactions are read. */
  readonly maxTransactions?: number | undefined;
  /** By default, the search and the groups decide it. */
  readonly isValidOnly?: boolean;
}

/**
 * Groups the transactions of a search. The store selects them, but they are added here, because neither store adds decimals exactly.
 * @throws ApiProblem `forbidden`
 */
export async function readSums(source: FieldSource, query: TraceQuery, options: SumOptions): Promise<Sums> {
  const { limit, maxTransactions = Infinity, isValidOnly = countsValidOnly(query, options.groupBy) } = options;
  const { omissions, ...checked } = await searchOmissions(source, query, isValidOnly);
  const sums = new SearchSums(options, isValidOnly);
  let read = 0;
  for await (const traces of allTraces(source.store, withoutUncounted(query, isValidOnly), maxTransactions + 1)) {
    for await (const one of transactionsOf(source, traces.slice(0, maxTransactions - read), fieldsOf(options))) {
      sums.add(one);
    }
    read += traces.length;
    if (read > maxTransactions) {
      omissions.push({ kind: 'limit', count: maxTransactions });
      break;
    }
  }
  const result = sums.result(await accountNamesOf(source.store), limit);
  return { ...result, ...checked, omissions: onePerKind([...omissions, ...result.omissions]) };
}

/** Like all figures, sums leave out the calls that only an application reported, unless the search asks for them. */
function withoutUncounted(query: TraceQuery, isValidOnly: boolean): TraceQuery {
  if (searchTerms(query).some(({ state }) => valuesOf(state)?.includes('reported'))) {
    return query;
  }
  const skipped = isValidOnly ? (['reported', 'query', 'rejected', 'lost'] as const) : (['reported'] as const);
  return { ...query, not: { ...query.not, state: [...(valuesOf(query.not?.state) ?? []), ...skipped] } };
}

/** Two counts of one kind may include the same transactions, so their total is unknown. */
const onePerKind = (omissions: readonly Omission[]): Omission[] =>
  OMISSION_KINDS.flatMap((kind) => {
    const own = omissions.filter((one) => one.kind === kind);
    return own.length > 1 ? [{ kind }] : own;
  });
