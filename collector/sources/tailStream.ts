import type { FileHandle } from 'node:fs/promises';
import type { Logger } from 'pino';
import { textOfError } from '#base/errorText.ts';
import { codeOf } from '../errors.ts';
import type { CollectorMetrics, FileLag } from '../metrics.ts';
import type { StreamIntake } from '../pipeline/streamIntake.ts';
import type { UnpackingReader } from './contentReader.ts';
import { FileChooser, type StartPosition } from './fileChooser.ts';
import { type FileInfo, isHole, readFileInfo, markOf, readHead, sameInode, statOf } from './fileIdentity.ts';
import type { LocalFiles } from './localFiles.ts';
import type { ReadBuffers } from './readBuffers.ts';
import { ReadHistory, type RequestedFiles } from './readHistory.ts';
import { findMarked } from './rotatedFiles.ts';
import type { RotatedNames } from './rotatedNames.ts';
import type { TailCheckpoint } from './tailCheckpoint.ts';
import { checkHead, closeSegment, openSegment, type Segment } from './tailSegment.ts';
import { TextSplitter } from './textSplitter.ts';

export interface TailStreamOptions extends StartPosition {
  readonly path: string;
  readonly name: string;
  readonly maxLineBytes: number;
  /** Whether the file at `path` itself is wanted, or only rotated files beside it. */
  readonly follow: boolean;
  readonly requested: RequestedFiles;
}

export interface TailStreamModules {
  readonly names: RotatedNames;
  readonly buffers: ReadBuffers;
  readonly local: LocalFiles;
  readonly metrics: CollectorMetrics;
  readonly logger: Logger;
  readonly clock: () => number;
}

/** `complete`: the stream has now been read up to where it ended when the step began. `idle`: the same, but without new content. */
export type StepResult = 'moved' | 'complete' | 'idle';
/** `end`: the file has no further bytes, and may have been rotated. */
type ReadResult = StepResult | 'end';

/**
 * Follows a stream: the file at `path` while it grows or is renamed, truncated or replaced, and the rotated files since the last run.
 * `step` must not be called concurrently.
 */
export class TailStream {
  readonly path: string;
  /** Whether the file at `path` itself is wanted, or only rotated files beside it. */
  follow: boolean;
  readonly #options: TailStreamOptions;
  readonly #modules: TailStreamModules;
  readonly #history: ReadHistory;
  #intake!: StreamIntake;
  #chooser!: FileChooser;
  #splitter!: TextSplitter;
  #segment: Segment | null = null;
  #started = false;
  #behindSince = 0;
  #size = 0;
  #measuredAt = 0;

  constructor(options: TailStreamOptions, modules: TailStreamModules) {
    this.path = options.path;
    this.follow = options.follow;
    this.#options = options;
    this.#modules = modules;
    this.#history = new ReadHistory(options, modules.names);
  }

  /** Sets the destination of the lines. Must be called once before the first step. */
  connect(intake: StreamIntake): void {
    this.#intake = intake;
    this.#chooser = new FileChooser(this, this.#options, { ...this.#modules, history: this.#history, intake });
    const lines = this.#options.checkpoint?.lines ?? 0;
    this.#splitter = new TextSplitter(this.#options.maxLineBytes, intake, { offset: 0, lines });
  }

  /** The current file, for dead letters. */
  get file(): string {
    return this.#segment?.path ?? this.path;
  }

  /** Reports once that the file is not a log. */
  complain(reason: string): void {
    this.#modules.logger.warn({ path: this.file, reason }, 'skipped file, not a log');
    this.#intake.rejectFile('no_log', reason);
  }

  get lines(): number {
    return this.#splitter.lines;
  }

  /** Returns the stream's part of its checkpoint. */
  position(): Omit<TailCheckpoint, 'decoder'> {
    const segment = this.#segment;
    return {
      v: 1,
      name: this.#options.name,
      file:
        segment === null
          ? null
          : { mark: markOf(segment), mtime: String(segment.mtimeNs), offset: this.#splitter.offset },
      lines: this.#splitter.lines,
      ...this.#history.position(),
    };
  }

  lag(): FileLag {
    const bytes = this.#segment?.handle == null ? 0 : Math.max(0, this.#size - this.#splitter.offset);
    const seconds = this.#behindSince === 0 ? 0 : (this.#modules.clock() - this.#behindSince) / 1000;
    return { file: this.path, bytes, seconds };
  }

  /** The files whose inode, size and time show whether there is new content. */
  get watched(): readonly string[] {
    const segment = this.#segment;
    if (segment === null) {
      return [this.path];
    }
    if (segment.packed !== null) {
      return [this.path, segment.path];
    }
    return segment.movedTo === null ? [this.path] : [this.path, segment.movedTo];
  }

  /** Whether the current file is the one at the stream's path. */
  get isAtPath(): boolean {
    return this.#segment?.handle != null && this.#segment.live && this.#segment.movedTo === null;
  }

  /** Whether the watched files show all possible changes. */
  get isWatched(): boolean {
    return this.isAtPath || (this.#segment?.handle != null && this.#segment.movedTo !== null && !this.#segment.isLost);
  }

  /** Whether the start position is known. Before that, `position` is not valid. */
  get hasBegun(): boolean {
    return this.#started;
  }

  /** Whether the file can be closed and resumed efficiently. A compressed file would have to be decompressed again. */
  get canClose(): boolean {
    return this.#segment?.packed == null;
  }

  /** Reads the next chunk. */
  async step(): Promise<StepResult> {
    if (!this.#started) {
      if (!(await this.#chooser.begin())) {
        return 'idle';
      }
      this.#started = true;
    }
    const segment = this.#segment;
    if (segment === null) {
      return (await this.#chooser.openNext()) ? 'moved' : 'idle';
    }
    const read = await this.#read(segment);
    const result = read !== 'end' ? read : (await this.#atEnd(segment)) ? 'moved' : 'idle';
    if (result === 'moved') {
      this.#behindSince ||= this.#modules.clock();
    } else {
      this.#behindSince = 0;
    }
    return result;
  }

  /** Closes the current file. `position` remains valid. */
  async close(): Promise<void> {
    if (this.#segment !== null) {
      await closeSegment(this.#segment);
    }
  }

  /** Continues in this file. Returns false if it was replaced meanwhile. The next step retries. */
  async open(look: FileInfo, live: boolean, offset: number, lines: number): Promise<boolean> {
    const segment = await openSegment(look, live, offset);
    if (segment === null) {
      return false;
    }
    if (segment.handle !== null) {
      this.#size = segment.size;
      this.#measuredAt = this.#modules.clock();
    }
    this.#segment = segment;
    const { head } = segment;
    this.#splitter = new TextSplitter(this.#options.maxLineBytes, this.#intake, { offset, lines, head });
    if (offset === 0) {
      this.#intake.newFile();
    }
    if (live && look.head.length === 0 && !this.#history.hasBegun) {
      // Files that are rotated from now on count as unread, also after a restart.
      this.#history.passOver(look.mtimeNs);
      this.#intake.moved();
    }
    this.#modules.logger.debug({ path: look.path, offset, live }, 'reading file');
    return true;
  }

  // ---- reading

  async #read(segment: Segment): Promise<ReadResult> {
    await this.#intake.room();
    if (segment.packed !== null) {
      return this.#readPacked(segment, segment.packed);
    }
    const handle = segment.handle!;
    const isLocal = this.#modules.local.has(this.path);
    const buffer = await this.#modules.buffers.acquire();
    try {
      // The end is looked up beside the read. A later look would always find new lines if this thread is slow and the log is busy, and the
      // stream would count as behind forever. If the look fails, `#atEnd` repeats it and reports the error.
      const [{ bytesRead }, atPath] = await Promise.all([
        handle.read(buffer, 0, buffer.length, this.#splitter.readOffset),
        this.isAtPath && !segment.succeeded ? statOf(this.path, isLocal).catch(() => null) : null,
      ]);
      // Verify after reading that these bytes belong to the same file. If it was truncated and rewritten before the read, its start has
      // changed.
      if (bytesRead > 0 && segment.live && !(await checkHead(segment, handle, isLocal))) {
        await this.#truncated(segment);
        return 'moved';
      }
      if (segment.live && this.#splitter.readOffset === 0 && (await this.#history.hasUnreadBeside(segment))) {
        this.#segment = null;
        await closeSegment(segment);
        return 'moved';
      }
      if (bytesRead === 0) {
        return 'end';
      }
      if (segment.live && this.#splitter.readOffset === 0 && isHole(segment.head)) {
        this.#modules.logger.warn(
          { path: this.path },
          'file starts with zeros because its writer does not append, so a rotation can lose lines. Redirect with `>>`',
        );
      }
      this.#splitter.push(buffer, bytesRead);
      this.#size = Math.max(this.#size, this.#splitter.readOffset);
      if (atPath !== null && sameInode(atPath, segment) && atPath.size <= this.#splitter.readOffset) {
        segment.mtimeNs = atPath.mtimeNs;
        return 'complete';
      }
      if (bytesRead === buffer.length) {
        await this.#measure(handle);
      }
      return 'moved';
    } finally {
      this.#modules.buffers.release(buffer);
    }
  }

  /** Updates the file size for the lag metric, at most once per second. */
  async #measure(handle: FileHandle): Promise<void> {
    const now = this.#modules.clock();
    if (now - this.#measuredAt < 1000) {
      return;
    }
    this.#measuredAt = now;
    this.#size = (await handle.stat()).size;
  }

  async #readPacked(segment: Segment, packed: UnpackingReader): Promise<ReadResult> {
    let chunk: Buffer | null;
    try {
      chunk = await packed.read();
    } catch (error) {
      return (await this.#torn(segment, error)) ? 'moved' : 'idle';
    }
    if (chunk === null) {
      return 'end';
    }
    this.#splitter.push(chunk);
    return 'moved';
  }

  /** Handles an incomplete compressed file. It may still be written, so it is read again when it changes. */
  async #torn(segment: Segment, error: unknown): Promise<boolean> {
    const now = await readFileInfo(segment.path);
    const state = now === null ? 'gone' : `${now.size} ${now.mtimeNs}`;
    if (now?.size === 0) {
      return false;
    }
    if (now?.compression === segment.compression && state !== segment.tornAt) {
      if (!(await this.open(now, segment.live, this.#splitter.offset, this.#splitter.lines))) {
        return false;
      }
      this.#segment!.tornAt = state;
      await segment.packed?.close();
      return false;
    }
    // The file is unchanged, so it is probably damaged. It is only read again if it grows before other files appear.
    if (!segment.succeeded) {
      segment.succeeded = true;
      this.#intake.rejectFile(codeOf(error) ?? 'torn_gzip', textOfError(error), this.#splitter.offset);
      this.#intake.moved();
      this.#modules.logger.error(
        { path: segment.path, err: error },
        'compressed file is incomplete or damaged, keeping the readable part',
      );
    }
    const atPath = this.follow ? await statOf(this.path) : null;
    const unread = await this.#history.unread(this.#segment);
    if (now !== null && (atPath === null || atPath.size === 0n) && (unread === null || unread.length === 0)) {
      return false;
    }
    await this.#finish(segment);
    return true;
  }

  // ---- at the end of what is there

  async #atEnd(segment: Segment): Promise<boolean> {
    if (segment.packed !== null) {
      const endedAt = await this.#history.endOf(segment);
      if (endedAt === null) {
        return false;
      }
      segment.mtimeNs = endedAt;
    }
    if (segment.packed !== null || segment.succeeded) {
      await this.#finish(segment);
      return true;
    }
    const handle = segment.handle!;
    const [own, atPath] = await Promise.all([handle.stat({ bigint: true }), statOf(this.path)]);
    this.#size = Number(own.size);
    if (segment.live) {
      const cut = this.#size < this.#splitter.readOffset;
      if (cut || (own.mtimeNs !== segment.mtimeNs && !(await checkHead(segment, handle)))) {
        await this.#truncated(segment);
        return true;
      }
    }
    segment.mtimeNs = own.mtimeNs;
    if (this.#size > this.#splitter.readOffset) {
      return true;
    }
    segment.movedTo = null;
    if (atPath !== null && sameInode(atPath, segment)) {
      return false;
    }
    if (own.nlink === 0n && atPath === null) {
      await this.#finish(segment);
      return true;
    }
    // The file was renamed. Its writer may continue to use it until a newer file has content.
    const unread = await this.#history.unread(this.#segment);
    const moved = this.#history.find(segment);
    segment.movedTo = moved?.path ?? segment.path;
    segment.isLost = unread === null || moved === undefined;
    segment.succeeded = (this.follow && atPath !== null && atPath.size > 0n) || (unread !== null && unread.length > 0);
    if (segment.succeeded && segment.live) {
      this.#modules.metrics.rotations.inc({ kind: 'renamed' });
    }
    return segment.succeeded;
  }

  /** Handles a truncated or rewritten file. Its unread content may be in a copy (copytruncate). */
  async #truncated(segment: Segment): Promise<void> {
    const rotated = await this.#history.rotated();
    if (rotated === null) {
      return;
    }
    const offset = this.#splitter.offset;
    const copy = findMarked(rotated, markOf(segment), offset);
    this.#modules.metrics.rotations.inc({ kind: copy === null ? 'truncated' : 'copied' });
    if (copy === null) {
      this.#modules.logger.warn({ path: this.path, offset }, 'file truncated before it was read completely');
      await this.#finish(segment);
    } else if (await this.open(copy, false, offset, this.#splitter.lines)) {
      await segment.handle?.close();
    }
  }

  async #finish(segment: Segment): Promise<void> {
    if (segment.handle !== null && !segment.live) {
      // Reread the head and time of a rotated file, which may have grown since it was opened. A live file is checked at every read.
      segment.head = await readHead(segment.handle);
      segment.mtimeNs = (await segment.handle.stat({ bigint: true })).mtimeNs;
    }
    this.#splitter.finish();
    this.#history.remember(segment);
    this.#segment = null;
    this.#intake.moved();
    await closeSegment(segment);
  }
}
