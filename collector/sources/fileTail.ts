import { resolve } from 'node:path';
import pLimit from 'p-limit';
import type { Logger } from 'pino';
import type { Timer } from '#base/clock.ts';
import type { Round } from '#base/round.ts';
import { workClock } from '#base/workClock.ts';
import type { PartialIdentity } from '#trace/record/identity.ts';
import { CollectorError } from '../errors.ts';
import type { CollectorMetrics, FileLag } from '../metrics.ts';
import type { RecordPipeline } from '../pipeline/recordPipeline.ts';
import type { Source } from '../source.ts';
import { FileLister } from './fileLister.ts';
import { FollowedStream, type FollowedStreamModules } from './followedStream.ts';
import { DeletedStreams } from './deletedStreams.ts';
import { LocalFiles } from './localFiles.ts';
import { openFilesAllowed } from './openFiles.ts';
import { patternMatcher } from './patternMatcher.ts';
import { ReadBuffers } from './readBuffers.ts';
import { READ_SIZES } from './readSizes.ts';
import { RotatedNames } from './rotatedNames.ts';
import { streamPathOf, withoutNumber } from './rotation.ts';
import { streamNames } from './streamNames.ts';
import { TailScheduler } from './tailScheduler.ts';
import { findUnmatched, type UnmatchedPattern } from './unmatched.ts';

/** Files to follow. `self` is the node that writes them, if configured. */
interface FollowRequest {
  /** Paths, folders and globs. */
  readonly patterns: readonly string[];
  readonly self?: PartialIdentity;
}

export interface FileTailOptions {
  readonly follow: readonly FollowRequest[];
  /** Start position of files that exist at the first start. Later files are read from the start. */
  readonly start: 'beginning' | 'end';
  /** Interval between checks of a file in milliseconds. By default, each round checks the files. */
  readonly pollMs?: number | undefined;
  /** Interval between searches for new files in milliseconds (1,000). */
  readonly discoverMs: number;
  /** Maximum line length in bytes (16 MiB). */
  readonly maxLineBytes: number;
  /** Read buffer size in bytes (256 KiB). */
  readonly readBytes: number;
  /** Maximum number of followed logs (20,000). A log and its rotated files count as one. If there are more, the start fails. */
  readonly maxLogs: number;
  /** Maximum number of open files (2,000, or half of the process limit). */
  readonly openFiles?: number;
  /** How long a stream is kept after all its files were deleted, in milliseconds (one hour). */
  readonly goneMs: number;
  /** Excludes files, such as those of the collector itself. */
  readonly ignore: (path: string) => boolean;
}

export const FILE_TAIL_DEFAULTS = {
  start: 'beginning',
  discoverMs: 1000,
  maxLogs: 20_000,
  goneMs: 3_600_000,
  ...READ_SIZES,
} as const;
/** Number of shared read buffers. */
const READ_BUFFERS = 4;
/** Maximum share of the time for finding new files. */
const DISCOVERY_SHARE = 0.02;
/**
 * The cost of a search is the fastest of this many searches, so that one slow search on a busy process does not hide new files for minutes.
 */
const DISCOVERY_SAMPLES = 5;
/** Number of checkpoints to keep for streams with deleted files, in case the files reappear. */
const MAX_DELETED_STREAMS = 1000;
/** Number of files to process before yielding to other tasks. */
const PAUSE_EVERY = 200;
/** How many new files are identified at once. Each is opened for that, and thousands may be found in one search. */
const NOTED_AT_ONCE = 16;
export const TAIL_KEY_PREFIX = 'tail:';

export interface FileTailModules {
  readonly round: Round;
  readonly pipeline: RecordPipeline;
  /** Checkpoints by key, from the store. */
  readonly checkpoints: ReadonlyMap<string, string>;
  readonly metrics: CollectorMetrics;
  readonly logger: Logger;
  readonly clock: () => number;
}

/** Follows files like `tail -F`. This class finds the files; `TailScheduler` schedules the streams that have new content. */
export class FileTail implements Source {
  readonly carries = 'logs';
  readonly #options: FileTailOptions;
  readonly #modules: FollowedStreamModules;
  readonly #scheduler: TailScheduler;
  readonly #streams = new Map<string, FollowedStream>();
  /** Checkpoints of streams that are not followed yet. */
  readonly #checkpoints: Map<string, string>;
  readonly #gone: DeletedStreams;
  /** Keys of the checkpoints to keep, oldest first. */
  readonly #left: string[] = [];
  readonly #listers: readonly FileLister[];
  #listed: readonly (readonly string[])[] = [];
  readonly #stop = new AbortController();
  readonly #round: Round;
  #steps: readonly Timer[] = [];
  #running: Promise<void> = Promise.resolve();
  /** The durations of the last searches for new files, and when the next may begin (`performance.now`). */
  #searchesMs = [0];
  #searchAt = 0;
  #discovered = false;
  #isFull = false;

  constructor(options: FileTailOptions, { checkpoints, round, ...modules }: FileTailModules) {
    this.#round = round;
    this.#options = options;
    this.#checkpoints = new Map(checkpoints);
    this.#gone = new DeletedStreams(options.goneMs);
    const buffers = new ReadBuffers(READ_BUFFERS, options.readBytes);
    this.#modules = {
      ...modules,
      buffers,
      local: new LocalFiles(),
      names: new RotatedNames(),
      matchesPatterns: patternMatcher(options.follow.flatMap(({ patterns }) => patterns)),
      maxLineBytes: options.maxLineBytes,
    };
    const { openFiles = openFilesAllowed() } = options;
    this.#scheduler = new TailScheduler({ openFiles, clock: modules.clock });
    this.#listers = options.follow.map(({ patterns }) => new FileLister(patterns));
  }

  /**
   * Finds the existing files and starts to follow them.
   * @throws CollectorError `too_many_files`
   */
  async start(): Promise<void> {
    await this.#discover();
    const { pollMs, discoverMs } = this.#options;
    this.#steps = [
      this.#round.join('look', () => this.#scheduler.look(), pollMs),
      this.#round.join('look', () => (this.#running = this.#discoverAgain()), discoverMs),
      this.#round.join('read', () => this.#scheduler.untilRead()),
    ];
  }

  /** Whether all streams have been read to their current end. */
  get caughtUp(): boolean {
    return this.#discovered && this.#scheduler.isIdle;
  }

  /** Under load, the streams are rarely all idle, so it is enough that each has reached its end once. */
  get hasBacklog(): boolean {
    return !this.caughtUp && this.readUntil === null;
  }

  /** Reads all streams now. `caughtUp` reflects only the changes that the last check has seen. */
  readAll(): void {
    this.#scheduler.wakeAll();
  }

  get readUntil(): Source['readUntil'] {
    let until = Infinity;
    for (const stream of this.#streams.values()) {
      until = Math.min(until, stream.readUntil ?? -Infinity);
    }
    return this.#streams.size === 0 ? undefined : Number.isFinite(until) ? until : null;
  }

  unmatched(): Promise<UnmatchedPattern[]> {
    return findUnmatched(this.#options.follow.flatMap(({ patterns }) => patterns));
  }

  *lags(): Iterable<FileLag> {
    for (const stream of this.#streams.values()) {
      yield stream.lag();
    }
  }

  /** Stops reading and waits for the current lines. */
  async stop(): Promise<void> {
    this.#stop.abort();
    this.#steps.forEach((step) => step.cancel());
    await this.#running;
    await this.#scheduler.stop();
  }

  async #discoverAgain(): Promise<void> {
    if (performance.now() < this.#searchAt) {
      return;
    }
    const began = workClock();
    await this.#discover();
    this.#searchesMs = [...this.#searchesMs, workClock() - began].slice(-DISCOVERY_SAMPLES);
    this.#searchAt = performance.now() + Math.min(...this.#searchesMs) / DISCOVERY_SHARE;
  }

  async #list(): Promise<(readonly string[])[]> {
    const listed: (readonly string[])[] = [];
    for (const [index, lister] of this.#listers.entries()) {
      try {
        listed.push(await lister.list());
      } catch (error) {
        this.#modules.metrics.sourceErrors.inc();
        this.#modules.logger.warn({ err: error }, 'failed to list log files, retrying');
        listed.push(this.#listed[index] ?? []);
      }
    }
    return listed;
  }

  async #discover(): Promise<void> {
    const listed = await this.#list();
    const isNew = listed.some((files, index) => files !== this.#listed[index]);
    this.#listed = listed;
    if (isNew) {
      await this.#follow(listed);
    }
    await this.#release();
    this.#discovered = true;
  }

  async #follow(listed: readonly (readonly string[])[]): Promise<void> {
    const found = listed.map((files, index) => ({
      self: this.#options.follow[index]!.self,
      files: files.map((file) => resolve(file)).filter((file) => !this.#options.ignore(file)),
    }));
    const present = new Set(found.flatMap(({ files }) => files.map(streamPathOf)));
    const paths = new Set([...this.#streams.keys(), ...present]);
    if (paths.size > this.#options.maxLogs && !this.#discovered) {
      throw tooMany(paths.size, this.#options.maxLogs);
    }
    this.#warnOfNumbered(paths);
    // Followed streams keep their names.
    const hasNewStreams = paths.size > this.#streams.size;
    const names = hasNewStreams ? streamNames(paths) : new Map<string, string>();
    // A stream starts reading after all its files are known, because the rotated ones must be read first.
    const changed = new Set<FollowedStream>();
    let looked = 0;
    for (const { self, files } of found) {
      for (const file of files) {
        const stream = this.#streamOf(file, self, names);
        if (stream?.want(file) === true) {
          changed.add(stream);
        }
        if (++looked % PAUSE_EVERY === 0) {
          await new Promise(setImmediate);
        }
      }
    }
    await pLimit(NOTED_AT_ONCE).map(changed, (stream) => stream.noteFile());
    if (hasNewStreams) {
      await this.#addLateRotations(listed, changed);
    }
    if (!this.#stop.signal.aborted) {
      for (const stream of changed) {
        this.#scheduler.wake(stream);
      }
    }
    this.#gone.see(this.#streams.keys(), present, performance.now());
  }

  /** Searches again, because a log that was first rotated between the search and `noteFile` would otherwise begin with its second file. */
  async #addLateRotations(listed: readonly (readonly string[])[], changed: Set<FollowedStream>): Promise<void> {
    const now = await this.#list();
    for (const file of now.filter((files, index) => files !== listed[index]).flat()) {
      const stream = this.#streams.get(streamPathOf(file));
      if (!this.#options.ignore(file) && stream?.want(file) === true) {
        changed.add(stream);
      }
    }
  }

  /**
   * Warns of `peer.1.log` beside `peer.log`. Unlike an import, a collector cannot join them into one stream: if both are logs of nodes, it
   * would miss the lines that are appended to the second.
   */
  #warnOfNumbered(paths: ReadonlySet<string>): void {
    for (const path of paths) {
      const beside = withoutNumber(path);
      if (beside !== path && paths.has(beside) && !this.#streams.has(path)) {
        this.#modules.logger.warn(
          { path, beside },
          "following file as the log of another node. If it is a rotated file, remove logrotate's `extension`, or add `dateext`",
        );
        return;
      }
    }
  }

  async #release(): Promise<void> {
    for (const path of this.#gone.due(performance.now())) {
      const stream = this.#streams.get(path);
      if (stream !== undefined && !(await this.#scheduler.release(stream))) {
        continue;
      }
      this.#gone.forget(path);
      this.#streams.delete(path);
      this.#isFull = false;
      if (stream?.checkpoint !== undefined) {
        this.#keepCheckpoint(TAIL_KEY_PREFIX + path, stream.checkpoint);
      }
      this.#modules.logger.info({ path }, 'stopped following deleted file');
    }
  }

  #keepCheckpoint(key: string, checkpoint: string): void {
    this.#checkpoints.set(key, checkpoint);
    this.#left.push(key);
    if (this.#left.length > MAX_DELETED_STREAMS) {
      this.#checkpoints.delete(this.#left.shift()!);
    }
  }

  #streamOf(
    file: string,
    self: PartialIdentity | undefined,
    names: ReadonlyMap<string, string>,
  ): FollowedStream | undefined {
    const path = streamPathOf(file);
    const known = this.#streams.get(path);
    if (known !== undefined) {
      return known;
    }
    if (this.#streams.size >= this.#options.maxLogs) {
      this.#refuse(file);
      return undefined;
    }
    const stream = this.#open(path, names.get(path)!, self);
    this.#streams.set(path, stream);
    return stream;
  }

  #open(path: string, name: string, self: PartialIdentity | undefined): FollowedStream {
    const key = TAIL_KEY_PREFIX + path;
    const checkpoint = this.#checkpoints.get(key);
    this.#checkpoints.delete(key);
    this.#modules.logger.info({ path, resumed: checkpoint !== undefined }, 'following file');
    const start = this.#discovered ? 'beginning' : this.#options.start;
    return new FollowedStream({ path, key, name, self, start }, this.#modules, checkpoint);
  }

  /** Refuses a file above the limit. After the start, this does not stop the collector. */
  #refuse(file: string): void {
    if (this.#isFull) {
      return;
    }
    this.#isFull = true;
    this.#modules.metrics.sourceErrors.inc();
    this.#modules.logger.error({ path: file, limit: this.#options.maxLogs }, 'too many log files, ignoring new ones');
  }
}

function tooMany(found: number, most: number): CollectorError {
  return new CollectorError(
    'too_many_files',
    `${found} logs match, but a collector can follow at most ${most}. Use narrower patterns, and read old logs with \`ftl import\`.`,
  );
}
