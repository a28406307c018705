import type { PartialIdentity } from '#trace/record/identity.ts';
import type { FileLag } from '../metrics.ts';
import type { RecordPipeline } from '../pipeline/recordPipeline.ts';
import type { StreamIntake } from '../pipeline/streamIntake.ts';
import { type FoundFile, markOf, readFileInfo } from './fileIdentity.ts';
import { stateOf } from './fileState.ts';
import { readErrorReason } from './findFiles.ts';
import { recogniseFile, notFollowedReason } from './recogniseFile.ts';
import { parseTailCheckpoint, type TailCheckpoint } from './tailCheckpoint.ts';
import { TailStream, type TailStreamModules } from './tailStream.ts';

export interface FollowedStreamOptions {
  readonly path: string;
  /** Key of the checkpoint. */
  readonly key: string;
  /** Name of the stream if its checkpoint has none. */
  readonly name: string;
  readonly self: PartialIdentity | undefined;
  readonly start: 'beginning' | 'end';
}

export interface FollowedStreamModules extends TailStreamModules {
  readonly maxLineBytes: number;
  readonly pipeline: RecordPipeline;
  readonly matchesPatterns: (path: string) => boolean;
}

/**
 * If changes can only be detected by opening the file, it is checked after this share of its idle time, and at most after the maximum
 * pause.
 */
const PATIENCE = 0.1;
const MAX_PAUSE_MS = 5 * 60_000;

interface OpenStream {
  readonly tail: TailStream;
  readonly intake: StreamIntake;
  /** The checkpoint at the time of opening. */
  readonly from: string | undefined;
}

/**
 * A followed stream. Its file may be closed while idle; then only the checkpoint is kept in memory, and the stream resumes from it like
 * after a restart. This makes it possible to follow thousands of files.
 */
export class FollowedStream {
  readonly path: string;
  readonly #options: FollowedStreamOptions;
  readonly #modules: FollowedStreamModules;
  /** The paths at which searches have found rotated files. */
  readonly #members = new Set<string>();
  #follow = false;
  #open: OpenStream | null = null;
  #checkpoint: string | undefined;
  #found: FoundFile | null = null;
  #closedAt: 'path' | 'elsewhere' | null = null;
  /** The watched files (see `stateOf`) and their state before the last read. */
  #watched: string;
  #state = '';
  /** The state in which `judge` saw a change. It saves the next read a look of its own. */
  #changedState: string | null = null;
  /** Whether the watched files show all possible changes. */
  #isWatched = false;
  #failed = false;
  #isKnown: boolean;
  #readUntil: number | null = null;
  /** Times (`performance.now`) of the last detected change, the last read, and the next check. */
  #changedAt = -Infinity;
  #movedAt = performance.now();
  #dueAt = 0;

  /** @param checkpoint from an earlier run */
  constructor(options: FollowedStreamOptions, modules: FollowedStreamModules, checkpoint: string | undefined) {
    this.path = options.path;
    this.#options = options;
    this.#modules = modules;
    this.#checkpoint = checkpoint;
    this.#isKnown = checkpoint !== undefined;
    this.#watched = options.path;
  }

  /**
   * Adds a file to the stream.
   * @returns whether it is new
   */
  want(file: string): boolean {
    if (file === this.path) {
      if (this.#follow) {
        return false;
      }
      this.#follow = true;
      if (this.#open !== null) {
        this.#open.tail.follow = true;
      }
      return true;
    }
    if (this.#members.has(file)) {
      return false;
    }
    this.#members.add(file);
    return true;
  }

  /** Records the identity of a new stream's file, which may wait long for its first read. Errors are reported then. */
  async noteFile(): Promise<void> {
    if (this.#open === null && this.#checkpoint === undefined) {
      this.#found ??= await readFileInfo(this.path).then(
        (file) => file && { ...markOf(file), mtimeNs: file.mtimeNs },
        () => null,
      );
    }
  }

  get isOpen(): boolean {
    return this.#open !== null;
  }

  get canClose(): boolean {
    return this.#open?.tail.canClose === true;
  }

  get hasFailed(): boolean {
    return this.#failed;
  }

  /** Time of the last detected change (`performance.now`). */
  get changedAt(): number {
    return this.#changedAt;
  }

  /** Time up to which the stream has been read, in milliseconds; null before the first read. */
  get readUntil(): number | null {
    return this.#readUntil;
  }

  lag(): FileLag {
    return this.#open?.tail.lag() ?? { file: this.path, bytes: 0, seconds: 0 };
  }

  /** The files to pass to `stateOf`. */
  get watched(): string {
    return this.#watched;
  }

  /**
   * Detects changes from the state of the watched files; `due` if the files must be opened to detect them.
   * @param state state of the watched files
   * @param at time before the state was read
   */
  judge(state: string, at: number): 'changed' | 'due' | 'unchanged' {
    if (state !== this.#state) {
      this.#changedAt = performance.now();
      this.#changedState = state;
      return 'changed';
    }
    if (!this.#failed) {
      this.#readUntil = at;
    }
    return !this.#isWatched && performance.now() >= this.#dueAt ? 'due' : 'unchanged';
  }

  /**
   * Reads to the end, or until `isTurnOver`.
   * @returns whether there may be more to read
   */
  async read(isTurnOver: () => boolean): Promise<boolean> {
    // Get the state before reading, so that later changes are detected.
    const state = this.#changedState ?? (await stateOf(this.#watched));
    this.#changedState = null;
    let moved = false;
    try {
      const { tail, intake } = (this.#open ??= this.#openStream());
      for (;;) {
        const at = this.#modules.clock();
        const result = await tail.step();
        moved ||= result !== 'idle';
        if (result !== 'moved') {
          this.#readUntil = at;
          break;
        }
        if (isTurnOver()) {
          return true;
        }
      }
      this.#failed = false;
      if (tail.hasBegun) {
        intake.releaseLater();
      }
      await this.#recognise(tail, intake);
      this.#watched = tail.watched.join('\0');
      this.#isWatched = tail.isWatched;
    } catch (error) {
      const { metrics, logger } = this.#modules;
      metrics.sourceErrors.inc();
      if (!this.#failed) {
        logger.warn({ err: error, path: this.path, reason: readErrorReason(error) }, 'failed to read file, retrying');
      }
      this.#failed = true;
      this.#isWatched = false;
    } finally {
      const now = performance.now();
      if (moved) {
        this.#movedAt = now;
      }
      this.#dueAt = now + Math.min(MAX_PAUSE_MS, PATIENCE * (now - this.#movedAt));
      this.#state = state;
    }
    return false;
  }

  /** The checkpoint of a closed stream; undefined if it was never read. */
  get checkpoint(): string | undefined {
    return this.#checkpoint;
  }

  /** Closes the file and keeps only the checkpoint. */
  async close(): Promise<void> {
    const open = this.#open;
    if (open === null) {
      return;
    }
    if (open.tail.hasBegun && open.intake.releaseAll()) {
      open.intake.moved();
    }
    this.#checkpoint = open.tail.hasBegun ? open.intake.checkpoint()?.[1] : open.from;
    this.#closedAt = open.tail.isAtPath ? 'path' : 'elsewhere';
    this.#open = null;
    await open.tail.close();
  }

  #openStream(): OpenStream {
    const { path, key, name: freeName, self, start } = this.#options;
    const { pipeline, logger, maxLineBytes } = this.#modules;
    const text = this.#checkpoint;
    const checkpoint: TailCheckpoint | null = text === undefined ? null : parseTailCheckpoint(text);
    if (text !== undefined && checkpoint === null) {
      logger.warn({ path }, 'invalid checkpoint, reading the file again');
    }
    const name = checkpoint?.name ?? freeName;
    const tail = new TailStream(
      {
        path,
        name,
        maxLineBytes,
        start: text === undefined ? start : 'beginning',
        checkpoint,
        found: this.#found,
        closedAt: this.#closedAt,
        follow: this.#follow,
        requested: {
          exist: () => this.#members.size > 0,
          // A rotation since the last search has given the oldest file a name that is not among the members.
          include: (file) => this.#members.has(file) || this.#modules.matchesPatterns(file),
        },
      },
      this.#modules,
    );
    const intake = pipeline.openStream({
      key,
      name,
      ...(self === undefined ? {} : { self }),
      ...(checkpoint === null ? {} : { snapshot: checkpoint.decoder }),
      file: () => tail.file,
      position: () => tail.position(),
      lineNumber: () => tail.lines,
    });
    tail.connect(intake);
    this.#checkpoint = undefined;
    return { tail, intake, from: text };
  }

  /** Warns once if a new file has been read without a result and is not a log. */
  async #recognise(tail: TailStream, intake: StreamIntake): Promise<void> {
    if (this.#isKnown || tail.lines === 0) {
      return;
    }
    this.#isKnown = true;
    const reason = intake.hasRecords ? null : notFollowedReason(await recogniseFile(tail.file), 'log');
    if (reason !== null) {
      tail.complain(reason);
    }
  }
}
