import { giveWay } from '#base/priority.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceStore } from './traceStore.ts';

const PAGE = 1000;

/** All traces that match, page by page, at most `limit`. The next page is read only when it is asked for, and other requests run before it. */
export async function* allTraces(
  store: Pick<TraceStore, 'traces'>,
  query: TraceQuery,
  limit = Infinity,
): AsyncGenerator<readonly TraceSummary[], void> {
  let cursor: string | null | undefined;
  for (let left = limit; left > 0 && cursor !== null; ) {
    const page = await store.traces({
      ...query,
      limit: Math.min(left, PAGE),
      ...(cursor === undefined ? {} : { cursor }),
    });
    yield page.items;
    left -= page.items.length;
    cursor = page.next;
    await giveWay();
  }
}
