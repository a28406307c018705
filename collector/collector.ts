import { hash } from 'node:crypto';
import { hostname } from 'node:os';
import { sleep } from '#base/clock.ts';
import { Round } from '#base/round.ts';
import { TICK_MS } from '#base/ticks.ts';
import { SummaryLoop } from '#store/summaryLoop.ts';
import type { BeatsStatus } from './beats/beatsSource.ts';
import { ContentsBackfill } from './contents/contentsBackfill.ts';
import { createContext, type ModulesWithSummaries } from './context.ts';
import type { DeliverStatus } from './deliver/deliverSource.ts';
import { type FileLag, removeCollectorMetrics } from './metrics.ts';
import { nodeRecords } from './nodesFile.ts';
import { type CollectorOptions, openSources, type Sources, type SourcesOfKind } from './openSources.ts';
import type { CollectorModules } from './options.ts';
import type { OtlpStatus } from './otlp/otlpSource.ts';
import { HEARTBEAT_PREFIX, HEARTBEAT_MS, type Heartbeat } from '#trace/checkpoints/heartbeats.ts';
import type { Inventory } from '#trace/checkpoints/inventory.ts';
import { READ_MARK_MS, READ_MARK_PREFIX } from '#trace/checkpoints/readMarks.ts';
import { UnreadMarker, UNREAD_MARK_MS } from './pipeline/unreadMarker.ts';
import { InventoryWriter, INVENTORY_MS } from './pipeline/inventoryWriter.ts';
import { ReadMarker } from './pipeline/readMark.ts';
import { earliestRead, type Source } from './source.ts';
import type { UnmatchedPattern } from './sources/unmatched.ts';
import type { CheckpointSource } from './pipeline/batcher.ts';

export type { CollectorOptions } from './openSources.ts';
export type { CollectorModules } from './options.ts';

export interface CollectorStatus {
  /** Followed log files. */
  readonly files: readonly FileLag[];
  /** Channels whose blocks are pulled from nodes. */
  readonly deliver: readonly DeliverStatus[];
  /** The state of the Beats input, if configured. */
  readonly beats: BeatsStatus | null;
  /** The state of the OTLP input, if configured. */
  readonly otlp: OtlpStatus | null;
  /** What the sources have discovered so far. */
  readonly inventories: readonly Inventory[];
  /** Whether the sources have found and read all current input. It may still be in the queue, and earlier blocks may be unread. */
  readonly isRead: boolean;
  /** Records in the queue to the store. */
  readonly queued: number;
  readonly added: number;
  readonly known: number;
  readonly deadLetters: number;
  /** Whether all current input has been read, stored and summarised. */
  readonly caughtUp: boolean;
}

export interface RunningCollector {
  status(): CollectorStatus;
  /** Paths and patterns without a match at the start. Files are followed as soon as they appear. */
  readonly unmatched: readonly UnmatchedPattern[];
  /**
   * Resolves when all input has been read and stored. This only happens if standard input is the only source, or after the collector
   * was stopped.
   */
  readonly ended: Promise<void>;
  /** Resolves when `caughtUp` holds, including all that the followed logs contained at the call. Rejects if `signal` aborts first. */
  untilCaughtUp(signal?: AbortSignal): Promise<void>;
  /**
   * Stops reading, writes the remaining records and checkpoints, and closes the files. If `signal` aborts (for example, because the
   * store is down), it stops writing and rejects with `aborted`. The next run reads the missing records again.
   */
  stop(options?: { readonly signal?: AbortSignal }): Promise<void>;
}

const CAUGHT_UP_POLL_MS = 20;
const MASK_POLL_MS = 1000;
/** The backfill of earlier blocks pauses while a source is this far behind. */
const YIELD_AT_LAG_SECONDS = 2;

/**
 * Collects from the configured sources until it is stopped. It resumes where the last run with this store stopped.
 * @throws CollectorError `bad_nodes_file`, `beats_listen`, `otlp_listen`, `too_many_files`, or an error of the store
 */
export async function startCollector(options: CollectorOptions, modules: CollectorModules): Promise<RunningCollector> {
  const { round = new Round(Math.min(options.pollMs ?? Infinity, TICK_MS)) } = modules;
  if (modules.summaries !== undefined) {
    return startSources(options, { ...modules, round, summaries: modules.summaries });
  }
  const summaries = new SummaryLoop({}, { ...modules, round });
  try {
    const running = await startSources(options, { ...modules, round, summaries });
    return { ...running, stop: (how) => running.stop(how).finally(() => summaries.stop()) };
  } catch (error) {
    summaries.stop();
    throw error;
  }
}

async function startSources(
  options: CollectorOptions,
  modules: ModulesWithSummaries & { readonly round: Round },
): Promise<RunningCollector> {
  const sources: Source[] = [];
  const lags = () => sources.flatMap((source) => [...(source.lags?.() ?? [])]);
  const fileLags = () => lags().filter((lag) => 'file' in lag);
  const context = createContext(options, modules, fileLags);
  const { pipeline, deadLetters, clock, nodes, masks, history, verification } = context;
  const { store, round } = modules;
  const stopping = new AbortController();
  const backfill = new ContentsBackfill(options, { ...modules, ...context });
  const stopSources = () => Promise.all(sources.map((source) => source.stop()));

  const heartbeats = await store.checkpoints(HEARTBEAT_PREFIX);
  const marks = await store.checkpoints(READ_MARK_PREFIX);
  const unmatched: UnmatchedPattern[] = [];
  let byKind: Sources;
  try {
    byKind = await openSources(options, { ...modules, ...context });
    await masks.resume(store);
    await history.resume();
    if (nodes.length > 0) {
      pipeline.addRecords(nodeRecords(nodes, clock()));
    }
    await backfill.start();
    for (const source of Object.values<SourcesOfKind>(byKind)
      .flat()
      .filter((one) => one !== undefined)) {
      unmatched.push(...((await source.unmatched?.()) ?? []));
      sources.push(source);
      await source.start();
    }
  } catch (error) {
    await stopSources();
    pipeline.abort();
    await Promise.all([backfill.stop(), verification?.stop()]);
    removeCollectorMetrics(modules.registry);
    throw error;
  }

  const hasOldBlocks = () => sources.some((source) => source.hasOldBlocks === true);
  history.start(() => hasOldBlocks() || lags().some(({ seconds }) => seconds >= YIELD_AT_LAG_SECONDS));
  const settleMasks = () => {
    if (
      backfill.caughtUp &&
      history.caughtUp &&
      sources.every((source) => source.carries !== 'blocks' || source.caughtUp)
    ) {
      masks.settle();
    }
  };
  // The ledgers that the sources open are the first place to look for blocks that were stored without being verified.
  let isVerifyingStore = false;
  const verifyStore = () => {
    if (!isVerifyingStore && sources.every((source) => source.carries !== 'blocks' || source.caughtUp)) {
      isVerifyingStore = true;
      void verification?.settle();
    }
  };
  const scopes = sources.flatMap((source) => source.scope ?? []);
  const id = hash('sha256', JSON.stringify([hostname(), options.logs, options.blocks, nodes, ...scopes])).slice(0, 16);
  const since = modules.followedSince ?? clock();
  const heartbeat: CheckpointSource = {
    checkpoint() {
      // Log shippers do not report how far they have read.
      const until = earliestRead(sources, clock());
      const beat: Heartbeat | null = until === null ? null : { since, until, at: clock() };
      return beat && [HEARTBEAT_PREFIX + id, JSON.stringify(beat)];
    },
  };
  const marking = { id, clock, write: (mark: CheckpointSource) => pipeline.mark(mark) };
  const marker = new ReadMarker({
    ...marking,
    marks,
    sources,
    readUntil: () => earliestRead(sources, null),
    records: () => pipeline.totals.added + pipeline.queued,
    onLease: () => pipeline.summariseWhenWritten(),
  });
  // The marker ticks more often while there is a backlog, because transactions stay in progress until it notices the end.
  const watchBacklog = async () => {
    while (marker.hasBacklog && !stopping.signal.aborted) {
      marker.tick();
      await sleep(CAUGHT_UP_POLL_MS, stopping.signal);
    }
  };
  void watchBacklog();
  const caughtUp = () =>
    sources.every((source) => source.caughtUp) &&
    !marker.hasBacklog &&
    backfill.caughtUp &&
    history.caughtUp &&
    (verifyStore(), verification?.caughtUp !== false) &&
    pipeline.idle;
  const isRelief = modules.followedSince !== undefined;
  const unread = new UnreadMarker({ ...marking, heartbeats, isRelief, lags, hasOldBlocks });
  const inventories = () => sources.flatMap((source) => source.inventories?.() ?? []);
  const inventory = new InventoryWriter({ ...marking, inventories });
  // Write no heartbeat if the only sources carry spans, because spans alone say nothing about the nodes.
  const observesNodes = () => sources.some((source) => source.carries !== 'spans');
  const steps = [
    round.join('mark', settleMasks, MASK_POLL_MS),
    round.join('mark', verifyStore, MASK_POLL_MS),
    round.join('mark', () => (observesNodes() ? pipeline.mark(heartbeat) : undefined), HEARTBEAT_MS),
    round.join('mark', () => marker.tick(), READ_MARK_MS.every),
    round.join('mark', () => unread.tick(), UNREAD_MARK_MS),
    round.join('mark', () => inventory.tick(), INVENTORY_MS),
  ];
  const untilCaughtUp = async (signal?: AbortSignal) => {
    sources.forEach((source) => source.readAll?.());
    while (!caughtUp()) {
      signal?.throwIfAborted();
      if (sources.every((source) => source.caughtUp)) {
        void pipeline.written();
        void round.request({ maxAgeMs: CAUGHT_UP_POLL_MS });
      }
      await sleep(CAUGHT_UP_POLL_MS);
    }
  };
  const ends = sources.flatMap((source) => source.ended ?? []);
  const ended =
    ends.length > 0 && ends.length === sources.length
      ? Promise.all(ends)
          .then(() => untilCaughtUp(stopping.signal))
          .catch(() => undefined)
      : new Promise<void>(() => undefined);
  let stopped: Promise<void> | undefined;
  const abort = () => pipeline.abort();
  const stop = async (signal: AbortSignal | undefined) => {
    if (signal?.aborted === true) {
      abort();
    }
    signal?.addEventListener('abort', abort, { once: true });
    try {
      steps.forEach((step) => step.cancel());
      settleMasks();
      inventory.stop();
      marker.stop();
      // Stop the sources first, then drain the pipeline.
      stopping.abort();
      await Promise.all([stopSources(), backfill.stop(), history.stop(), verification?.stop()]);
      await pipeline.drain();
    } finally {
      signal?.removeEventListener('abort', abort);
      removeCollectorMetrics(modules.registry);
    }
  };
  return {
    status: () => ({
      files: fileLags(),
      deliver: [byKind.deliver, byKind.profile].flatMap((source) => source?.status() ?? []),
      beats: byKind.beats?.status() ?? null,
      otlp: byKind.otlp?.status() ?? null,
      inventories: inventories(),
      isRead: sources.every((source) => source.caughtUp && source.inventories?.() !== null),
      queued: pipeline.queued,
      ...pipeline.totals,
      deadLetters: deadLetters.count,
      caughtUp: caughtUp(),
    }),
    unmatched,
    ended,
    untilCaughtUp,
    stop: (how) => (stopped ??= stop(how?.signal)),
  };
}
