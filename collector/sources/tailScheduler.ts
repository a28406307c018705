import { FileStates } from './fileStates.ts';
import type { FollowedStream } from './followedStream.ts';

export interface TailSchedulerOptions {
  /** Maximum number of open files. Above it, the least recently read ones are closed until they change. */
  readonly openFiles: number;
  readonly clock: () => number;
}

/** Maximum number of concurrent reads. */
const CONCURRENT_READS = 16;
/** Maximum duration of a read if other streams are waiting. */
const TURN_MS = 10;
/** Files that changed within this time are checked each time. */
const RECENT_MS = 10_000;
/** Other files are checked in rotation, within this time, and with at least this number per check. */
const ROTATION_MS = 1500;
const MIN_POLLS = 250;
/** Maximum number of files per second that are opened only to check for changes. */
const CLOSER_LOOKS = 40;

/**
 * Schedules reads and checks of the followed streams, so that thousands of idle files cause almost no load. It uses polling, which also
 * works on network file systems without change notifications.
 */
export class TailScheduler {
  readonly #options: TailSchedulerOptions;
  readonly #streams = new Set<FollowedStream>();
  /** Streams that want to read, in order, with and without an open file. */
  readonly #toRead = new Set<FollowedStream>();
  readonly #toOpen = new Set<FollowedStream>();
  readonly #reading = new Map<FollowedStream, Promise<void>>();
  readonly #open = new Set<FollowedStream>();
  /** Open streams without new content, least recently read first. */
  readonly #atRest = new Set<FollowedStream>();
  /** Streams that have not been read to their current end. */
  readonly #behind = new Set<FollowedStream>();
  readonly #states = new FileStates();
  readonly #stop = new AbortController();
  #looking: Promise<void> = Promise.resolve();
  #lookedAt = performance.now();
  #closerLooks = CLOSER_LOOKS;
  #allRead: PromiseWithResolvers<void> | undefined;
  #next = 0;

  constructor(options: TailSchedulerOptions) {
    this.#options = options;
  }

  /** Checks the files for changes, and begins to read those that have changed. Only one call at a time is allowed. */
  look(): Promise<void> {
    return (this.#looking = this.#look());
  }

  /** Resolves when no stream is being read; undefined if none is. */
  untilRead(): Promise<void> | undefined {
    return this.#reading.size === 0 ? undefined : (this.#allRead ??= Promise.withResolvers()).promise;
  }

  /** Schedules a stream for reading, and checks it for changes from then on. */
  wake(stream: FollowedStream): void {
    this.#streams.add(stream);
    this.#behind.add(stream);
    this.#ask(stream);
  }

  wakeAll(): void {
    if (!this.#stop.signal.aborted) {
      for (const stream of this.#streams) {
        this.wake(stream);
      }
    }
  }

  /**
   * Closes and removes a stream.
   * @returns false if it still has unread content
   */
  async release(stream: FollowedStream): Promise<boolean> {
    if (this.#isBusy(stream) || this.#behind.has(stream) || (stream.isOpen && !stream.canClose)) {
      return false;
    }
    this.#streams.delete(stream);
    this.#atRest.delete(stream);
    if (this.#open.delete(stream)) {
      await this.#close(stream);
      this.#begin();
    }
    return true;
  }

  /** Whether all streams have been read to their current end. */
  get isIdle(): boolean {
    return this.#behind.size === 0;
  }

  /** Stops reading, waits for the current lines, and closes the files. */
  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#states.stop();
    await this.#looking;
    await Promise.all(this.#reading.values());
    for (const stream of this.#open) {
      await stream.close();
    }
  }

  #ask(stream: FollowedStream): void {
    this.#atRest.delete(stream);
    if (stream.isOpen) {
      this.#toRead.add(stream);
    } else {
      this.#toOpen.add(stream);
    }
    this.#begin();
  }

  #begin(): void {
    while (!this.#stop.signal.aborted && this.#reading.size < CONCURRENT_READS) {
      const begun = this.#openNext() ?? this.#readNext();
      if (begun === null) {
        break;
      }
    }
    if (this.#reading.size === 0) {
      this.#allRead?.resolve();
      this.#allRead = undefined;
    }
  }

  #openNext(): FollowedStream | null {
    const stream = this.#firstOf(this.#toOpen);
    if (stream === null) {
      return null;
    }
    let surplus: FollowedStream | null = null;
    if (this.#open.size >= Math.max(1, this.#options.openFiles)) {
      surplus = this.#firstOf(this.#atRest);
      if (surplus === null) {
        return null;
      }
      this.#open.delete(surplus);
      this.#atRest.delete(surplus);
    }
    this.#toOpen.delete(stream);
    this.#open.add(stream);
    this.#reading.set(stream, this.#turn(stream, surplus));
    return stream;
  }

  #readNext(): FollowedStream | null {
    const stream = this.#firstOf(this.#toRead);
    if (stream === null) {
      return null;
    }
    this.#toRead.delete(stream);
    this.#reading.set(stream, this.#turn(stream, null));
    return stream;
  }

  /** Skips streams that are currently being read. */
  #firstOf(streams: ReadonlySet<FollowedStream>): FollowedStream | null {
    return streams.values().find((stream) => !this.#reading.has(stream)) ?? null;
  }

  /** @param surplus stream to close before the file is opened */
  async #turn(stream: FollowedStream, surplus: FollowedStream | null): Promise<void> {
    if (surplus !== null) {
      await this.#close(surplus);
    }
    const { signal } = this.#stop;
    const until = performance.now() + TURN_MS;
    const hasMore = await stream.read(
      () => signal.aborted || (this.#toRead.size + this.#toOpen.size > 0 && performance.now() > until),
    );
    this.#reading.delete(stream);
    if (!stream.isOpen) {
      this.#open.delete(stream);
    }
    // Also check `#toOpen`, because the stream may have been scheduled again before its file was open.
    const isWanted = this.#toOpen.delete(stream) || this.#toRead.has(stream);
    if (hasMore || isWanted) {
      this.wake(stream);
    } else {
      if (!stream.hasFailed) {
        this.#behind.delete(stream);
      }
      if (stream.canClose) {
        await this.#rest(stream);
      }
    }
    this.#begin();
  }

  async #rest(stream: FollowedStream): Promise<void> {
    if (this.#open.size <= this.#options.openFiles) {
      this.#atRest.add(stream);
    } else {
      this.#open.delete(stream);
      await this.#close(stream);
    }
  }

  async #close(stream: FollowedStream): Promise<void> {
    // Errors on closing a file that was only read are irrelevant.
    const closed = stream.close().catch(() => undefined);
    this.#reading.set(stream, closed);
    await closed;
    this.#reading.delete(stream);
  }

  // ---- looking for changes

  async #look(): Promise<void> {
    const passedMs = performance.now() - this.#lookedAt;
    this.#lookedAt += passedMs;
    const due = [...this.#dueStreams(passedMs)];
    this.#closerLooks = Math.min(CLOSER_LOOKS, this.#closerLooks + (CLOSER_LOOKS * passedMs) / 1000);
    const at = this.#options.clock();
    const states = await this.#states.of(due.map(({ watched }) => watched));
    if (this.#stop.signal.aborted) {
      return;
    }
    for (const [index, stream] of due.entries()) {
      // The stream may have been released meanwhile.
      if (!this.#streams.has(stream) || this.#isBusy(stream)) {
        continue;
      }
      const seen = stream.judge(states[index]!, at);
      if (seen === 'changed') {
        this.wake(stream);
      } else if (seen === 'due' && this.#closerLooks >= 1) {
        this.#closerLooks--;
        this.#ask(stream);
      }
    }
  }

  /** @param passedMs time since the last check */
  *#dueStreams(passedMs: number): Iterable<FollowedStream> {
    const count = this.#streams.size;
    const looks = Math.min(count, Math.max(MIN_POLLS, Math.ceil((count * passedMs) / ROTATION_MS)));
    const first = this.#next;
    this.#next = count === 0 ? 0 : (first + looks) % count;
    const recent = performance.now() - RECENT_MS;
    let index = -1;
    for (const stream of this.#streams) {
      index++;
      const isInTurn = (index - first + count) % count < looks;
      if ((isInTurn || stream.changedAt > recent) && !this.#isBusy(stream)) {
        yield stream;
      }
    }
  }

  #isBusy(stream: FollowedStream): boolean {
    return this.#reading.has(stream) || this.#toRead.has(stream) || this.#toOpen.has(stream);
  }
}
