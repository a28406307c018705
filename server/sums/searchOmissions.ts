import { comparisonsOf, testedFields, uncomparedValue, withAnyContents } from '#ledger/tables/contentsConditions.ts';
import { contentField } from '#ledger/tables/contentFields.ts';
import type { OmissionKind } from '#ledger/tables/omission.ts';
import type { Sums } from '#ledger/tables/sumAnswers.ts';
import { transactionField } from '#ledger/tables/transactionFields.ts';
import { allTraces } from '#store/allTraces.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import { searchTerms, type TraceQuery } from '#trace/search/traceQuery.ts';
import { type FieldSource, transactionsOf } from '../traces/columns.ts';

/** No index finds masked and cut values, so the check is limited. Otherwise a narrow search would cost as much as the widest. */
const MAX_CHECKED = 20_000;

/** Says why a search may not find all matching transactions of the collected blocks. */
export async function searchOmissions(
  source: FieldSource,
  query: TraceQuery,
  isValidOnly: boolean,
): Promise<Pick<Sums, 'omissions' | 'checkedOnly'>> {
  const { store } = source;
  const isSummarising = Boolean((await completenessOf(store))?.summarising);
  const { omissions, ...checked } = await untestedContents(source, query, isValidOnly);
  return {
    omissions: [
      ...(isSummarising ? [{ kind: 'indexing' } as const] : []),
      ...(store.visibility?.organizations ? [{ kind: 'hidden' } as const] : []),
      ...omissions,
    ],
    ...checked,
  };
}

/** Counts the transactions on which a condition on contents cannot be tested. The oldest come first, because retention affects them. */
async function untestedContents(
  source: FieldSource,
  query: TraceQuery,
  isValidOnly: boolean,
): Promise<Pick<Sums, 'omissions' | 'checkedOnly'>> {
  const fields = query.withContents === true ? [...new Set(searchTerms(query).flatMap(testedFields))] : [];
  if (fields.length === 0 || !(await source.store.hasContents())) {
    return { omissions: [] };
  }
  const candidates: TraceQuery = { ...withAnyContents(query), ...(isValidOnly && { code: 'VALID' }), order: 'asc' };
  const counts = new Map<OmissionKind, number>();
  const comparisons = comparisonsOf(query);
  let checked = 0;
  for await (const traces of allTraces(source.store, candidates, MAX_CHECKED + 1)) {
    checked += traces.length;
    for await (const one of transactionsOf(source, traces, [''])) {
      // In a search, even a name such as `state` means a field of the contents.
      const read = fields.map((name) => (one.contents ? contentField(one.contents, name) : transactionField(one, '')));
      const kinds = new Set(read.flatMap(({ omitted }) => omitted ?? []));
      if (comparisons.some((condition) => one.contents && uncomparedValue(one.contents, condition) !== undefined)) {
        kinds.add('uncompared');
      }
      for (const kind of kinds) {
        counts.set(kind, (counts.get(kind) ?? 0) + 1);
      }
    }
  }
  const omissions = Array.from(counts, ([kind, count]) => ({ kind, count }));
  return { omissions, ...(checked > MAX_CHECKED && { checkedOnly: MAX_CHECKED }) };
}
