import { hash } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { backoffDelay } from '#base/backoff.ts';
import { BACKGROUND_CLOCK, sleep } from '#base/clock.ts';
import { orTimeout } from '#base/race.ts';
import { untilTick } from '#base/ticks.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { type ExportFailure, type ExportFigures, NOTHING_SENT } from './exportFigures.ts';
import { type SpanDestination, SpanExportError } from './otlpDestination.ts';
import { PendingTraces } from './pendingTraces.ts';
import { Rejections } from './rejections.ts';
import { sendInParts } from './sendInParts.ts';
import { SentSpans } from './sentSpans.ts';
import { CHECKPOINT_PREFIX, parsePosition, type StoredPosition } from './storedPosition.ts';
import { type NetworkSettings, type TraceSpans, TraceSpanReader } from './traceSpanReader.ts';

export interface TraceExporterOptions extends NetworkSettings {
  /** Identifies the destination. Each destination has its own stored position. */
  readonly url: string;
  /** Whether blocks are collected. They may arrive later than the logs. */
  readonly collectsBlocks: boolean;
}

export interface ExportLog {
  info(message: string): void;
  warn(details: object, message: string): void;
}

interface Modules {
  readonly store: TraceStore;
  readonly destination: SpanDestination;
  readonly log: ExportLog;
  readonly now?: () => number;
}

const POLL_MS = 1000;
/** Interval of retries; doubles up to the maximum. */
const RETRY = { firstMs: 1000, maxMs: 60_000 };
/** Traces per read of the store. */
const READ = 500;
/** Traces per message to the destination, some 1,000 spans. */
const BATCH = 50;
/** If more traces wait, for example because the destination does not respond, no further changes are read. The store keeps them. */
const MAX_PENDING = 20_000;
const CHECKPOINT_MS = 2000;
/** How long `close` waits for a response of the destination. Without one, the spans are sent again after the next start. */
const CLOSE_MS = 2000;

/**
 * Follows the changes of a store and sends each trace once it has settled. The position is kept in the store, so that a restart continues
 * there. The first start for a destination begins with what is collected from then on.
 */
export class TraceExporter {
  readonly figures: ExportFigures = { ...NOTHING_SENT };
  readonly #options: TraceExporterOptions;
  readonly #modules: Modules;
  readonly #now: () => number;
  readonly #checkpoint: string;
  readonly #stop = new AbortController();
  readonly #pending: PendingTraces;
  readonly #sent = new SentSpans();
  readonly #rejections = new Rejections();
  /** Null until the checkpoint was read. */
  #revision: number | null = null;
  #storedAt = 0;
  #storedText = '';
  #ended: Promise<void> = Promise.resolve();

  constructor(options: TraceExporterOptions, modules: Modules) {
    this.#options = options;
    this.#modules = modules;
    this.#now = modules.now ?? Date.now;
    this.#pending = new PendingTraces(options.collectsBlocks);
    this.#checkpoint = checkpointOf(options.url);
  }

  /** Reads or creates the position. Everything that the store summarises afterwards is sent. @throws StoreError */
  async start(): Promise<void> {
    await this.#readPosition();
    this.#ended = this.#run();
  }

  /** Waits briefly for the export request that is in flight, and saves the position. */
  async close(): Promise<void> {
    this.#stop.abort();
    await orTimeout(this.#ended, CLOSE_MS, () => {}, BACKGROUND_CLOCK);
    await this.#storePosition().catch((error: unknown) => {
      this.#modules.log.warn({ err: error }, 'failed to store the position of sent spans; some will be sent again');
    });
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    let failures = 0;
    while (!signal.aborted) {
      let pause: number;
      try {
        pause = (await this.step()) ? 0 : untilTick(POLL_MS);
        failures = 0;
      } catch {
        // The step has already reported the error.
        pause = backoffDelay(++failures, RETRY);
      }
      await sleep(pause, signal);
    }
  }

  /**
   * Reads changes and sends the traces that are due, at most one batch.
   * @returns whether more are due
   * @throws StoreError, SpanExportError
   */
  async step(): Promise<boolean> {
    try {
      const isMore = await this.#sendDue();
      // Clear a destination's failure only if nothing is pending, because a step that sent no request says nothing about its health.
      if (this.figures.failure === 'store' || this.#pending.size === 0) {
        this.#recover();
      }
      return isMore;
    } catch (error) {
      this.#fail(error);
      throw error;
    } finally {
      const now = this.#now();
      this.figures.lagSeconds = (now - (this.#pending.oldestTime() ?? now)) / 1000;
    }
  }

  #fail(error: unknown): void {
    const failure = failureOf(error);
    if (failure !== this.figures.failure) {
      this.#modules.log.warn({ err: error }, 'failed to send spans, retrying');
    }
    this.figures.failure = failure;
    this.figures.failures++;
  }

  #recover(): void {
    if (this.figures.failure !== null) {
      this.#modules.log.info('sending of spans recovered');
    }
    this.figures.failure = null;
  }

  async #sendDue(): Promise<boolean> {
    await this.#readChanges();
    const due = this.#pending.due(this.#now(), BATCH);
    const reader = new TraceSpanReader(this.#modules.store, this.#options);
    const batch: TraceSpans[] = [];
    for (const key of due) {
      const read = await reader.read(key);
      if (read === null) {
        this.#forget(key.traceId);
      } else if (!this.#pending.isReady(read.trace, this.#now())) {
        // The trace is no longer ready, for example because new records have arrived, so it is queued again.
        this.#pending.add(read.trace, key.revision, this.#now());
      } else {
        batch.push({ ...read, spans: this.#sent.unsent(key.traceId, read.spans) });
      }
      await nextTurn();
    }
    await this.#send(batch);
    if (this.#now() - this.#storedAt >= CHECKPOINT_MS) {
      await this.#storePosition();
    }
    return due.length === BATCH;
  }

  async #readChanges(): Promise<void> {
    const { store } = this.#modules;
    if ((await store.revision()) < this.#revision!) {
      // A lower revision means that the store was replaced, so start again from its saved position.
      this.#pending.clear();
      this.#rejections.clear();
      await this.#readPosition();
    }
    // Rejected traces do not count towards the limit, because they are dropped only after other traces were accepted.
    while (this.#pending.size - this.#rejections.suspects < MAX_PENDING) {
      const before = this.#revision!;
      const { revision, traces } = await store.changes(before, { limit: READ });
      for (const summary of traces) {
        this.#pending.add(summary, before, this.#now());
      }
      this.#revision = revision;
      if (traces.length < READ) {
        return;
      }
    }
  }

  /**
   * Rejected traces stay pending, and are sent again later.
   * @throws SpanExportError if the destination fails, or rejects everything
   */
  async #send(batch: readonly TraceSpans[]): Promise<void> {
    for (const { trace } of batch.filter(({ spans }) => spans.length === 0)) {
      this.#forget(trace.traceId);
    }
    let error: SpanExportError | null = null;
    let isAnyAccepted = false;
    for await (const part of sendInParts(this.#modules.destination, batch)) {
      if ('rejected' in part) {
        error ??= part.rejected.error;
        this.#rejections.add(part.rejected);
        this.#pending.postpone(part.rejected.traceId, this.#now() + RETRY.maxMs);
        continue;
      }
      isAnyAccepted = true;
      for (const { trace, spans } of part.accepted) {
        this.#sent.add(trace.traceId, spans);
        this.figures.spans += spans.length;
      }
      for (const traceId of part.completed) {
        this.figures.traces++;
        this.#forget(traceId);
      }
    }
    if (isAnyAccepted) {
      this.#recover();
      this.#giveUpRejected();
    } else if (error !== null && this.#rejections.isDestinationAtFault) {
      throw error;
    }
  }

  #giveUpRejected(): void {
    for (const { traceId, txId, error } of this.#rejections.confirm()) {
      this.figures.rejected++;
      this.#modules.log.warn({ err: error, tx: txId }, 'destination keeps rejecting a transaction, dropping it');
      this.#forget(traceId);
    }
  }

  #forget(traceId: string): void {
    this.#pending.delete(traceId);
    this.#rejections.delete(traceId);
  }

  async #readPosition(): Promise<void> {
    const { store } = this.#modules;
    const positions = await store.checkpoints(CHECKPOINT_PREFIX);
    // Spans that were rejected because of a wrong URL scheme are sent once the scheme is corrected.
    const stored = positions.get(this.#checkpoint) ?? positions.get(checkpointOf(withOtherScheme(this.#options.url)));
    const newest = await store.revision();
    const position = stored === undefined ? null : parsePosition(stored);
    if (stored !== undefined && position === null) {
      this.#modules.log.warn(
        { checkpoint: this.#checkpoint },
        'failed to read the position of sent spans, sending only new spans',
      );
    }
    if (position !== null) {
      // Start from 0 if the store has not reached the saved revision, because that revision must come from another store.
      this.#revision = position.revision > newest ? 0 : position.revision;
      this.#pending.restore(position, this.#now());
      this.#sent.restore(position.sent);
    } else if (this.#revision === null) {
      this.#revision = newest;
      await this.#storePosition();
    } else {
      // Send all traces of a replacement store. The position is not saved yet, because the collector must write first.
      this.#revision = 0;
      this.#storedText = this.#positionText();
    }
  }

  async #storePosition(): Promise<void> {
    this.#storedAt = this.#now();
    const text = this.#positionText();
    if (text !== this.#storedText) {
      await this.#modules.store.append([], new Map([[this.#checkpoint, text]]));
      this.#storedText = text;
    }
  }

  #positionText(): string {
    const position = { ...this.#pending.position(this.#revision!), sent: this.#sent.serialise() };
    return JSON.stringify(position satisfies StoredPosition);
  }
}

const checkpointOf = (url: string): string => CHECKPOINT_PREFIX + hash('sha256', url).slice(0, 16);

const withOtherScheme = (url: string): string =>
  url.replace(/^https?:/, (scheme) => (scheme === 'http:' ? 'https:' : 'http:'));

function failureOf(error: unknown): ExportFailure {
  if (!(error instanceof SpanExportError)) {
    return 'store';
  }
  return error.code === 'failed' ? 'failed' : 'rejected';
}
