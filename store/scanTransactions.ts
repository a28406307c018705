import { SizedBatches } from '#base/sizedBatches.ts';
import { type KeySet, keySetBytes, MAX_KEY_SETS } from '#trace/keys/keySet.ts';
import type { TraceReader } from '#trace/reader.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { allTraces } from './allTraces.ts';

export interface ScannedTransaction {
  readonly summary: TraceSummary;
  /** Null if its keys are unknown or hidden. */
  readonly keys: KeySet | null;
}

export interface Scan {
  /** Number of transactions that were visited. */
  readonly scanned: number;
  /** Further transactions match, but the scan stopped at its maximum. */
  readonly isCut: boolean;
}

/** Visits the first `max` transactions of a query with their keys, in pages of at most 1,000. Other requests run between the pages. */
export async function scanTransactions(
  store: Pick<TraceReader, 'traces' | 'keySets'>,
  query: TraceQuery,
  { max }: { readonly max: number },
  visit: (page: readonly ScannedTransaction[]) => void | Promise<void>,
): Promise<Scan> {
  let found = 0;
  for await (const all of allTraces(store, query, max + 1)) {
    const pages = new SizedBatches(all.slice(0, max - found), MAX_KEY_SETS);
    found += all.length;
    for (const page of pages) {
      const sets = await store.keySets(page.filter(({ block }) => block !== null));
      pages.weigh(keySetBytes(sets));
      const byName = new Map(sets.map((set) => [nameOfTrace(set), set]));
      await visit(page.map((summary) => ({ summary, keys: byName.get(nameOfTrace(summary)) ?? null })));
    }
  }
  return { scanned: Math.min(found, max), isCut: found > max };
}
