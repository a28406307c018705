import {
  closeSync,
  constants,
  fsync,
  fstatSync,
  openSync,
  readSync,
  renameSync,
  rmSync,
  write,
  writeSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { makeFolder } from '#base/makeFolder.ts';
import type { LineSink } from './lineSink.ts';

const writeAt = promisify(write);
const sync = promisify(fsync);
const LINE_FEED = Buffer.from('\n');

export interface RotatingFileOptions {
  /** The current file; older ones are `<path>.1`, `<path>.2` … */
  readonly path: string;
  /** Size in bytes at which the file is rotated; 0 for never. Default 100 MiB. */
  readonly maxBytes?: number;
  /** Number of files to keep, including the current one. Default 10. */
  readonly maxFiles?: number;
}

/** Error codes of a full or failing disk, which may recover. */
const DISK_TROUBLE: ReadonlySet<string | undefined> = new Set(['ENOSPC', 'EDQUOT', 'EIO']);

/** Writes lines to a file that no other process writes to. A line is never split across two files. */
export class RotatingFile implements LineSink {
  readonly #path: string;
  readonly #maxBytes: number;
  readonly #maxFiles: number;
  /** Null until the file can be opened. */
  #descriptor: number | null = null;
  /** Writes use explicit positions, so that repeating one at the end of the process is harmless. */
  #position = 0;

  private constructor(options: RotatingFileOptions) {
    this.#path = options.path;
    this.#maxBytes = options.maxBytes ?? 100 * 1024 * 1024;
    this.#maxFiles = Math.max(1, options.maxFiles ?? 10);
  }

  /**
   * Appends to the file. After a disk error, such as a full disk, every write tries again.
   * @throws file system errors for a path that cannot be used
   */
  static open(options: RotatingFileOptions): RotatingFile {
    const file = new RotatingFile(options);
    try {
      file.#open();
    } catch (error) {
      if (!DISK_TROUBLE.has((error as NodeJS.ErrnoException).code)) {
        throw error;
      }
    }
    return file;
  }

  beginBatch(): void {
    if (this.#maxBytes > 0 && this.#position >= this.#maxBytes) {
      this.#rotate();
    }
  }

  async write(bytes: Uint8Array): Promise<number> {
    const { bytesWritten } = await writeAt(this.#open(), bytes, 0, bytes.length, this.#position);
    this.#position += bytesWritten;
    return bytesWritten;
  }

  writeSync(inFlight: Uint8Array, rest: Uint8Array): number {
    const all = Buffer.concat([inFlight, rest]);
    let done = 0;
    try {
      const descriptor = this.#open();
      while (done < all.length) {
        done += writeSync(descriptor, all, done, all.length - done, this.#position + done);
      }
    } catch {
      // The caller counts the failure.
    }
    this.#position += done;
    return done;
  }

  async close(): Promise<void> {
    if (this.#descriptor === null) {
      return;
    }
    try {
      await sync(this.#descriptor);
    } finally {
      closeSync(this.#descriptor);
    }
  }

  /** Opens the file for the next line. @throws file system errors */
  #open(): number {
    if (this.#descriptor !== null) {
      return this.#descriptor;
    }
    makeFolder(dirname(this.#path));
    // Do not open the file in append mode, because Linux would then ignore the positions of writes.
    const descriptor = openSync(this.#path, constants.O_RDWR | constants.O_CREAT, 0o640);
    try {
      this.#position = wholeLines(descriptor);
    } catch (error) {
      closeSync(descriptor);
      throw error;
    }
    this.#descriptor = descriptor;
    return descriptor;
  }

  /** Rotates synchronously, so that there is always a current file. That takes only a few system calls per hundred megabytes. */
  #rotate(): void {
    let replaced: number | null = null;
    try {
      // Open the next file first, so that the existing files stay if there is no space for it.
      replaced = openSync(`${this.#path}.next`, 'w', 0o640);
      rmSync(`${this.#path}.${this.#maxFiles - 1}`, { force: true });
      for (let age = this.#maxFiles - 2; age >= 1; age--) {
        renameIfThere(`${this.#path}.${age}`, `${this.#path}.${age + 1}`);
      }
      if (this.#maxFiles > 1) {
        renameIfThere(this.#path, `${this.#path}.1`);
      }
      renameSync(`${this.#path}.next`, this.#path);
      [this.#descriptor, replaced] = [replaced, this.#descriptor];
      this.#position = 0;
    } catch {
      // The current file continues to grow, and the next batch tries again.
    } finally {
      if (replaced !== null) {
        closeSync(replaced);
      }
    }
  }
}

/** If a crashed process left an incomplete last line, it stays a separate line. @returns the position of the next line */
function wholeLines(descriptor: number): number {
  const { size } = fstatSync(descriptor);
  const last = Buffer.from(LINE_FEED);
  if (size > 0) {
    readSync(descriptor, last, 0, last.length, size - last.length);
  }
  return last.equals(LINE_FEED) ? size : size + writeSync(descriptor, LINE_FEED, 0, LINE_FEED.length, size);
}

function renameIfThere(from: string, to: string): void {
  try {
    renameSync(from, to);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') {
      throw error;
    }
  }
}
