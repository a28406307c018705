import type { Logger } from 'pino';
import type { CollectorMetrics } from '../metrics.ts';
import type { StreamIntake } from '../pipeline/streamIntake.ts';
import { unsupportedCompression } from './compression.ts';
import { endOfLastLine } from './endOfLastLine.ts';
import {
  type FileInfo,
  type FoundFile,
  isAsFound,
  isSameOrCopy,
  readFileInfo,
  sameContent,
  sameInode,
} from './fileIdentity.ts';
import { describeOther } from './otherFiles.ts';
import type { ReadHistory } from './readHistory.ts';
import { findMarked } from './rotatedFiles.ts';
import type { TailCheckpoint } from './tailCheckpoint.ts';

export interface StartPosition {
  /** Start position of a stream without a checkpoint. */
  readonly start: 'beginning' | 'end';
  readonly checkpoint: TailCheckpoint | null;
  /** The file at `path` when a stream without a checkpoint was found. */
  readonly found: FoundFile | null;
  /** Where this run closed the file: at the stream's path, or elsewhere; null for a checkpoint from an earlier run. */
  readonly closedAt: 'path' | 'elsewhere' | null;
}

/** See `TailStream`. */
interface Stream {
  readonly path: string;
  readonly follow: boolean;
  readonly lines: number;
  open(look: FileInfo, live: boolean, offset: number, lines: number): Promise<boolean>;
}

interface Modules {
  readonly history: ReadHistory;
  readonly intake: StreamIntake;
  readonly metrics: CollectorMetrics;
  readonly logger: Logger;
}

/** Chooses the file that a stream reads next, from the live file and the rotated files. */
export class FileChooser {
  readonly #stream: Stream;
  readonly #options: StartPosition;
  readonly #modules: Modules;

  constructor(stream: Stream, options: StartPosition, modules: Modules) {
    this.#stream = stream;
    this.#options = options;
    this.#modules = modules;
  }

  /** Finds the start position. Returns false if it must be called again. */
  async begin(): Promise<boolean> {
    const checkpoint = this.#options.checkpoint;
    if (checkpoint?.file?.offset === 0) {
      // Do not resume a file of which no line was read. It cannot be identified, and an unread copy of it may have an earlier time.
      if (!this.#modules.history.hasBegun) {
        this.#modules.history.passOver(BigInt(checkpoint.file.mtime));
      }
      return true;
    }
    if (checkpoint?.file != null) {
      return this.#resume(checkpoint.file, checkpoint.lines);
    }
    if (checkpoint === null && this.#options.start === 'end') {
      return this.#beginAtEnd();
    }
    return true;
  }

  async #resume(file: NonNullable<TailCheckpoint['file']>, lines: number): Promise<boolean> {
    const now = await readFileInfo(this.#stream.path);
    if (now !== null && sameInode(now, file.mark) && isContinuation(now, file)) {
      return this.#stream.open(now, true, file.offset, lines);
    }
    const rotated = await this.#modules.history.rotated();
    if (rotated === null) {
      return false;
    }
    const found = findMarked(rotated, file.mark, file.offset);
    if (this.#options.closedAt === 'path') {
      const isCut = now !== null && sameInode(now, file.mark);
      this.#modules.metrics.rotations.inc({ kind: !isCut ? 'renamed' : found === null ? 'truncated' : 'copied' });
    }
    if (found !== null) {
      return this.#stream.open(found, false, file.offset, lines);
    }
    this.#modules.history.passOver(BigInt(file.mtime));
    if (file.mark.head > 0 && this.#options.closedAt === null) {
      this.#modules.metrics.missedFiles.inc();
      this.#modules.logger.warn(
        { path: this.#stream.path, offset: file.offset },
        'file deleted or moved away before it was read completely, continuing with the next one',
      );
    }
    return true;
  }

  async #beginAtEnd(): Promise<boolean> {
    const rotated = await this.#modules.history.rotated();
    if (rotated === null) {
      return false;
    }
    for (const look of rotated) {
      this.#modules.history.remember(look);
    }
    const now = this.#stream.follow ? await readFileInfo(this.#stream.path) : null;
    if (now !== null && now.compression === null) {
      if (!(await this.#stream.open(now, true, await endOfLastLine(now), 0))) {
        return false;
      }
      // Save the position, even if no line is read before a crash.
      this.#modules.intake.moved();
    }
    return true;
  }

  /** Opens the oldest unread file. Returns whether the stream has moved. */
  async openNext(): Promise<boolean> {
    const unread = await this.#modules.history.unread(null);
    if (unread === null) {
      return false;
    }
    const live = this.#stream.follow ? await readFileInfo(this.#stream.path) : null;
    const { found } = this.#options;
    const mayBeRotated = found !== null && found.mtimeNs > 0n && (live === null || !isAsFound(found, live));
    // Skip older rotated files only if none is waiting to be read. Once one of them is read, all must be read.
    if (this.#stream.follow && mayBeRotated && unread.length === 0 && !this.#modules.history.hasBegun) {
      this.#modules.history.passOver(found.mtimeNs);
      this.#modules.intake.moved();
      return true;
    }
    const next = unread.find((look) => live === null || !isSameOrCopy(look, live)) ?? live;
    if (next === null || (next.compression !== null && this.#modules.history.has(next))) {
      return false;
    }
    const packed = unsupportedCompression(next.head, next.path);
    if (packed !== null) {
      return this.#leaveOut(next, describeOther(packed));
    }
    return this.#stream.open(next, next === live, 0, this.#stream.lines);
  }

  /** Reports an unsupported file once and skips it. */
  #leaveOut(look: FileInfo, reason: string): boolean {
    if (this.#modules.history.has(look)) {
      return false;
    }
    this.#modules.logger.warn({ path: look.path, reason }, 'skipped file, unsupported compression');
    this.#modules.intake.rejectFile('packed_file', reason);
    this.#modules.history.remember(look);
    this.#modules.intake.moved();
    return true;
  }
}

function isContinuation(look: FileInfo, file: NonNullable<TailCheckpoint['file']>): boolean {
  return sameContent(file.mark, look.head) && (look.compression !== null || look.size >= file.offset);
}
