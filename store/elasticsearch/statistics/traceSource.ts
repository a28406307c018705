import type { StateCounts, StatisticsQuery } from '#trace/statistics.ts';
import { conditionOf } from '../../core/searchQuery.ts';
import type { SelectedSlices, Sliced, SliceSource } from '../../core/statistics/sliceCache.ts';
import { rangeOf, type Slice, type TimeRange } from '../../core/statistics/slices.ts';
import { recordOf, TraceCounts, type TraceKind } from '../../core/statistics/traceCounts.ts';
import type { Buckets as TimeBuckets, Selection } from '../../core/statistics/traceSource.ts';
import { addCalls, shownActivity } from '../../core/sums/terms.ts';
import { newestRevision } from '../changes.ts';
import { all, anyOf } from '../clause.ts';
import type { Cluster } from '../cluster.ts';
import { clauseOf, RUNTIME_FIELDS } from '../conditionClauses.ts';
import { gathering } from '../searchTogether.ts';
import { overlap, startedIn, UNSETTLED } from '../sums/period.ts';
import { type Cover, SelectedSums } from '../sums/selectedSums.ts';
import type { SumIndex } from '../sums/sumIndex.ts';
import { holdsAt } from '../validity.ts';
import { BlockEdgeReader } from './blockEdgeReader.ts';
import { activityOf } from './sliceActivity.ts';
import { callsOf, kindsOf, oneIn, type Outcome, OUTCOME, outcomeOf, sampleOf } from './sliceFigures.ts';
import { type Buckets, type Counted, TraceSet } from './traceSet.ts';

/**
 * With the number of summaries, these tell a version. A change gives a summary a new revision, deletes it, or happens at its time `until`.
 * The highest revision would not do, because with several summarising processes a lower one may appear later.
 */
const REVISIONS = { sum: { field: 'revision' } };
const NEXT_EXPIRY = { min: { field: 'until' } };
type Versioned = Counted<number> & Readonly<Record<'revisions' | 'expiry', { readonly value: number | null }>>;

const TIMED = { range: { duration: { gte: 0 } } };
type WithEnds = Counted<number> & Readonly<Record<'first' | 'last', { readonly value: number }>>;

/** Loads the figures of statistics from stored sums, and the rest with aggregations. */
export class ElasticsearchTraceSource implements SliceSource {
  /** Keeps a small cluster busy while this process reads the answers, and leaves room for other requests. */
  readonly concurrency = 3;
  readonly #cluster: Cluster;
  readonly #sumIndex: SumIndex;
  readonly #now: () => number;
  readonly #blockEdges: BlockEdgeReader;

  /** @param now microseconds since 1970 */
  constructor(cluster: Cluster, sumIndex: SumIndex, now: () => number) {
    this.#cluster = cluster;
    this.#sumIndex = sumIndex;
    this.#now = now;
    this.#blockEdges = new BlockEdgeReader(cluster);
  }

  /** Summaries up to the published revision can only become fewer, so only the later ones are added up. */
  async version(): Promise<string> {
    const index = this.#cluster.names.traces;
    await this.#cluster.show(index);
    const published = await newestRevision({ cluster: this.#cluster });
    const unpublished = { range: { revision: { gt: published } } };
    const later = { range: { until: { gt: this.#now() } } };
    const answers = await this.#cluster.searches([
      { index, body: { size: 0, track_total_hits: true } },
      { index, body: { size: 0, track_total_hits: true, query: unpublished, aggs: { revisions: REVISIONS } } },
      { index, body: { size: 0, track_total_hits: true, query: later, aggs: { expiry: NEXT_EXPIRY } } },
    ]);
    return JSON.stringify([published, answers.map(({ total, aggregations }) => [total, aggregations])]);
  }

  async select(selection: Selection): Promise<SelectedSlices> {
    const { search, traces } = this.#selected(selection);
    const sums = new SelectedSums(this.#cluster, this.#sumIndex, selection);
    const blockEdges = this.#blockEdges;
    return {
      async outermost(range, order) {
        // The cluster finds the first hit of a sorted search in its index, whereas an aggregation reads the time of each trace.
        const answer = await search([startedIn(range)], {
          size: 1,
          stored_fields: '_none_',
          sort: [{ started: order }],
        });
        return (answer?.hits[0]?.sort?.[0] ?? null) as number | null;
      },
      async kinds(buckets) {
        const cover = await sums.cover('kinds', buckets.range, buckets.bucketUs);
        const read = checked(async (some) => kindsOf(some, buckets.bucketUs));
        return { summed: kindsIn(cover), ...(await sliced(traces, buckets, cover.gaps, read)) };
      },
      async calls(buckets) {
        const cover = await sums.cover('calls', buckets.range);
        const read = checked(async (some) => callsOf(some, blockEdges));
        return {
          summed: addCalls(new TraceCounts(), talliesIn(cover)),
          ...(await sliced(traces, buckets, cover.gaps, read)),
        };
      },
      async countTimed({ range }, every) {
        const chosen = oneIn(traces, every).where(TIMED).where(startedIn(range));
        return every * (await chosen.aggregate<Counted<never>>({ filter: { match_all: {} } })).doc_count;
      },
      async timedEnds({ range, bucketUs }) {
        const timed = traces.where(TIMED).where(startedIn({ ...range, from: Math.max(0, range.from) }));
        const { buckets } = await timed.aggregate<Buckets<WithEnds>>({
          histogram: { field: 'started', interval: bucketUs, min_doc_count: 1 },
          aggs: { first: { min: { field: 'started' } }, last: { max: { field: 'started' } } },
        });
        return buckets.map(({ first, last }) => ({ first: first.value, last: last.value }));
      },
      sample: async (buckets, size) =>
        sliced(oneIn(traces, size.every), buckets, [buckets.range], async (some) => sampleOf(some, blockEdges, size)),
      async activity(buckets) {
        const cover = await sums.cover('activity', buckets.range);
        const read = async (some: TraceSet) => activityOf(some, selection.view);
        return {
          summed: shownActivity(talliesIn(cover), selection.view),
          ...(await sliced(traces, buckets, cover.gaps, read)),
        };
      },
    };
  }

  async countStates(query: Pick<StatisticsQuery, 'from' | 'to' | 'view'>): Promise<StateCounts> {
    await this.#cluster.show(this.#cluster.names.traces);
    const { from: _from, to: _to, ...selection } = query;
    const range = rangeOf(query);
    const cover = await new SelectedSums(this.#cluster, this.#sumIndex, selection).cover('kinds', range);
    const counts = kindsIn(cover);
    const rest = unsummed(this.#selected(selection).traces, range, cover.gaps);
    for (const { key, doc_count: count } of await rest.groups<Outcome>(OUTCOME)) {
      counts.addOutcome(null, outcomeOf(key), count);
    }
    return recordOf(counts.states.totals());
  }

  /** Searches that start at the same time share a request. */
  #selected(selection: Selection) {
    const selected = [holdsAt(this.#now()), clauseOf(conditionOf(selection))];
    const together = gathering(this.#cluster);
    const search = async (clauses: readonly object[], more: object) => {
      const filter = [...selected, ...clauses];
      const body = { track_total_hits: false, query: { bool: { filter } }, ...RUNTIME_FIELDS, ...more };
      return (await together([{ index: this.#cluster.names.traces, body }]))[0];
    };
    const traces = new TraceSet(
      async (clauses, aggs) => (await search(clauses, { size: 0, aggs }))?.aggregations ?? {},
      [],
      async (clauses, fields) => {
        const query = { bool: { filter: [...selected, ...clauses] } };
        const body = { query, stored_fields: '_none_', docvalue_fields: fields, ...RUNTIME_FIELDS };
        return (await this.#cluster.all(this.#cluster.names.traces, body)).map((hit) => hit.fields);
      },
    );
    return { search, traces };
  }
}

const talliesIn = ({ sums }: Cover) => sums.get(0)?.tallies() ?? new Map<never, never>();

function kindsIn({ sums }: Cover): TraceCounts {
  const counts = new TraceCounts();
  for (const [bucket, sum] of sums) {
    sum.tallies().forEach(({ count }, term) => counts.addTraces(bucket, JSON.parse(term) as TraceKind, count));
  }
  return counts;
}

const clipped = (gaps: readonly TimeRange[], range: TimeRange): TimeRange[] =>
  gaps
    .filter((gap) => overlap(gap, range))
    .map(({ from, to }) => ({ from: Math.max(from, range.from), to: Math.min(to, range.to) }));

function unsummed(traces: TraceSet, range: TimeRange, gaps: readonly TimeRange[]): TraceSet {
  const own = clipped(gaps, range);
  const isWhole = own[0]?.from === range.from && own[0].to === range.to;
  return traces.where(isWhole ? startedIn(range) : anyOf([...own.map(startedIn), all(UNSETTLED, startedIn(range))]));
}

async function sliced<Figures>(
  traces: TraceSet,
  { range, bucketUs }: TimeBuckets,
  gaps: readonly TimeRange[],
  read: (traces: TraceSet, slice: Slice) => Promise<Figures>,
): Promise<Sliced<Figures>> {
  const { buckets } = await unsummed(traces, range, gaps).aggregate<Buckets<Versioned>>({
    histogram: { field: 'started', interval: bucketUs, min_doc_count: 1 },
    aggs: { revisions: REVISIONS, expiry: NEXT_EXPIRY },
  });
  const intervals = buckets.map(({ key, doc_count: count, revisions, expiry }) => {
    const [from, to] = [Math.max(range.from, key), Math.min(range.to, key + bucketUs)];
    const version = JSON.stringify([count, revisions.value, expiry.value, clipped(gaps, { from, to })]);
    return { from, to, traces: count, version };
  });
  return { intervals, read: async (slice) => read(unsummed(traces, slice, gaps), slice) };
}

/** A replica that is behind may answer. */
const checked = (read: (traces: TraceSet) => Promise<TraceCounts>) => async (traces: TraceSet, slice: Slice) => {
  const [counts, found] = await Promise.all([
    read(traces),
    traces.aggregate<Counted<never>>({ filter: { match_all: {} } }),
  ]);
  counts.isOutdated = found.doc_count !== slice.traces;
  return counts;
};
