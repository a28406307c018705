import { testedFields, withAnyContents } from '#ledger/tables/contentsConditions.ts';
import { contentField } from '#ledger/tables/contentFields.ts';
import type { Omission, OmissionKind } from '#ledger/tables/omission.ts';
import type { Sums } from '#ledger/tables/sumAnswers.ts';
import { transactionField } from '#ledger/tables/transactionFields.ts';
import { allTraces } from '#store/allTraces.ts';
import { valuesOf } from '#store/core/searchQuery.ts';
import type { UserStore } from '#store/traceStore.ts';
import { completenessOf } from '#trace/history/readCompleteness.ts';
import { uncollectedTail } from '#trace/history/uncollectedTail.ts';
import { searchTerms, type TraceQuery } from '#trace/search/traceQuery.ts';
import { type FieldSource, transactionsOf } from '../traces/columns.ts';

/** No index finds masked and cut values, so the check is limited. Otherwise a narrow search would cost as much as the widest. */
const MAX_CHECKED = 20_000;
/** Dating a gap costs a search, so only the first gaps of a channel are compared with the time range. */
const MAX_DATED_GAPS = 10;

/** Says why a search may not find all transactions of the ledger that match it. */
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
      ...(await missingBlocks(store, query)),
      ...(store.visibility?.organizations ? [{ kind: 'hidden' } as const] : []),
      ...omissions,
    ],
    ...checked,
  };
}

async function missingBlocks(store: UserStore, query: TraceQuery): Promise<Omission[]> {
  const { from, not } = query;
  const counts = new Map<OmissionKind, number>();
  for (const { channel, height } of await store.channels()) {
    if (
      channel === '' ||
      valuesOf(query.channel)?.includes(channel) === false ||
      valuesOf(not?.channel)?.includes(channel)
    ) {
      continue;
    }
    const { gaps, lastBlock: collected } = await store.blockGaps(channel);
    const tail = await uncollectedTail(store, channel, collected, (height ?? 0) - 1);
    if (tail > 0) {
      counts.set('blocks', (counts.get('blocks') ?? 0) + tail);
    }
    for (const [n, { kind, firstBlock, lastBlock }] of gaps.entries()) {
      const isEarlier =
        from !== undefined &&
        n < MAX_DATED_GAPS &&
        (await store.countTraces({ channel, block: lastBlock + 1, to: from }, 1)) > 0;
      if (!isEarlier) {
        counts.set(kind, (counts.get(kind) ?? 0) + lastBlock - firstBlock + 1);
      }
    }
  }
  return Array.from(counts, ([kind, count]) => ({ kind, count }));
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
  let checked = 0;
  for await (const traces of allTraces(source.store, candidates, MAX_CHECKED + 1)) {
    checked += traces.length;
    for await (const one of transactionsOf(source, traces, [''])) {
      // In a search, even a name such as `state` means a field of the contents.
      const read = fields.map((name) => (one.contents ? contentField(one.contents, name) : transactionField(one, '')));
      for (const kind of new Set(read.flatMap(({ omitted }) => omitted ?? []))) {
        counts.set(kind, (counts.get(kind) ?? 0) + 1);
      }
    }
  }
  const omissions = Array.from(counts, ([kind, count]) => ({ kind, count }));
  return { omissions, ...(checked > MAX_CHECKED && { checkedOnly: MAX_CHECKED }) };
}
