import { fstatSync, write, writeSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { LineSink } from './lineSink.ts';

const writeTo = promisify(write);
/** Delay before a full pipe is tried again. */
const FULL_PIPE_WAIT_MS = 5;
/** Number of retries for a full pipe at the end of the process: five seconds without progress, as long as a graceful stop waits. */
const LAST_TRIES = 1000;

/**
 * Writes lines to standard output. The parent process stores them.
 *
 * A full pipe takes only a part of a write, and an exiting process cannot ask one of Node's threads how much that was. So the main thread
 * writes to pipes, without blocking. A file takes each write whole but may block, so a thread writes to it.
 */
export class StandardOutput implements LineSink {
  /** Node makes a pipe non-blocking when `process.stdout` is first used, except on Windows. */
  readonly #descriptor = process.stdout.fd;
  readonly #isNonBlocking = process.platform !== 'win32' && isPipe(this.#descriptor);
  /** How many bytes of the latest `write` are written, or will be before the process ends. */
  #taken = 0;

  beginBatch(): void {}

  async write(bytes: Uint8Array): Promise<number> {
    if (!this.#isNonBlocking) {
      this.#taken = bytes.length;
      return (await writeTo(this.#descriptor, bytes, 0, bytes.length, null)).bytesWritten;
    }
    this.#taken = 0;
    this.#taken = this.#writeWhatFits(bytes);
    if (this.#taken === 0) {
      await delay(FULL_PIPE_WAIT_MS, undefined, { ref: false });
    }
    return this.#taken;
  }

  writeSync(inFlight: Uint8Array, rest: Uint8Array): number {
    const bytes = Buffer.concat([inFlight, rest]);
    let done = Math.min(this.#taken, inFlight.length);
    try {
      for (let tries = 0; done < bytes.length && tries < LAST_TRIES; ) {
        const written = this.#writeWhatFits(bytes.subarray(done));
        done += written;
        tries = written === 0 ? tries + 1 : 0;
        if (written === 0) {
          Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, FULL_PIPE_WAIT_MS);
        }
      }
    } catch {
      // The caller reports the lines that are left.
    }
    return done;
  }

  async close(): Promise<void> {}

  #writeWhatFits(bytes: Uint8Array): number {
    try {
      return writeSync(this.#descriptor, bytes);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EAGAIN') {
        return 0;
      }
      throw error;
    }
  }
}

function isPipe(descriptor: number): boolean {
  const stats = fstatSync(descriptor);
  return stats.isFIFO() || stats.isSocket();
}
