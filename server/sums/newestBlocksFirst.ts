import { allTraces } from '#store/allTraces.ts';
import type { UserStore } from '#store/traceStore.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';

const newestFirst = ({ block: a }: TraceSummary, { block: b }: TraceSummary): number =>
  (b?.number ?? -1) - (a?.number ?? -1) || (b?.index ?? 0) - (a?.index ?? 0);

/** Like `allTraces`, in the reverse order of the ledger. A search does not sort within a block, so each page ends with a whole block. */
export async function* newestBlocksFirst(
  store: UserStore,
  query: TraceQuery,
  limit = Infinity,
): AsyncGenerator<readonly TraceSummary[]> {
  let held: TraceSummary[] = [];
  for await (const page of allTraces(store, { ...query, sort: 'block', order: 'desc' }, limit)) {
    const last = page.at(-1)?.block?.number;
    const { whole = [], open = [] } = Object.groupBy([...held, ...page], ({ block }) =>
      block !== null && block.number === last ? 'open' : 'whole',
    );
    held = open;
    yield whole.toSorted(newestFirst);
  }
  yield held.toSorted(newestFirst);
}
