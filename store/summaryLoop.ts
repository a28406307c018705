import type { Logger } from 'pino';
import { backoffDelay } from '#base/backoff.ts';
import { sleep, type Timer } from '#base/clock.ts';
import type { Round } from '#base/round.ts';
import { intervalAt, ROUND_MS } from '#base/ticks.ts';
import { FOLLOWED_US, READ_MARK_MS } from '#trace/checkpoints/readMarks.ts';
import { StoreError } from './errors.ts';
import type { RefreshResult, StoreMaintenance } from './traceStore.ts';

// Schedules refresh, the background job that recomputes outdated summaries. The work itself is done by the store's method `refresh`. A pass
// calls that method repeatedly, until the traces that were waiting at its start are done.

type Refreshable = Pick<StoreMaintenance, 'refresh'>;

/** The part of the summary loop that a collector uses. */
export interface Summaries {
  /** Called after new records were stored. */
  wake(): void;
  /** Whether all records that `wake` announced are summarised. */
  readonly idle: boolean;
}

export interface SummaryLoopOptions {
  /** Milliseconds between passes. Set it if other processes write to the store, because they do not call `wake`. */
  readonly pollMs?: number;
  /** Ends the loop once no summary is pending. Use it if another process collects, because that process summarises its own records. */
  readonly once?: boolean;
}

export interface SummaryLoopModules {
  readonly store: Refreshable;
  readonly round: Round;
  readonly logger: Pick<Logger, 'debug' | 'info' | 'warn'>;
  readonly onFailure?: () => void;
}

/** Traces per call of `refresh`. The thread can do other work between two calls. */
const STEP = 500;
/** Quick rounds that nobody has asked for summarise only this often, because each pass summarises unfinished transactions again. */
const UNASKED_MS = 1000;
/** A pass with more traces than this indicates load. Under load, the store postpones traces that are still getting records. */
const LOAD_TRACES = 50;
/** The `quietMs` of a pass that lets the store postpone traces. */
const QUIET_MS = 500;
/** Without records for this long, the load has ended. Shorter gaps are usual on a busy machine, and while an orderer fills a block. */
const LOAD_ENDS_MS = 2500;
/** The pause between the passes of a backlog, which does not wait for the rounds. */
const BACKLOG_PAUSE_MS = 250;
/** The longest pause before a change that the store has announced, in case the clock is set meanwhile. */
const MAX_PAUSE_MS = 60_000;
/** How long the collector's read position can still change summaries after a start or a record. It must be polled for that long. */
const READING_MS = READ_MARK_MS.aftermath + READ_MARK_MS.every + FOLLOWED_US / 1000;
const RETRY = { firstMs: 1000, maxMs: 30_000 };

/**
 * Refreshes as many traces as were waiting when it was called. It therefore ends even if a collector keeps adding records.
 * @returns the last result, with `refreshed` summed over all steps
 */
export async function refreshPass(
  store: Refreshable,
  { signal, ...options }: Parameters<Refreshable['refresh']>[0] & { readonly signal?: AbortSignal } = {},
): Promise<RefreshResult> {
  const step = { limit: 5000, ...options };
  let last = await store.refresh(step);
  let { refreshed } = last;
  const waiting = refreshed + last.remaining;
  while (last.refreshed > 0 && last.remaining > 0 && refreshed < waiting) {
    await sleep(1);
    if (signal?.aborted === true) {
      break;
    }
    last = await store.refresh(step);
    refreshed += last.refreshed;
  }
  return { ...last, refreshed };
}

/** Decides which rounds refresh the summaries: those after new records, after a failure, and when time or the read position changes them. */
export class SummaryLoop implements Summaries {
  readonly #options: SummaryLoopOptions;
  readonly #modules: SummaryLoopModules;
  readonly #stopping = new AbortController();
  readonly #step: Timer;
  #backlogTimer: NodeJS.Timeout | undefined;
  #passing: Promise<void> | undefined;
  #hasRemaining = false;
  #failures = 0;
  #isUnderLoad = false;
  /** Whether records were announced since the last pass began. */
  #isWoken = false;
  /** Whether the last pass may have postponed traces that were still getting records. */
  #hasHeldBack = false;
  /** When `wake` was last called. All times are from `performance.now`. */
  #wokenAt = -Infinity;
  readonly #startedAt = performance.now();
  /** When the next pass is due without new records. */
  #dueAt = 0;
  /** When the last pass began, and the last pass with new records, in milliseconds since 1970. */
  readonly #passedAt = { any: -Infinity, woken: -Infinity };

  constructor(options: SummaryLoopOptions, modules: SummaryLoopModules) {
    this.#options = options;
    this.#modules = modules;
    this.#step = modules.round.join('summarise', (isAsked) => (this.#isDue(isAsked) ? this.#pass() : undefined));
    // The previous process may have left a backlog.
    this.#continueSoon();
  }

  get idle(): boolean {
    return !this.#isWoken && !this.#hasHeldBack && this.#passing === undefined && !this.#hasRemaining;
  }

  wake(): void {
    this.#isWoken = true;
    this.#wokenAt = performance.now();
  }

  /** Does not wait for a running `refresh`, which ends when the store is closed. The remaining traces are summarised at the next start. */
  stop(): void {
    this.#stopping.abort();
    this.#step.cancel();
    clearTimeout(this.#backlogTimer);
  }

  #isDue(isAsked: boolean): boolean {
    if (!this.#isWoken && !this.#hasHeldBack && performance.now() < this.#dueAt) {
      return false;
    }
    // A shared store cannot postpone single traces, and each of its passes refreshes several indices.
    const isSpaced = this.#isUnderLoad && this.#options.pollMs !== undefined;
    if (isAsked && this.#isWoken && !isSpaced) {
      return true;
    }
    const everyMs = isSpaced ? ROUND_MS : UNASKED_MS;
    const last = this.#isWoken ? this.#passedAt.woken : this.#passedAt.any;
    return intervalAt(everyMs, Date.now()) !== intervalAt(everyMs, last);
  }

  #continueSoon(): void {
    if (!this.#stopping.signal.aborted) {
      this.#backlogTimer = setTimeout(() => void this.#pass(), BACKLOG_PAUSE_MS).unref();
    }
  }

  #pass(): Promise<void> {
    clearTimeout(this.#backlogTimer);
    return (this.#passing ??= this.#refresh().finally(() => (this.#passing = undefined)));
  }

  async #refresh(): Promise<void> {
    const began = performance.now();
    // A poll leaves fresh records to the process that wrote them, so that several processes do not summarise the same traces.
    const isPoll = this.#options.pollMs !== undefined && !this.#isWoken && !this.#hasHeldBack;
    this.#passedAt.any = Date.now();
    if (this.#isWoken) {
      this.#passedAt.woken = this.#passedAt.any;
    }
    this.#isWoken = false;
    this.#isUnderLoad &&= began < this.#wokenAt + LOAD_ENDS_MS;
    this.#hasHeldBack = this.#isUnderLoad;
    const how = {
      limit: STEP,
      signal: this.#stopping.signal,
      ...((this.#isUnderLoad || isPoll) && { quietMs: QUIET_MS }),
    };
    try {
      this.#passed(began, await refreshPass(this.#modules.store, how));
    } catch (error) {
      this.#failed(error);
    }
  }

  #passed(began: number, { refreshed, remaining, dueInMs = Infinity }: RefreshResult): void {
    const { pollMs = Infinity, once = false } = this.#options;
    if (this.#failures > 0) {
      this.#modules.logger.info('summary updates recovered');
    }
    this.#failures = 0;
    this.#hasRemaining = remaining > 0;
    // Postponed traces remain only if the store asks for another refresh soon.
    this.#hasHeldBack &&= dueInMs <= LOAD_ENDS_MS;
    this.#isUnderLoad ||= refreshed > LOAD_TRACES;
    const isReading = began < Math.max(this.#startedAt, this.#wokenAt) + READING_MS;
    const pause = isReading || refreshed > 0 ? 0 : dueInMs === Infinity ? dueInMs : Math.min(MAX_PAUSE_MS, dueInMs);
    this.#dueAt = began + Math.min(pause, pollMs);
    if (remaining > 0 || dueInMs === 0) {
      this.#continueSoon();
    } else if (once) {
      this.stop();
    }
  }

  #failed(error: unknown): void {
    if (this.#stopping.signal.aborted) {
      return;
    }
    // A trace that cannot be assembled is not retried, so continue with the other traces at once.
    const isOfOneTrace = error instanceof StoreError && error.code === 'not_assembled';
    // Retries are logged at debug level, because they usually fail for the same reason.
    const level = isOfOneTrace || this.#failures++ === 0 ? 'warn' : 'debug';
    this.#modules.logger[level]({ err: error }, 'failed to update summaries, retrying');
    this.#modules.onFailure?.();
    this.#hasRemaining = isOfOneTrace;
    if (isOfOneTrace) {
      this.#continueSoon();
    } else {
      this.#dueAt = performance.now() + backoffDelay(this.#failures, RETRY);
    }
  }
}
