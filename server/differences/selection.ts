import { quantile } from '#base/quantile.ts';
import { type Estimator, type Sample, sampleTraces } from '#store/sampleTraces.ts';
import { allTraces } from '#store/allTraces.ts';
import { TIMED_STATES } from '#store/core/statistics/timedStates.ts';
import type { Groups } from '#trace/differences/compareGroups.ts';
import type { Dimension } from '#trace/differences/schemas.ts';
import type { TraceSearch } from '#trace/reader.ts';
import { nameOfTrace } from '#trace/search/nameOfTrace.ts';
import { searchTerms, type TraceConditions } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';

/** The maximum number of transactions in each of the two groups. */
export const MAX_COMPARED = 5000;

/** A rectangle of the heat map. */
export type Area = Pick<TraceConditions, 'from' | 'to' | 'minDurationUs' | 'maxDurationUs'>;

export interface Selection extends Groups<Pick<Sample, 'total' | 'traces' | 'isEstimated'>> {
  /** Null if a whole search is selected. */
  readonly area: Area | null;
  /** The search filters by these dimensions, so a difference in them means nothing. */
  readonly selectedBy: readonly Dimension[];
}

/** Selects transactions that have a latency. As in the statistics, these are committed transactions, unless the search names states. */
export const timedOf = (search: TraceConditions): TraceConditions => ({
  ...(searchTerms(search).every(({ state }) => state === undefined) && { state: TIMED_STATES.total }),
  minDurationUs: 0,
  ...search,
});

const SELECTED_BY = [
  ['function', 'function'],
  ['startedBy', 'organization'],
  ['key', 'keyPrefix'],
  ['among', 'incident'],
] as const satisfies readonly (readonly [keyof TraceConditions, Dimension])[];

/** The matches of a search, and the other transactions of its time range and its channels. */
export async function selectSearch(
  store: TraceSearch,
  search: TraceConditions,
  estimate?: Estimator,
): Promise<Selection> {
  const { from, to, channel } = search;
  const scope = { ...(from && { from }), ...(to && { to }), ...(channel !== undefined && { channel }) };
  const selectedBy = SELECTED_BY.filter(([field]) =>
    searchTerms(search).some((term: TraceConditions) => term[field] !== undefined),
  ).map(([, dimension]) => dimension);
  const all = await sampleTraces(store, scope, MAX_COMPARED, estimate);
  return { ...(await split(store, search, all, estimate)), area: null, selectedBy };
}

/** An area of the heat map of a search, or its slowest transactions, and the rest of that heat map. */
export async function selectArea(
  store: TraceSearch,
  search: TraceConditions,
  { slowest, ...drawn }: Area & { readonly slowest?: number },
  estimate?: Estimator,
): Promise<Selection> {
  const timed = timedOf(search);
  const all = await sampleTraces(store, timed, MAX_COMPARED, estimate);
  const durations = all.traces.flatMap(({ durationUs }) => durationUs ?? []);
  const limit = slowest === undefined ? null : quantile(durations, 1 - slowest / 100);
  const area = limit === null ? drawn : within(drawn, { minDurationUs: Math.round(limit) + 1 });
  return { ...(await split(store, { ...timed, ...within(timed, area) }, all, estimate)), area, selectedBy: [] };
}

function within(a: Area, b: Area): Area {
  const times = (edge: 'from' | 'to') =>
    [a[edge] ?? [], b[edge] ?? []].flat().toSorted((x, y) => Date.parse(x) - Date.parse(y));
  const durations = (edge: 'minDurationUs' | 'maxDurationUs') =>
    [a[edge] ?? [], b[edge] ?? []].flat().toSorted((x, y) => x - y);
  const edges = {
    from: times('from').at(-1),
    to: times('to')[0],
    minDurationUs: durations('minDurationUs').at(-1),
    maxDurationUs: durations('maxDurationUs')[0],
  };
  return Object.fromEntries(Object.entries(edges).filter(([, value]) => value !== undefined));
}

/** The selected transactions get their own sample, because a sample of all transactions may contain none of them. */
async function split(
  store: TraceSearch,
  query: TraceConditions,
  all: Sample,
  estimate?: Estimator,
): Promise<Groups<Selection['rest']>> {
  const selected = await sampleTraces(store, query, MAX_COMPARED, estimate);
  const isWhole = selected.traces.length === selected.total;
  const matching = new Set((isWhole ? selected.traces : await matchesAmong(store, query, all.traces)).map(nameOfTrace));
  const traces = all.traces.filter((trace) => !matching.has(nameOfTrace(trace)));
  const total = all.traces.length === all.total ? traces.length : Math.max(traces.length, all.total - selected.total);
  return { selected, rest: { total, traces, ...((all.isEstimated ?? selected.isEstimated) && { isEstimated: true }) } };
}

async function matchesAmong(
  store: TraceSearch,
  query: TraceConditions,
  traces: readonly TraceSummary[],
): Promise<TraceSummary[]> {
  const allowed = query.among && new Set(query.among.map(nameOfTrace));
  const among = traces
    .filter((one) => allowed?.has(nameOfTrace(one)) !== false)
    .map(({ channel, txId }) => ({ channel, txId }));
  return (await Array.fromAsync(allTraces(store, { ...query, among }))).flat();
}
