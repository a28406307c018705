import type { StateCounts, StatisticsQuery } from '#trace/statistics.ts';
import { conditionOf } from '../../core/searchQuery.ts';
import type { TimeRange } from '../../core/statistics/slices.ts';
import { recordOf, TraceCounts } from '../../core/statistics/traceCounts.ts';
import type { SelectedSlices, SliceSource } from '../../core/statistics/sliceCache.ts';
import type { Selection } from '../../core/statistics/traceSource.ts';
import type { Cluster } from '../cluster.ts';
import { clauseOf, RUNTIME_FIELDS } from '../conditionClauses.ts';
import { gathering } from '../searchTogether.ts';
import { holdsAt } from '../validity.ts';
import { BlockEdgeReader } from './blockEdgeReader.ts';
import { activityOf } from './sliceActivity.ts';
import { countsOf, type Outcome, OUTCOME, outcomeOf, sampleOf } from './sliceFigures.ts';
import { type Buckets, type Counted, TraceSet } from './traceSet.ts';

/**
 * With the number of summaries, these tell a version. A change gives a summary a new revision, deletes it, or happens at its time `until`.
 * The highest revision would not do, because with several summarising processes a lower one may appear later.
 */
const REVISIONS = { sum: { field: 'revision' } };
const NEXT_EXPIRY = { min: { field: 'until' } };
type Versioned = Counted<number> & Readonly<Record<'revisions' | 'expiry', { readonly value: number | null }>>;

const within = ({ from, to }: TimeRange) => ({ range: { started: { gte: from, lt: to } } });

/** Loads the figures of statistics with aggregations. */
export class ElasticsearchTraceSource implements SliceSource {
  /** Keeps a small cluster busy while this process reads the answers, and leaves room for other requests. */
  readonly concurrency = 3;
  readonly #cluster: Cluster;
  readonly #now: () => number;
  readonly #blockEdges: BlockEdgeReader;

  /** @param now microseconds since 1970 */
  constructor(cluster: Cluster, now: () => number) {
    this.#cluster = cluster;
    this.#now = now;
    this.#blockEdges = new BlockEdgeReader(cluster);
  }

  /** The search over all summaries has no time in it, so the cluster answers it from its cache until they change. */
  async version(): Promise<string> {
    const index = this.#cluster.names.traces;
    await this.#cluster.show(index);
    const later = { range: { until: { gt: this.#now() } } };
    const answers = await this.#cluster.searches([
      { index, body: { size: 0, track_total_hits: true, aggs: { revisions: REVISIONS } } },
      { index, body: { size: 0, track_total_hits: true, query: later, aggs: { expiry: NEXT_EXPIRY } } },
    ]);
    return JSON.stringify(answers.map(({ total, aggregations }) => [total, aggregations]));
  }

  async select(selection: Selection): Promise<SelectedSlices> {
    const { search, traces } = this.#selected(selection);
    return {
      async outermost(range, order) {
        // The cluster finds the first hit of a sorted search in its index, whereas an aggregation reads the time of each trace.
        const answer = await search([within(range)], { size: 1, stored_fields: '_none_', sort: [{ started: order }] });
        return (answer?.hits[0]?.sort?.[0] ?? null) as number | null;
      },
      async intervals(range, bucketUs) {
        const { buckets } = await traces.where(within(range)).aggregate<Buckets<Versioned>>({
          histogram: { field: 'started', interval: bucketUs, min_doc_count: 1 },
          aggs: { revisions: REVISIONS, expiry: NEXT_EXPIRY },
        });
        return buckets.map(({ key, doc_count: count, revisions, expiry }) => ({
          from: Math.max(range.from, key),
          to: Math.min(range.to, key + bucketUs),
          traces: count,
          version: `${count} ${revisions.value} ${expiry.value}`,
        }));
      },
      counts: async (slice, bucketUs) => {
        const counts = await countsOf(traces.where(within(slice)), this.#blockEdges, bucketUs);
        // A replica that is behind may have answered.
        counts.isOutdated = counts.traces !== slice.traces;
        return counts;
      },
      sample: async (slice, size) => sampleOf(traces.where(within(slice)), this.#blockEdges, size),
      activity: async (slice) => activityOf(traces.where(within(slice)), selection.view),
    };
  }

  async countStates(query: Pick<StatisticsQuery, 'from' | 'to' | 'view'>): Promise<StateCounts> {
    await this.#cluster.show(this.#cluster.names.traces);
    const counts = new TraceCounts();
    for (const { key, doc_count: count } of await this.#selected(query).traces.groups<Outcome>(OUTCOME)) {
      counts.addOutcome(null, outcomeOf(key), count);
    }
    return recordOf(counts.states.totals());
  }

  /** Searches that start at the same time share a request. */
  #selected(query: Pick<StatisticsQuery, 'from' | 'to' | 'channel' | 'view'>) {
    const selected = [holdsAt(this.#now()), clauseOf(conditionOf(query))];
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
