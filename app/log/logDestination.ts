import { writeSync } from 'node:fs';

/** Number and interval of retries if a pipe is full, one second in total. */
const TRIES = 100;
const WAIT_MS = 10;

/**
 * Writes log lines synchronously. If a write fails (a full disk, a closed pipe), the line is lost and counted, and the caller continues.
 * The next line that can be written is preceded by a line with the number of lost lines and the reason.
 */
export class LogDestination {
  readonly #descriptor: number;
  readonly #write: typeof writeSync;
  readonly #format: (line: string) => string;
  /** The rest of a partially written line. It is written first, so that lines stay complete. */
  #rest: Uint8Array = new Uint8Array(0);
  #lost = 0;
  #untold = 0;
  /** The reason if the last write failed; null otherwise. */
  #reason: string | null = null;

  /** @param format converts a line, which it gets as JSON */
  constructor(descriptor: number, write: typeof writeSync = writeSync, format = (line: string): string => line) {
    this.#descriptor = descriptor;
    this.#write = write;
    this.#format = format;
  }

  /** The number of lost lines since the start. */
  get lost(): number {
    return this.#lost;
  }

  /** @param line with its line feed */
  write(line: string): void {
    const text = this.#format(line);
    if (this.#takes(this.#untold === 0 ? text : this.#format(this.#tellLost()) + text)) {
      this.#untold = 0;
    } else {
      this.#lost++;
      this.#untold++;
    }
  }

  #tellLost(): string {
    const msg = `lost log lines: ${this.#reason}`;
    return `${JSON.stringify({ level: 40, time: new Date().toISOString(), lost: this.#untold, msg })}\n`;
  }

  /** @returns whether the text was written, at least partially */
  #takes(text: string): boolean {
    const before = this.#rest.length;
    const bytes = before === 0 ? Buffer.from(text) : Buffer.concat([this.#rest, Buffer.from(text)]);
    let done = 0;
    // Skip the retries if the previous write failed, so that a slow reader does not delay every line.
    for (let tries = this.#reason === null ? 0 : TRIES; done < bytes.length; ) {
      try {
        done += this.#write(this.#descriptor, bytes, done, bytes.length - done);
      } catch (error) {
        const { code, message } = error as NodeJS.ErrnoException;
        if (code === 'EAGAIN' && tries < TRIES) {
          tries++;
          Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, WAIT_MS);
          continue;
        }
        this.#reason = message;
        const begun = done > before;
        this.#rest = bytes.subarray(done, begun ? bytes.length : before);
        return begun;
      }
    }
    this.#rest = new Uint8Array(0);
    this.#reason = null;
    return true;
  }
}
