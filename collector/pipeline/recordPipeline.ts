import type { Timer } from '#base/clock.ts';
import type { Round } from '#base/round.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import type { StoredRecord } from '#trace/record/record.ts';
import type { StreamDecoder, StreamOptions } from '../decoders/decoder.ts';
import type { LineKeeper } from '../lines/lineKeeper.ts';
import { Secrets } from '../lines/secrets.ts';
import { BATCHER_DEFAULTS, Batcher, type BatcherOptions, type CheckpointSource } from './batcher.ts';
import { type DecodedObserver, observed } from './observedDecoder.ts';
import {
  StoreWriter,
  WRITER_DEFAULTS,
  type WriterModules,
  type WriterOptions,
  type WriterTotals,
} from './storeWriter.ts';
import { type IntakeOptions, StreamIntake } from './streamIntake.ts';

export interface PipelineOptions extends BatcherOptions, WriterOptions {}

export const PIPELINE_DEFAULTS: PipelineOptions = { ...BATCHER_DEFAULTS, ...WRITER_DEFAULTS };

/** Shared by all records without a checkpoint, because a batch is also sealed once it has too many distinct sources. */
const NO_CHECKPOINT: CheckpointSource = { checkpoint: () => null };

/** Positions and raw lines without records are saved only this often. If they are lost, the same lines are read again. */
const POSITIONS_MS = 1000;

export interface PipelineModules extends Omit<WriterModules, 'batcher' | 'secrets' | 'signal'> {
  readonly createDecoder: (options: StreamOptions, snapshot?: unknown) => StreamDecoder;
  readonly clock: () => number;
  /** Without rounds, as in an import, only full batches are written before the end. */
  readonly round?: Round | undefined;
}

export interface StreamRequest extends IntakeOptions {
  readonly self?: PartialIdentity;
  /** The decoder's state from the checkpoint. */
  readonly snapshot?: unknown;
  readonly observe?: DecodedObserver;
}

/**
 * The path of a record (see docs/internals/lifecycle-of-a-record.md):
 *
 *   source     splits bytes into lines                     sources/
 *   intake     line → decoder → records with IDs          streamIntake.ts, recordId.ts
 *   batcher    records + checkpoints, bounded queue       batcher.ts
 *   writer     dead letters to disk, then store.append    storeWriter.ts, deadLetters.ts
 *   refresh    the store's summaries                      store/summaryLoop.ts
 *
 * All steps up to the batcher are synchronous, so that a batch always ends between two lines.
 */
export class RecordPipeline {
  /** Add the secrets of a container before its lines. */
  readonly secrets: Secrets;
  readonly #modules: PipelineModules;
  readonly #batcher: Batcher;
  readonly #writer: StoreWriter;
  readonly #abort = new AbortController();
  readonly #running: Promise<void>;
  readonly #steps: readonly Timer[];
  /** Work that waits until the next round has read the followed files. */
  readonly #afterReading: (() => void)[] = [];
  #failure: Error | undefined;

  constructor(options: PipelineOptions, modules: PipelineModules) {
    this.#modules = modules;
    this.#batcher = new Batcher(options);
    this.secrets = modules.lines?.secrets ?? new Secrets();
    this.#writer = new StoreWriter(options, {
      ...modules,
      batcher: this.#batcher,
      secrets: this.secrets,
      signal: this.#abort.signal,
    });
    this.#running = this.#writer.run();
    // `drain` reports the error. Discard the queue now, so that no source keeps waiting for a writer that has stopped.
    this.#running.catch((error: Error) => {
      this.#failure = error;
      this.#batcher.discard();
    });
    this.#steps = modules.round === undefined ? [] : this.#join(modules.round);
  }

  #join(round: Round): Timer[] {
    const write = () => {
      this.lines?.flush();
      return this.#batcher.empty ? undefined : this.#batcher.written();
    };
    const due: (() => void)[] = [];
    return [
      round.join('look', () => void due.push(...this.#afterReading.splice(0))),
      round.join('mark', () => due.splice(0).forEach((work) => work())),
      round.join('write', (isAsked) => (this.#batcher.hasNews ? write() : isAsked ? this.lines?.flush() : undefined)),
      round.join('write', write, POSITIONS_MS),
    ];
  }

  #runAfterReading(work: () => void): void {
    const { round } = this.#modules;
    if (round === undefined) {
      work();
    } else if (this.#afterReading.push(work) === 1) {
      round.begin();
    }
  }

  /** The error that stopped writing, if any. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /** Undefined if raw logs are not kept. */
  get lines(): LineKeeper | undefined {
    return this.#modules.lines;
  }

  get queued(): number {
    return this.#batcher.waiting;
  }

  get totals(): WriterTotals {
    return this.#writer.totals;
  }

  /** Whether all records are stored and summarised. */
  get idle(): boolean {
    return this.#batcher.empty && this.#writer.idle;
  }

  /** Opens a stream of lines. */
  openStream(request: StreamRequest): StreamIntake {
    const { lines } = this;
    const decoder = this.#modules.createDecoder(
      {
        fallbackName: request.name,
        ...(request.self === undefined ? {} : { self: request.self }),
        ...(lines && { openTap: (name, snapshot) => lines.open({ name, kind: 'node' }, snapshot) }),
      },
      request.snapshot,
    );
    const { observe } = request;
    const watched = observe === undefined ? decoder : observed(decoder, observe);
    const afterReading = (work: () => void) => this.#runAfterReading(work);
    return new StreamIntake(request, { ...this.#modules, decoder: watched, batcher: this.#batcher, afterReading });
  }

  /** Adds finished records (from blocks or nodes.yaml), with the checkpoint that covers them. */
  addRecords(records: readonly StoredRecord[], checkpoint?: readonly [key: string, value: string]): void {
    for (const record of records) {
      this.#batcher.add(record);
    }
    this.#batcher.lineDone(checkpoint === undefined ? NO_CHECKPOINT : { checkpoint: () => checkpoint });
  }

  /** Lets an observer add a record to the line that is being decoded, so that the line's checkpoint covers the record. */
  addToLine(record: StoredRecord): void {
    this.#batcher.add(record);
  }

  /** Writes the checkpoint of `source` after all earlier records. */
  mark(source: CheckpointSource): void {
    this.#batcher.mark(source);
  }

  /** Writes the waiting checkpoints without delay, and then updates the summaries. For checkpoints that change summaries. */
  summariseWhenWritten(): void {
    const { summaries, round } = this.#modules;
    const summarise = (): void => {
      summaries.wake();
      round?.begin();
    };
    void this.#batcher.written().then(summarise);
  }

  /** Returns a promise only if the caller must wait for the store. */
  room(): Promise<void> | undefined {
    return this.#batcher.room() ?? this.#modules.deadLetters.room();
  }

  /**
   * Resolves with true when all earlier records and dead letters are stored; false if the pipeline was aborted. For sources that send
   * acknowledgements.
   */
  async written(): Promise<boolean> {
    const stored = await this.#batcher.written();
    await this.#modules.deadLetters.flush();
    return stored;
  }

  /**
   * Writes all remaining records and checkpoints. Stop the sources first. While the store fails, this waits until `abort` is called, and
   * then rejects with `aborted`.
   */
  async drain(): Promise<void> {
    this.#steps.forEach((step) => step.cancel());
    this.#batcher.close();
    await this.#running.finally(() => this.lines?.close());
    await this.#modules.deadLetters.flush();
  }

  /** Stops immediately. Nothing is lost, because lines after the last stored checkpoint are read again. */
  abort(): void {
    this.#steps.forEach((step) => step.cancel());
    this.#abort.abort();
    this.lines?.close();
    this.#batcher.discard();
  }
}
