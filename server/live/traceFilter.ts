import { setImmediate } from 'node:timers/promises';
import { approximateTime, formatTime } from '#base/timestamps.ts';
import { conditionOf } from '#store/core/searchQuery.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { not, relaxed, type Test } from '#trace/search/condition.ts';
import { predicateOf } from '#trace/search/predicate.ts';
import type { TraceConditions, TraceQuery } from '#trace/search/traceQuery.ts';
import type { TraceSummary } from '#trace/trace.ts';

export type { TraceConditions };

/** Traces that began within this many microseconds of each other are searched together. */
const STRETCH_US = 10_000_000;
const PAGE = 1000;

const isInSummary = ({ attribute }: Test): boolean => attribute !== 'keys' && attribute !== 'contents';

/** Decides from summaries which traces match, in the same way as the store's search. */
export class TraceFilter {
  readonly #query: TraceConditions;
  readonly #fits: (trace: TraceSummary) => boolean;
  readonly #mayFitByKeys: (trace: TraceSummary) => boolean;
  /** Whether a trace can ever match. This depends on its channel and ID, which do not change. */
  readonly mayFit: (trace: TraceSummary) => boolean;
  /** Whether the search includes a channel. This also selects the blocks of a stream. */
  readonly isOnChannel: (block: { readonly channel: string }) => boolean;

  /** @throws StoreError `invalid_query` */
  constructor(query: TraceConditions) {
    const condition = conditionOf(query);
    this.#query = query;
    this.#fits = predicateOf(not(relaxed(not(condition), isInSummary)));
    this.#mayFitByKeys = predicateOf(relaxed(condition, isInSummary));
    this.mayFit = predicateOf(relaxed(condition, ({ attribute }) => attribute === 'channel' || attribute === 'txId'));
    this.isOnChannel = predicateOf(relaxed(condition, ({ attribute }) => attribute === 'channel'));
  }

  /** Returns the matching traces. Only conditions on keys and contents need the store, because summaries lack them. */
  async select(traces: readonly TraceSummary[], store: Pick<TraceStore, 'traces'>): Promise<Set<TraceSummary>> {
    const candidates = traces.filter(this.#mayFitByKeys);
    const { true: fitting = [], false: open = [] } = Object.groupBy(candidates, (trace) => `${this.#fits(trace)}`);
    const selected = new Set(fitting);
    const stretches = Map.groupBy(open, ({ startedAt, traceId }) =>
      startedAt === null ? traceId : Math.floor(approximateTime(startedAt) / STRETCH_US),
    );
    for (const together of stretches.values()) {
      const found = await this.#search(together, store);
      for (const trace of together) {
        if (found.has(trace.traceId)) {
          selected.add(trace);
        }
      }
    }
    return selected;
  }

  /** IDs of the matching traces that the store finds in the time range of the given traces. */
  async #search(traces: readonly TraceSummary[], store: Pick<TraceStore, 'traces'>): Promise<Set<string>> {
    const starts = traces.flatMap(({ startedAt }) => (startedAt === null ? [] : [approximateTime(startedAt)]));
    const narrowed: TraceQuery =
      starts.length === 0
        ? { ...this.#query, txId: traces[0]?.txId ?? '' }
        : { ...this.#query, from: formatTime(Math.min(...starts)), to: formatTime(Math.max(...starts) + 1) };
    const found = new Set<string>();
    for (let cursor: string | null | undefined; cursor !== null; ) {
      const page = await store.traces({ ...narrowed, limit: PAGE, ...(cursor === undefined ? {} : { cursor }) });
      for (const { traceId } of page.items) {
        found.add(traceId);
      }
      cursor = page.next;
      if (cursor !== null) {
        await setImmediate();
      }
    }
    return found;
  }
}
