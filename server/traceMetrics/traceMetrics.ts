import { setImmediate } from 'node:timers/promises';
import type { Registry } from 'prom-client';
import type { Logger } from 'pino';
import { sleep } from '#base/clock.ts';
import { inBatches } from '#base/inBatches.ts';
import { untilTick } from '#base/ticks.ts';
import { DAY_MS } from '#base/timeUnits.ts';
import type { Changes } from '#trace/reader.ts';
import type { TraceStore } from '#store/traceStore.ts';
import type { TraceSummary } from '#trace/trace.ts';
import type { ChangeFollower, StoreChanges } from '../live/storeChanges.ts';
import { BoundedLabels, OTHER } from './boundedLabels.ts';
import { CountedTraces } from './countedTraces.ts';
import { createTraceGauges, type TraceGauges } from './metrics.ts';
import { openKind, OpenTraces } from './openTraces.ts';
import { PeerHeights, type PeerLag } from './peerHeights.ts';
import { SampleBudget } from './sampleBudget.ts';
import { Settling } from './settling.ts';
import { stageTimes } from './stageTimes.ts';
import { distinctFindings, factsOf, findingBit, HAS_CODE, HAS_STATE } from './traceFacts.ts';
import { isCounted } from '#trace/states.ts';

export const TRACE_METRICS = {
  /** Milliseconds between reads of the store's changes. Each read of whole traces makes Elasticsearch refresh its indices. */
  pollMs: 4000,
  /** Milliseconds without a change after which a trace is counted. */
  settleMs: 5000,
  /** Maximum number of traces per read of the store. */
  batch: 500,
  /** Maximum number of traces per read whose stages are measured, because each requires a read of the whole trace. */
  sample: 50,
  /** Number of recent changes to read from an existing store, besides one for each trace of the last day. They are not counted. */
  history: 20_000,
  /** Number of traces to remember, so that none is counted twice. */
  remembered: 400_000,
  /** Maximum number of label values for channels, nodes and codes. */
  maxChannels: 50,
  maxNodes: 500,
  maxCodes: 64,
  /** Maximum number of combinations of channel, stage and node, each of which is a histogram. */
  maxHistograms: 1000,
};

export type TraceMetricsOptions = Readonly<typeof TRACE_METRICS>;

interface Modules {
  readonly store: TraceStore;
  readonly changes: Pick<StoreChanges, 'follow' | 'leave'>;
  readonly registry: Registry;
  readonly logger: Logger;
  /** Milliseconds since 1970. */
  readonly now?: () => number;
}

const PATIENCE_MS = 30_000;
const MAX_WAITING = 50_000;
const MAX_OF_LAST_DAY = 80_000;
const MAX_OPEN = 50_000;
const HEIGHTS_MS = 5000;
/** SQLite reads these traces without a pause, during which no log is read and no alert is sent. */
const MEASURED_AT_ONCE = 5;
/** A grace period for late commits, because log shippers poll files, so one peer's records may always arrive after the others'. */
const MAX_SHIPPING_MS = 60_000;
/** A peer that has been behind for a week is assumed to have left the channel. */
const GONE_MS = 7 * 24 * 3_600_000;

/**
 * Computes metrics from the store's changes, so that the cost is proportional to the number of new transactions. Counts a trace when it has
 * settled, and each of its facts once. Counters begin at zero with the process, as Prometheus expects, so earlier traces are not counted.
 */
export class TraceMetrics {
  readonly #options: TraceMetricsOptions;
  readonly #store: TraceStore;
  readonly #changes: Pick<StoreChanges, 'follow' | 'leave'>;
  readonly #follower: ChangeFollower;
  readonly #logger: Logger;
  readonly #now: () => number;
  readonly #gauges: TraceGauges;
  readonly #settling: Settling;
  readonly #counted: CountedTraces;
  readonly #budget = new SampleBudget();
  readonly #open = new OpenTraces(MAX_OPEN);
  readonly #heights: PeerHeights;
  readonly #channels: BoundedLabels;
  readonly #nodes: BoundedLabels;
  readonly #codes: BoundedLabels;
  readonly #histograms: BoundedLabels;
  readonly #told = new Set<string>();
  readonly #stop = new AbortController();
  #lags: readonly PeerLag[] = [];
  /** Number of peers that have probably left each channel. */
  #gone: ReadonlyMap<string, number> = new Map();
  #orderers: ReadonlySet<string> = new Set();
  #lagsAt = -Infinity;
  #lagsRevision = -1;
  #revision = 0;
  #isHistoryKnown = false;
  #ended: Promise<void> | null = null;

  constructor(options: Partial<TraceMetricsOptions>, { store, changes, registry, logger, now = Date.now }: Modules) {
    const all = { ...TRACE_METRICS, ...options };
    this.#options = all;
    this.#store = store;
    this.#changes = changes;
    this.#follower = {
      everyMs: all.pollMs,
      receive: (batch) => this.receive(batch),
      restart: (revision) => {
        this.#revision = revision;
        this.#isHistoryKnown = false;
      },
      fail: (error, isFirst) => this.#readFailed(error, isFirst),
    };
    this.#logger = logger;
    this.#now = now;
    this.#settling = new Settling({ quietMs: all.settleMs, patienceMs: PATIENCE_MS, limit: MAX_WAITING });
    this.#counted = new CountedTraces(all.remembered);
    this.#heights = new PeerHeights(store, all.maxChannels);
    this.#channels = new BoundedLabels(all.maxChannels);
    this.#nodes = new BoundedLabels(all.maxNodes);
    this.#codes = new BoundedLabels(all.maxCodes);
    this.#histograms = new BoundedLabels(all.maxHistograms);
    this.#gauges = createTraceGauges(registry, () => this.#collect());
  }

  /** Starts reading. After an error of the store, retries and counts it, and logs the first one of an outage. */
  start(): void {
    this.#ended ??= this.#run();
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#ended;
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    let isReported = false;
    while (!signal.aborted) {
      try {
        if (!this.#isHistoryKnown) {
          await this.#learnHistory();
        }
        await this.look();
        isReported = false;
      } catch (error) {
        if (signal.aborted) {
          break;
        }
        this.#readFailed(error, !isReported);
        isReported = true;
      }
      // Traces also settle between two reads of the changes.
      await sleep(untilTick(this.#options.pollMs / 2), signal);
    }
    this.#changes.leave(this.#follower);
  }

  /** Logs once per outage, because the loops run every few seconds. */
  #readFailed(error: unknown, isFirst: boolean): void {
    this.#gauges.pollErrors.inc();
    if (isFirst) {
      this.#logger.error({ err: error }, 'failed to read store for trace metrics, retrying');
    }
  }

  /** Reads the existing traces without counting them, and finds the incomplete ones. */
  async #learnHistory(): Promise<void> {
    // Must be first, so that all later changes are counted.
    const newest = this.#changes.follow(this.#follower, await this.#store.revision());
    const from = new Date(this.#now() - DAY_MS).toISOString();
    let revision = Math.max(0, newest - this.#options.history);
    if (revision > 0) {
      revision = Math.max(0, revision - (await this.#store.countTraces({ from }, MAX_OF_LAST_DAY)));
    }
    if (revision > 0) {
      this.#counted.forgetUntil(from);
    }
    while (revision < newest && !this.#stop.signal.aborted) {
      const changes = await this.#store.changes(revision, { limit: this.#options.batch, upTo: newest });
      if (changes.revision <= revision) {
        break;
      }
      revision = changes.revision;
      // Read the nodes only after the first page, because this lets other work run, and a trace that changes before its page is read looks
      // new.
      await this.#readNodes();
      this.#heights.see(changes.blocks);
      for (const summary of changes.traces) {
        this.#counted.set(summary.traceId, factsOf(summary), summary.startedAt);
        this.#setOpen(summary);
      }
      if (revision < newest) {
        await setImmediate();
      }
    }
    this.#revision = Math.max(this.#revision, revision);
    this.#isHistoryKnown = true;
  }

  /** Receives changes of the store. They are counted when the traces have settled. */
  receive({ revision, traces, blocks }: Changes): void {
    this.#revision = revision;
    this.#heights.see(blocks);
    const now = this.#now();
    for (const summary of traces) {
      this.#settling.add(summary, now);
    }
  }

  /** Counts the settled traces. @throws StoreError */
  async look(): Promise<void> {
    const measured = this.#settling.take(this.#now()).filter((summary) => this.#count(summary));
    await this.#measure(measured);
    await this.#readNodes();
  }

  /** @returns whether the validation code has just become known */
  #count(summary: TraceSummary): boolean {
    const { traceId, channel, code, state, startedAt } = summary;
    this.#setOpen(summary);
    // A trace in progress is not counted yet. The store reports it again when it has settled.
    if (state === 'in_progress' || !isCounted(state)) {
      return false;
    }
    const before = this.#counted.get(traceId);
    const facts = factsOf(summary);
    if (before === undefined && this.#counted.mayBeForgotten(startedAt)) {
      this.#gauges.uncounted.inc({ reason: 'late' });
      this.#counted.set(traceId, facts, startedAt);
      return false;
    }
    const fresh = facts & ~(before ?? 0);
    this.#counted.set(traceId, facts | (before ?? 0), startedAt);
    const told = this.#channels.value(channel);
    if ((fresh & HAS_STATE) !== 0) {
      this.#gauges.states.inc({ channel: told, state });
    }
    if ((fresh & HAS_CODE) !== 0 && code !== null) {
      this.#gauges.transactions.inc({ channel: told, code: this.#codes.value(code) });
    }
    for (const { code: found, severity } of distinctFindings(summary)) {
      if ((fresh & findingBit(found)) !== 0) {
        this.#gauges.findings.inc({ channel: told, code: found, severity });
      }
    }
    return (fresh & HAS_CODE) !== 0;
  }

  #setOpen(summary: TraceSummary): void {
    const channel = this.#channels.value(summary.channel);
    // The empty channel gets no gauges, because transactions without a channel are never ordered.
    if (channel !== '') {
      this.#told.add(channel);
    }
    const kind = openKind(summary, { gone: this.#gone.get(summary.channel) ?? 0, orderers: this.#orderers });
    this.#open.set(summary.traceId, channel, kind, this.#now());
  }

  async #measure(summaries: readonly TraceSummary[]): Promise<void> {
    const chosen = sampleOf(summaries, Math.min(this.#options.sample, this.#budget.available(this.#now())));
    if (summaries.length > chosen.length) {
      this.#gauges.uncounted.inc({ reason: 'sampled' }, summaries.length - chosen.length);
    }
    for await (const batch of inBatches(chosen, MEASURED_AT_ONCE)) {
      await this.#observeStages(batch);
    }
  }

  async #observeStages(chosen: readonly TraceSummary[]): Promise<void> {
    // Elasticsearch answers concurrent reads with the same few searches.
    const traces = await Promise.all(
      chosen.map(({ channel, txId }) => this.#store.trace({ channel, txId }, { withoutPolicyLookups: true })),
    );
    for (const [at, { channel, txId, traceId }] of chosen.entries()) {
      const trace = traces[at];
      if (!trace) {
        continue;
      }
      this.#budget.spend(trace.edges.length);
      const exemplarLabels = exemplarOf(traceId, txId);
      const participants = new Map(trace.participants.map(({ id, msp }) => [id, msp]));
      for (const { stage, node, seconds } of stageTimes(trace)) {
        const labels = this.#stageLabels(channel, stage, node, node === null ? null : (participants.get(node) ?? null));
        this.#gauges.stageDuration.observe({ labels, value: seconds, exemplarLabels });
      }
    }
  }

  #stageLabels(channel: string, stage: string, id: string | null, msp: string | null) {
    const told = this.#channels.value(channel);
    const node = id === null ? '' : this.#nodes.value(id);
    const key = `${told}\0${stage}\0${node}`;
    return this.#histograms.value(key) === key && node !== OTHER
      ? { channel: told, stage, msp: msp ?? '', node: nameOf(node) }
      : { channel: told, stage, msp: OTHER, node: OTHER };
  }

  async #readNodes(): Promise<void> {
    const now = this.#now();
    if (this.#revision === this.#lagsRevision || now - this.#lagsAt < HEIGHTS_MS) {
      return;
    }
    const nodes = await this.#store.nodes();
    this.#orderers = new Set(nodes.filter(({ kind }) => kind === 'orderer').map(({ id }) => id));
    this.#lags = await this.#heights.read(nodes);
    this.#gone = goneOf(this.#lags, now);
    [this.#lagsAt, this.#lagsRevision] = [now, this.#revision];
  }

  #collect(): void {
    const { behindBlocks, behindSeconds, neverOrdered, sentNeverOrdered, partiallyCommitted } = this.#gauges;
    const now = this.#now();
    for (const gauge of [behindBlocks, behindSeconds]) {
      gauge.reset();
    }
    for (const { channel, peer, msp, blocks, lacksSince } of this.#lags) {
      const id = this.#nodes.value(peer);
      // Skip peers beyond the label limit, because they share one label and would overwrite each other's values.
      if (id === OTHER) {
        continue;
      }
      const labels = { channel: this.#channels.value(channel), peer: nameOf(id), msp: msp ?? '' };
      behindBlocks.set(labels, blocks);
      behindSeconds.set(labels, lacksSince === null ? 0 : Math.max(0, now - lacksSince) / 1000);
    }
    const never = this.#open.count('never_ordered', now);
    const sent = this.#open.count('sent_never_ordered', now);
    const partly = this.#open.count('partially_committed', now, MAX_SHIPPING_MS);
    for (const channel of this.#told) {
      const lost = sent.get(channel) ?? 0;
      neverOrdered.set({ channel }, (never.get(channel) ?? 0) + lost);
      sentNeverOrdered.set({ channel }, lost);
      partiallyCommitted.set({ channel }, partly.get(channel) ?? 0);
    }
  }
}

/** Maximum length of all label names and values (OpenMetrics 1.0, Exemplars). */
const MAX_EXEMPLAR = 128;

/** FTL's trace page needs `tx_id`, tracing systems need `trace_id`. There is room for both unless the ID is longer than Fabric's. */
function exemplarOf(traceId: string, txId: string): { readonly trace_id: string; readonly tx_id?: string } {
  const both = { trace_id: traceId, tx_id: txId };
  const length = Object.entries(both).flat().join('').length;
  return txId !== '' && length <= MAX_EXEMPLAR ? both : { trace_id: traceId };
}

/** The node's name without its MSP ID, as in the nodes' own metrics. */
function nameOf(id: string): string {
  return id.slice(id.indexOf('/') + 1);
}

/** The number of peers in each channel that have probably left it. */
function goneOf(lags: readonly PeerLag[], now: number): Map<string, number> {
  const gone = new Map<string, number>();
  for (const { channel, lacksSince } of lags) {
    if (lacksSince !== null && now - lacksSince >= GONE_MS) {
      gone.set(channel, (gone.get(channel) ?? 0) + 1);
    }
  }
  return gone;
}

/** Selects elements at equal distances, so that no peer or time is preferred. */
function sampleOf<T>(all: readonly T[], size: number): readonly T[] {
  if (all.length <= size) {
    return all;
  }
  return Array.from({ length: size }, (_, index) => all[Math.floor((index * all.length) / size)] as T);
}
