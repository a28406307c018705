import { formatTime } from '#base/timestamps.ts';
import type { TraceSearch } from '#trace/reader.ts';
import type { PartialPage, TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { MAX_COUNTED } from './schemas.ts';

/** A partial search stops after this many summaries, which takes about 0.1 s. */
const MAX_EXAMINED = 100_000;

export async function pageOf(store: TraceSearch, query: TraceQuery, isPartial: boolean) {
  const partial = isPartial ? await store.partialTraces?.(query, MAX_EXAMINED) : undefined;
  const { searchedTo, ...page }: PartialPage<TraceSummary> = partial ?? (await store.traces(query));
  return { ...page, ...(searchedTo !== undefined && { searchedTo: positionOf(query, searchedTo) }) };
}

export async function totalOf(store: TraceSearch, query: TraceQuery, isPartial: boolean) {
  const partial = isPartial ? await store.partialCount?.(query, MAX_COUNTED + 1, MAX_EXAMINED) : undefined;
  const count = partial?.count ?? (await store.countTraces(query, MAX_COUNTED + 1));
  return { count: Math.min(count, MAX_COUNTED), isExact: count <= MAX_COUNTED && partial?.isStopped !== true };
}

const positionOf = ({ sort = 'startedAt' }: TraceQuery, value: number | null) =>
  value === null ? {} : { [sort]: sort === 'startedAt' ? formatTime(value) : value };
