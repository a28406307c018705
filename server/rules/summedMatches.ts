// Reads what transactions add to a rule's sum, and what their records held before.
import { accountNamesOf } from '#ledger/names/accountNames.ts';
import { mayBeWritten } from '#ledger/tables/contentFields.ts';
import type { RecordWrite } from '#ledger/tables/contributions.ts';
import type { KnownRecord } from '#ledger/tables/rewrittenRecords.ts';
import { valueSelection } from '#ledger/tables/selectedValues.ts';
import { amountsOf } from '#ledger/tables/sumBursts.ts';
import { matchOf, type RuleMatch, type SummedRecord } from '#trace/rules/ruleFindings.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { compareWithEarlierVersions } from '../sums/earlierVersions.ts';
import type { SumSource } from '../sums/sumSource.ts';
import { transactionsOf } from '../traces/columns.ts';

/** A valid write that may replace an earlier version. Its key is the one that the record had before the transaction. */
interface Rewrite extends KnownRecord {
  readonly record: SummedRecord;
}

/** @param query the rule's search, without a period */
export async function summedMatches(
  source: SumSource,
  traces: readonly TraceSummary[],
  query: TraceQuery,
  { sum, everyWrite = false }: { readonly sum: string; readonly everyWrite?: boolean | undefined },
): Promise<RuleMatch[]> {
  const keySets = mayBeWritten(sum) ? await source.store.keySets(traces) : [];
  const reads = new Map(keySets.map((keys) => [nameOfTrace(keys), keys.reads]));
  const select = valueSelection(query, await accountNamesOf(source.store));
  const rewrites: Rewrite[] = [];
  const matches = await Array.fromAsync(transactionsOf(source, traces, [sum]), (one) => {
    const { channel, block, code } = one.trace;
    const onRecord = ({ id, formerId = id, chaincode }: RecordWrite, record: SummedRecord) => {
      if (!everyWrite && !record.isNew && code === 'VALID' && block?.index != null) {
        const key = (JSON.parse(formerId) as string[])[2]!;
        rewrites.push({ id: formerId, channel, chaincode, key, block: block.number, index: block.index, record });
      }
    };
    const match = matchOf(one.trace);
    return match && { ...match, summed: amountsOf(one, sum, reads.get(nameOfTrace(one.trace)), select, onRecord) };
  });
  const oldest = await oldestRewrites(source, rewrites);
  await compareWithEarlierVersions(
    source,
    query,
    { groupBy: [], sum, select },
    {
      known: () => oldest.values(),
      addEarlier: ({ id, items }) => void (oldest.get(id)!.record.before = items[0]!.amount),
      addUnknown: (id) => void (oldest.get(id)!.record.before = null),
    },
  );
  return matches.filter((match) => match !== null);
}

/** Marks the writes that create their key without reading it, and returns the oldest of the other writes of each record. */
async function oldestRewrites(source: SumSource, rewrites: readonly Rewrite[]): Promise<Map<string, Rewrite>> {
  const oldest = new Map<string, Rewrite>();
  for (const rewrite of rewrites.toSorted((a, b) => b.block - a.block || b.index - a.index)) {
    const { lastBlock, versions } = await source.ledger(rewrite.channel);
    if (rewrite.block > lastBlock) {
      rewrite.record.before = null;
    } else {
      const { txIds, hasUnknown } = versions.writesBefore(rewrite, rewrite, 1);
      rewrite.record.isNew = txIds.length === 0 && !hasUnknown;
      oldest.set(rewrite.id, rewrite);
    }
  }
  return oldest;
}
