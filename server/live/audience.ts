import { approximateTime } from '#base/timestamps.ts';
import type { Changes } from '#trace/reader.ts';
import type { UserStore } from '#store/traceStore.ts';
import { changesSeenBy, type VisibleStore } from '#store/visible/visibleStore.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { BatchEvents, Selection } from './events.ts';
import type { LiveListener } from './liveListener.ts';
import { type TraceConditions, TraceFilter } from './traceFilter.ts';

/** Selects the changes of the store that an audience wants. */
export interface Subject {
  readonly traces: boolean;
  readonly blocks: boolean;
  /** Without any condition, all traces match. */
  readonly conditions: TraceConditions;
  /** The store with what these listeners may see; undefined for everything. */
  readonly visible?: VisibleStore | undefined;
}

/** The traces that a client may believe to match: those sent as matching, any trace (after a reconnect or a search), or none. */
export type Known = 'told' | 'anything' | 'nothing';

/** Maximum number of traces that are remembered as already sent. */
const MAX_SENT_TRACES = 10_000;
/** A margin for the clocks of the network's nodes, which may be ahead of this machine's clock. */
const SKEW_US = 5_000_000;

/** All listeners with the same subscription. Their events are selected and serialised once. */
export class Audience {
  readonly listeners = new Set<LiveListener>();
  readonly #subject: Subject;
  readonly #filter: TraceFilter | null;
  readonly #store: Pick<UserStore, 'traces'>;
  /** Traces that were sent as matching, with their start in microseconds, in the order of sending. */
  readonly #told = new Map<string, number>();
  /** A client may know traces that began before this time, even though this audience never sent them. */
  #toldSince = Date.now() * 1000 + SKEW_US;

  /** @throws StoreError `invalid_query` */
  constructor(subject: Subject, store: Pick<UserStore, 'traces'>) {
    this.#subject = subject;
    this.#store = subject.visible ?? store;
    this.#filter = Object.keys(subject.conditions).length === 0 ? null : new TraceFilter(subject.conditions);
  }

  /** Writes the batch for these listeners. A trace that does not match is sent only if a client may believe that it matches. */
  async write(all: Changes, events: BatchEvents, known: Known): Promise<Buffer> {
    const { traces, blocks, visible } = this.#subject;
    const changes = visible === undefined ? all : changesSeenBy(await visible.view(), all);
    return events.write({
      blocks: blocks ? changes.blocks.filter((block) => this.#filter?.isOnChannel(block) !== false) : [],
      traces: traces ? await this.#select(changes.traces, known) : [],
    });
  }

  async #select(traces: readonly TraceSummary[], known: Known): Promise<Selection['traces']> {
    const filter = this.#filter;
    if (filter === null) {
      return traces.map((trace) => ['trace', trace] as const);
    }
    const possible = traces.filter((trace) => filter.mayFit(trace));
    const fitting = await filter.select(possible, this.#store);
    return possible.flatMap((trace): Selection['traces'] => {
      const isFitting = fitting.has(trace);
      const mayBeKnown = this.#remember(trace, isFitting);
      if (isFitting) {
        return [['trace', trace]];
      }
      const isKnown = known === 'told' ? mayBeKnown : known === 'anything';
      return isKnown ? [['unmatched', trace]] : [];
    });
  }

  /** @returns whether a client may have considered the trace a match until now */
  #remember({ traceId, startedAt }: TraceSummary, isFitting: boolean): boolean {
    const started = startedAt === null ? 0 : approximateTime(startedAt);
    const mayBeKnown = this.#told.delete(traceId) || started < this.#toldSince;
    if (isFitting) {
      this.#told.set(traceId, started);
    }
    const [oldest] = this.#told;
    if (this.#told.size > MAX_SENT_TRACES && oldest !== undefined) {
      this.#told.delete(oldest[0]);
      this.#toldSince = Math.max(this.#toldSince, oldest[1] + 1);
    }
    return mayBeKnown;
  }
}
