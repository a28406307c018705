import { open, rename, rm, stat } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Logger } from 'pino';
import { makeFolder } from '#base/makeFolder.ts';
import { nullIfMissing } from '#base/nullIfMissing.ts';
import { CONTENTS_POINT } from '#trace/contents/contentsRecord.ts';
import type { CollectorMetrics } from '../metrics.ts';

/** The origin of an invalid line. */
export interface Origin {
  readonly file: string;
  /** Byte offset in the (decompressed) file. */
  readonly offset?: number | undefined;
  /** Line number, from 1, counted from the start position. */
  readonly lineNumber?: number | undefined;
}

export interface DeadLetterEntry {
  readonly origin: Origin;
  readonly code: string;
  readonly reason: string;
  /** Truncated to 64 KiB. */
  readonly line: string;
  /** Length of the complete line in bytes if `line` is truncated. */
  readonly length?: number | undefined;
}

export interface DeadLetterOptions {
  readonly path: string;
  /** Maximum size of a file before rotation (64 MiB). */
  readonly maxBytes: number;
  /** Number of files to keep, including the current one (5): `path`, `path.1` … */
  readonly keep: number;
}

type Modules = { readonly metrics: CollectorMetrics; readonly logger: Logger; readonly clock: () => number };

export const DEAD_LETTER_DEFAULTS = { maxBytes: 64 * 1024 * 1024, keep: 5 } as const;
export const MAX_LETTER_LINE = 64 * 1024;
/** Maximum size of unwritten text. Above it, the streams wait for `flush`. */
const MAX_WAITING = 1024 * 1024;

/**
 * The dead-letter file, in NDJSON: `time, file, offset, line_number, code, reason, line`. It is flushed before the checkpoint moves past
 * these lines, so a crash may duplicate entries but never loses them. Write errors are counted and logged, and the collector continues.
 */
export class DeadLetters {
  readonly #options: DeadLetterOptions | null;
  readonly #modules: Modules;
  #waiting: string[] = [];
  #waitingLength = 0;
  #writing: Promise<void> | undefined;
  #complained = false;
  #count = 0;

  constructor(options: DeadLetterOptions | null, modules: Modules) {
    this.#options = options;
    this.#modules = modules;
  }

  get count(): number {
    return this.#count;
  }

  add(entry: DeadLetterEntry): void {
    this.#count++;
    this.#modules.metrics.deadLetters.inc({ code: entry.code });
    if (this.#options === null) {
      return;
    }
    const text = `${JSON.stringify({
      time: new Date(this.#modules.clock()).toISOString(),
      file: entry.origin.file,
      offset: entry.origin.offset,
      line_number: entry.origin.lineNumber,
      code: entry.code,
      reason: entry.reason,
      length: entry.length,
      line: entry.line.includes(`"${CONTENTS_POINT}"`) ? '' : entry.line.slice(0, MAX_LETTER_LINE),
    })}\n`;
    this.#waiting.push(text);
    this.#waitingLength += text.length;
  }

  /** Like `Batcher.room`, returns a promise only if the caller must wait. */
  room(): Promise<void> | undefined {
    return this.#waitingLength > MAX_WAITING ? this.flush() : undefined;
  }

  /** Resolves when all entries are written or counted as lost. Never rejects. */
  async flush(): Promise<void> {
    while (this.#waiting.length > 0 || this.#writing !== undefined) {
      this.#writing ??= this.#write().finally(() => {
        this.#writing = undefined;
      });
      await this.#writing;
    }
  }

  async #write(): Promise<void> {
    const options = this.#options;
    const letters = this.#waiting;
    this.#waiting = [];
    this.#waitingLength = 0;
    if (options === null || letters.length === 0) {
      return;
    }
    const text = letters.join('');
    try {
      makeFolder(dirname(options.path));
      // The size is read each time, because retention may have shortened the file.
      const size = (await stat(options.path).catch(() => null))?.size ?? 0;
      if (size > 0 && size + text.length > options.maxBytes) {
        await this.#rotate(options);
      }
      if (!(await append(options.path, text))) {
        await append(options.path, text);
      }
      this.#complained = false;
    } catch (error) {
      this.#modules.metrics.deadLetterWriteErrors.inc(letters.length);
      if (!this.#complained) {
        this.#modules.logger.error({ err: error }, 'failed to write dead letters');
      }
      this.#complained = true;
    }
  }

  async #rotate(options: DeadLetterOptions): Promise<void> {
    const nameOf = (index: number) => (index === 0 ? options.path : `${options.path}.${index}`);
    await rm(nameOf(options.keep - 1), { force: true });
    for (let index = options.keep - 2; index >= 0; index--) {
      await rename(nameOf(index), nameOf(index + 1)).catch(nullIfMissing);
    }
  }
}

/** Returns false if retention has replaced the file meanwhile, so that the text may be lost. */
async function append(path: string, text: string): Promise<boolean> {
  await using file = await open(path, 'a');
  await file.appendFile(text);
  return (await file.stat()).nlink > 0;
}
