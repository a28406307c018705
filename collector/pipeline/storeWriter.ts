import type { Logger } from 'pino';
import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';
import { CONTENTS_POINT } from '#trace/contents/contentsRecord.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import { StoreError } from '#store/errors.ts';
import type { Summaries } from '#store/summaryLoop.ts';
import type { AppendResult, TraceStore } from '#store/traceStore.ts';
import { formatMillis } from '#base/duration.ts';
import { CollectorError } from '../errors.ts';
import type { LineKeeper } from '../lines/lineKeeper.ts';
import type { Secrets } from '../lines/secrets.ts';
import type { CollectorMetrics } from '../metrics.ts';
import type { Batch, Batcher } from './batcher.ts';
import type { DeadLetters } from './deadLetters.ts';
import { storeFailure } from './storeFailure.ts';

/** The store functions that the pipeline uses. */
export type RecordStore = Pick<TraceStore, 'append' | 'refresh' | 'checkpoints'> &
  Partial<Pick<TraceStore, 'backlog' | 'contents' | 'network' | 'blockRecords' | 'blockGaps' | 'channels'>>;

export const WRITER_DEFAULTS = {
  /** Delay before the first retry in milliseconds (100). It doubles up to `maxBackoffMs` (10,000). */
  backoffMs: 100,
  maxBackoffMs: 10_000,
  /** Time after which the writer gives up on a failing store, in milliseconds (default: never). */
  giveUpMs: Infinity,
};

export type WriterOptions = Readonly<typeof WRITER_DEFAULTS>;

const RETRYING = 'failed to write batch, retrying';

export interface WriterModules {
  readonly store: RecordStore;
  readonly summaries: Summaries;
  readonly batcher: Batcher;
  readonly deadLetters: DeadLetters;
  readonly lines?: LineKeeper | undefined;
  readonly secrets: Secrets;
  readonly metrics: CollectorMetrics;
  readonly logger: Logger;
  /** Stops immediately. The next run writes the remaining records. */
  readonly signal: AbortSignal;
}

export interface WriterTotals {
  added: number;
  known: number;
}

/**
 * The last step of the pipeline. It appends the batches in order and retries each until it is stored. While the store fails, the queue
 * fills up and the streams pause, so no records are lost. `giveUpMs` limits the retries.
 */
export class StoreWriter {
  readonly totals: WriterTotals = { added: 0, known: 0 };
  readonly #options: WriterOptions;
  readonly #modules: WriterModules;
  #working = false;

  constructor(options: WriterOptions, modules: WriterModules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** Whether all records are written and all summaries are up to date. */
  get idle(): boolean {
    return !this.#working && this.#modules.summaries.idle;
  }

  /** Runs until the batcher is closed and empty. Only rejects with `aborted` or `store_failed`. */
  async run(): Promise<void> {
    const { batcher, signal } = this.#modules;
    for (;;) {
      const batch = await batcher.take();
      if (signal.aborted) {
        throw new CollectorError('aborted', 'the collector was aborted');
      }
      if (batch === null) {
        return;
      }
      this.#working = true;
      await this.#write(batch);
      batcher.stored();
      this.#working = false;
    }
  }

  async #write(batch: Batch): Promise<void> {
    await this.#modules.deadLetters.flush();
    this.#modules.lines?.flush();
    const records = batch.records.map((stored) => this.#modules.secrets.removeFromRecord(stored));
    const result = await this.#append(records, batch.checkpoints);
    this.totals.added += result.added;
    this.totals.known += result.known;
    this.#modules.metrics.records.inc(result.added);
    this.#modules.metrics.known.inc(result.known);
    this.#modules.metrics.batches.inc();
    if (result.added > 0) {
      this.#modules.summaries.wake();
    }
  }

  async #append(records: readonly StoredRecord[], checkpoints: ReadonlyMap<string, string>): Promise<AppendResult> {
    const { store, metrics, logger, signal } = this.#modules;
    const until = performance.now() + this.#options.giveUpMs;
    let told = '';
    for (let attempt = 0; ; attempt++) {
      if (signal.aborted) {
        throw new CollectorError('aborted', 'the collector was aborted before all batches were written');
      }
      const end = metrics.writeSeconds.startTimer();
      try {
        const result = await store.append(records, checkpoints);
        end();
        if (attempt > 0) {
          logger.info({ attempt }, 'store writes recovered');
        }
        return result;
      } catch (error) {
        if (error instanceof StoreError && error.code === 'invalid_record') {
          return this.#appendWithout(records, checkpoints, error);
        }
        if (performance.now() >= until) {
          throw storeFailure(`The store refused all writes for ${formatMillis(this.#options.giveUpMs)}`, error);
        }
        metrics.retries.inc();
        const delay = backoffDelay(attempt, { firstMs: this.#options.backoffMs, maxMs: this.#options.maxBackoffMs });
        const reason = textOfError(error);
        // Warn only once per cause.
        if (reason === told) {
          logger.debug({ attempt, delay }, RETRYING);
        } else {
          logger.warn({ err: error, attempt, delay }, RETRYING);
        }
        told = reason;
        await sleep(Math.min(delay, Math.max(0, until - performance.now())), signal);
      }
    }
  }

  /**
   * Handles a record that can never be stored and must not block the others. The batch is split until the record is alone. The checkpoints
   * are written last, so a crash in between loses no records.
   */
  async #appendWithout(
    records: readonly StoredRecord[],
    checkpoints: ReadonlyMap<string, string>,
    error: StoreError,
  ): Promise<AppendResult> {
    if (records.length === 0) {
      throw error;
    }
    if (records.length === 1) {
      const { id, record } = records[0]!;
      // For contents, leave out the store's message, because it may quote the refused value.
      const hasContents = record.ftl.point === CONTENTS_POINT;
      this.#modules.deadLetters.add({
        origin: { file: record['service.node.name'] ?? '' },
        code: error.code,
        reason: `record ${id}: ${hasContents ? `the store refused the contents of ${record.ftl.tx_id}` : error.message}`,
        line: JSON.stringify(record),
      });
      await this.#modules.deadLetters.flush();
      return this.#append([], checkpoints);
    }
    const middle = records.length >> 1;
    const first = await this.#append(records.slice(0, middle), new Map());
    const second = await this.#append(records.slice(middle), checkpoints);
    return { added: first.added + second.added, known: first.known + second.known };
  }
}
