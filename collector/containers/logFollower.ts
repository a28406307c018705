import { sleep } from '#base/clock.ts';
import { english } from '#trace/texts/render.ts';
import type { Text } from '#trace/texts/text.ts';
import { type ContainerContext, retryDelay } from './containerContext.ts';
import { Failure } from './failure.ts';
import { advance, linesAfter, type LogPosition, reachesBack } from './logPosition.ts';
import type { Container, LogLine, Run } from './platform.ts';
import { TEXTS } from './texts.ts';

/** Receives each line of a container once. The follower's position already covers the line. */
export interface LogSink {
  line(line: LogLine): void;
  endChunk(): void;
  /** The process has ended. */
  flush(): void;
}

/** How long to wait for the first line, in units of `pollMs`. The platform may have to search a long log first. */
const FIRST_LINE_POLLS = 20;
/** After this many failures in a row, a log no longer holds back the diagnosis of the other nodes. */
const MAX_FAILURES = 6;
/** Retries for the log of a crashed run are limited, because that log may be gone for good. */
const PREVIOUS_RETRIES = 2;
/** Kubernetes truncates the start and exit times of runs to seconds, so comparisons allow for this error. */
const RUN_TIME_PRECISION_MS = 1000;
/** If a log's first line is more than this much later than the start of its process, earlier lines have been lost. */
const FIRST_LINE_MS = 10_000;

const hasExitedBefore = (run: Run | null, { time }: LogLine): boolean =>
  (run?.exit?.at ?? Infinity) + RUN_TIME_PRECISION_MS <= Date.parse(time);

/** Follows the log of one container through restarts and lost connections. */
export class LogFollower {
  position: LogPosition | null;
  /** The latest gap. */
  gap: Text | undefined;
  readonly failure: Failure;
  readonly #context: ContainerContext;
  #container: Container;
  #changed = new AbortController();
  #request = new AbortController();
  #isRemoved = false;
  #isAway = false;
  #blindSince: number | null = null;
  /** The number of restarts of the last run whose log was read after its exit. */
  #drainedRun: number | undefined;
  #isAtEnd = false;
  #hasCaughtUp = false;
  #readUntil: number | null = null;
  #requestedAt = 0;
  #silence: NodeJS.Timeout | undefined;
  #previousFailures = 0;

  constructor(container: Container, position: LogPosition | null, context: ContainerContext) {
    this.#container = container;
    this.position = position;
    this.#context = context;
    this.failure = new Failure(context);
  }

  /** A busy log is never silent, so it also counts as caught up once the lines from before the request have been read. */
  get caughtUp(): boolean {
    return this.#isAtEnd || this.failure.count > this.#previousFailures || (this.#readUntil ?? 0) >= this.#requestedAt;
  }

  get hasCaughtUp(): boolean {
    return (this.#hasCaughtUp ||= this.caughtUp);
  }

  /** The time since which the platform has not delivered the log. It stays set until FTL has read the missed lines. */
  get blindSince(): number | null {
    const hasRecovered = !this.#isAway && this.failure.count === 0 && this.caughtUp;
    return hasRecovered ? null : this.#blindSince;
  }

  /** See `Source.readUntil`. */
  get readUntil(): number | null | undefined {
    if (this.blindSince !== null || (this.position === null && this.failure.count > 0)) {
      return undefined;
    }
    return this.#isAtEnd ? this.#context.clock() - this.#context.options.pollMs : this.#readUntil;
  }

  /** @param wasBlind whether the platform was unreachable, which may have cut the log short */
  update(container: Container, wasBlind: boolean): void {
    const [before, now] = [this.#container.run, container.run];
    this.#container = container;
    if (wasBlind || before?.startedAt !== now?.startedAt || before?.exit?.at !== now?.exit?.at) {
      this.#changed.abort();
    }
  }

  /** @param awaySince see `Machine.awaySince` */
  noteMachine(awaySince: number | null): void {
    if (this.#isAway && awaySince === null) {
      // The open request may be dead, so start a new request to learn when the log has been read to its end.
      this.#leaveEnd();
      this.failure.clear();
      this.#requestedAt = this.#context.clock();
      this.#changed.abort();
      this.#request.abort();
    }
    this.#blindSince = this.blindSince ?? awaySince;
    this.#isAway = awaySince !== null;
  }

  /** The open request is read to its end, because it has the last lines. */
  remove(): void {
    this.#isRemoved = true;
    this.#changed.abort();
  }

  /** Runs until the container is removed. Never rejects. */
  async run(sink: LogSink, signal: AbortSignal): Promise<void> {
    for (let retry = 0; !this.#isRemoved; retry++) {
      this.#changed = new AbortController();
      const changed = this.#changed.signal;
      this.#request = new AbortController();
      const [{ run, restarts }, before] = [this.#container, this.position];
      try {
        if (run !== null) {
          await this.#read(sink, AbortSignal.any([signal, this.#request.signal]));
          this.#request.signal.throwIfAborted();
        }
        if (run?.exit) {
          this.#drainedRun = restarts;
        }
        // A log may end while the container is still listed as running. Without new lines, it counts as read up to the time of the request.
        if (this.position === before) {
          this.#readUntil = this.#requestedAt;
        }
        this.failure.clear();
      } catch (error) {
        if (!signal.aborted && !changed.aborted) {
          this.#noteFailure(error);
        }
      }
      this.#leaveEnd();
      retry = this.position === before ? retry : 0;
      if (run?.exit !== null && this.failure.count === 0 && !changed.aborted) {
        sink.flush();
        this.#isAtEnd = true;
        await new Promise((resolve) => {
          changed.addEventListener('abort', resolve);
        });
      } else {
        await sleep(retryDelay(retry, this.#context.options), changed);
      }
    }
  }

  async #read(sink: LogSink, signal: AbortSignal): Promise<void> {
    const { platform, options, clock } = this.#context;
    this.#leaveEnd();
    this.#requestedAt = clock();
    this.#awaitSilence(FIRST_LINE_POLLS * options.pollMs);
    let isNew: ((line: LogLine) => boolean) | undefined;
    for await (const lines of platform.logs(this.#container, { since: this.position?.time ?? null, signal })) {
      this.#leaveEnd();
      if (lines[0] !== undefined) {
        if (isNew === undefined && !reachesBack(lines[0], this.position)) {
          await this.#bridge(lines[0], sink, signal);
        }
        isNew ??= linesAfter(this.position);
        this.failure.clear();
        await this.#take(lines.filter(isNew), sink, signal);
      }
      this.#awaitSilence(options.pollMs);
    }
  }

  /** Looks for the lines before `first` in the previous run, which the watch may not have reported yet. */
  async #bridge(first: LogLine, sink: LogSink, signal: AbortSignal): Promise<void> {
    const { platform } = this.#context;
    const from = this.position;
    let oldest: LogLine | undefined;
    if (platform.hasLogPerRun && (from !== null || this.#container.previousRun !== null)) {
      const isNew = linesAfter(from);
      try {
        for await (const lines of platform.logs(this.#container, {
          since: from?.time ?? null,
          previous: true,
          signal,
        })) {
          if (oldest === undefined && lines[0] !== undefined) {
            [oldest] = lines;
            this.#checkGap(lines[0]);
          }
          await this.#take(lines.filter(isNew), sink, signal);
        }
      } catch (error) {
        if (signal.aborted || this.#previousFailures++ < PREVIOUS_RETRIES) {
          throw error;
        }
        oldest = undefined;
      }
      this.#previousFailures = 0;
    }
    if (oldest === undefined) {
      this.#checkGap(first);
    }
  }

  #checkGap(first: LogLine): void {
    const { position } = this;
    if (position === null || position.count === 0 || reachesBack(first, position)) {
      return;
    }
    const { name, restarts, run } = this.#container;
    const isOfRestart = this.#beginsRun(first, position);
    // There is no gap if the preceding run was read to its end. `restarts` may lag, because the watch reports a new run late.
    if (isOfRestart && this.#drainedRun === restarts - Number(!hasExitedBefore(run, first))) {
      return;
    }
    this.gap = TEXTS[isOfRestart ? 'restartGap' : 'gap']({
      container: name,
      from: { time: position.time },
      to: { time: first.time },
    });
    this.#context.metrics.missedFiles.inc();
    this.#context.deadLetters.add({ origin: { file: name }, code: 'log_gap', reason: english(this.gap), line: '' });
  }

  /** Whether a log begins with this line because it belongs to a later process, and not because it was rotated. */
  #beginsRun(first: LogLine, position: LogPosition): boolean {
    const { run, previousRun, restarts } = this.#container;
    const isItsStart = (one: Run | null) =>
      one !== null &&
      one.startedAt + RUN_TIME_PRECISION_MS > Date.parse(position.time) &&
      Date.parse(first.time) - one.startedAt < FIRST_LINE_MS;
    return (
      this.#context.platform.hasLogPerRun &&
      (hasExitedBefore(run, first) || (restarts > 0 && [previousRun, run].some(isItsStart)))
    );
  }

  async #take(lines: readonly LogLine[], sink: LogSink, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    for (const line of lines) {
      this.position = advance(this.position, line);
      sink.line(line);
    }
    sink.endChunk();
    const at = Date.parse(this.position?.time ?? '');
    if (at > (this.#readUntil ?? 0)) {
      this.#readUntil = Math.min(at, this.#context.clock());
    }
    await this.#context.pipeline.room();
  }

  /** Treats a pause as the end of the log, because no platform marks the end of the existing lines. */
  #awaitSilence(ms: number): void {
    const confirm = () => {
      this.#isAtEnd ||= this.#silence === timer;
    };
    // Confirm the silence only after pending I/O, because after a long computation timers run before the sockets are read.
    const timer = setTimeout(() => setImmediate(confirm), ms).unref();
    this.#silence = timer;
  }

  #noteFailure(error: unknown): void {
    this.#blindSince = this.blindSince;
    this.failure.note(error);
    if (this.position !== null && this.failure.count > MAX_FAILURES) {
      this.#blindSince ??= this.#context.clock();
    }
  }

  /** Marks the log as no longer read to its end. First saves `blindSince` and `readUntil`, which depend on that state. */
  #leaveEnd(): void {
    this.#blindSince = this.blindSince;
    this.#readUntil = this.readUntil ?? this.#readUntil;
    this.#isAtEnd = false;
    clearTimeout(this.#silence);
    this.#silence = undefined;
  }
}
