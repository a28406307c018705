import { setTimeout as delay } from 'node:timers/promises';
import { orTimeout } from '#base/race.ts';
import type { LineSink } from './lineSink.ts';

/** Maximum number of bytes per write to the sink. */
const BATCH_CHARACTERS = 256 * 1024;
/** Delay before a failed write is retried. */
const RETRY_MS = 500;
/** How long lines wait for others, so that they are created and written together, because each write occupies another thread. */
const GATHER_MS = 100;
const NOTHING = new Uint8Array(0);

export interface LineBufferOptions {
  /** Maximum number of buffered characters. */
  readonly maxCharacters: number;
}

export interface LineBufferModules {
  readonly sink: LineSink;
  /** Adds the lines that `expect` announced. Called before lines are taken. */
  readonly makeExpected: () => void;
  /** Called once with the error when writes start to fail, and with null when they work again. */
  readonly onTrouble?: ((error: unknown) => void) | undefined;
}

/**
 * Buffers lines and writes them to a sink asynchronously. If the sink fails (a full disk), the write is retried until it succeeds.
 * Meanwhile, lines wait in the buffer, up to a limit. When the process ends, the remaining lines are written synchronously.
 */
export class LineBuffer {
  readonly #options: LineBufferOptions;
  readonly #sink: LineSink;
  readonly #makeExpected: () => void;
  readonly #onTrouble: (error: unknown) => void;
  /** Whether lines were announced that are not created yet. */
  #expecting = false;
  #lines: string[] = [];
  #characters = 0;
  /** The bytes being written, without those that are already written. */
  #inFlight: Uint8Array = NOTHING;
  #writing = false;
  #failing = false;
  #pumping = false;
  /** Ends the wait for more lines. */
  #gathered: (() => void) | null = null;
  #closed = false;
  /** Number of lines added, and of lines that the sink has written, since the start. */
  #given = 0;
  #done = 0;
  #batch = 0;
  #bytes = 0;
  #waiting: { readonly upTo: number; readonly resolve: (done: boolean) => void }[] = [];
  readonly #onExit = (): void => {
    this.#make();
    const lost = this.#writeRest();
    if (lost > 0) {
      process.stderr.write(`${lost} lines could not be written before the process ended\n`);
    }
  };

  constructor(options: LineBufferOptions, modules: LineBufferModules) {
    this.#options = options;
    this.#sink = modules.sink;
    this.#makeExpected = modules.makeExpected;
    this.#onTrouble = modules.onTrouble ?? (() => {});
    process.on('exit', this.#onExit);
  }

  get hasRoom(): boolean {
    return !this.#closed && this.#characters < this.#options.maxCharacters;
  }

  /** Number of buffered characters. */
  get characters(): number {
    return this.#characters;
  }

  /** Number of bytes written to the sink. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Whether the last write failed. */
  get failing(): boolean {
    return this.#failing;
  }

  /** @param line with its line feed */
  push(line: string): void {
    this.#lines.push(line);
    this.#characters += line.length;
    this.#given++;
    if (!this.#pumping) {
      this.#start();
    } else if (this.#characters >= BATCH_CHARACTERS) {
      this.#gathered?.();
    }
  }

  /** Announces lines that are created only when the buffer is written. */
  expect(): void {
    this.#expecting = true;
    if (!this.#pumping) {
      this.#start();
    }
  }

  /** @returns whether all earlier lines are written; false on a timeout */
  async flush(timeoutMs: number): Promise<boolean> {
    this.#make();
    const upTo = this.#given;
    if (this.#done >= upTo) {
      return true;
    }
    const { promise, resolve } = Promise.withResolvers<boolean>();
    this.#waiting.push({ upTo, resolve });
    this.#gathered?.();
    return orTimeout(promise, timeoutMs, () => false);
  }

  /** @returns how many lines could not be written */
  async close(timeoutMs: number): Promise<number> {
    if (this.#closed) {
      return 0;
    }
    await this.flush(timeoutMs);
    this.#make();
    this.#closed = true;
    process.off('exit', this.#onExit);
    if (this.#writing) {
      // Give up the remaining lines: a write that hangs blocks the file, so another write would hang as well.
      return this.#given - this.#done;
    }
    const lost = this.#writeRest();
    await this.#sink.close().catch(() => {});
    return lost;
  }

  #start(): void {
    this.#pumping = true;
    void this.#pump();
  }

  #make(): void {
    if (this.#expecting) {
      this.#expecting = false;
      this.#makeExpected();
    }
  }

  async #pump(): Promise<void> {
    while (!this.#closed && (this.#expecting || this.#lines.length > 0 || this.#inFlight.length > 0)) {
      if (this.#inFlight.length === 0) {
        await this.#gather();
        this.#make();
        // Stop if the exit handler has already written the lines.
        if (this.#closed || this.#lines.length === 0) {
          break;
        }
        this.#sink.beginBatch();
        this.#inFlight = this.#takeBatch();
      }
      await this.#writeSome();
      if (this.#failing) {
        // This timer does not keep the process alive, because the exit handler tries once more.
        await delay(RETRY_MS, undefined, { ref: false });
      } else if (this.#inFlight.length === 0) {
        this.#done += this.#batch;
        this.#batch = 0;
        this.#tellWaiting();
      }
    }
    this.#pumping = false;
  }

  /** This timer does not keep the process alive, because the exit handler writes everything. */
  async #gather(): Promise<void> {
    if (this.#characters < BATCH_CHARACTERS && this.#waiting.length === 0) {
      const { promise, resolve } = Promise.withResolvers<void>();
      const timer = setTimeout(resolve, GATHER_MS).unref();
      this.#gathered = resolve;
      await promise;
      this.#gathered = null;
      clearTimeout(timer);
    }
  }

  async #writeSome(): Promise<void> {
    this.#writing = true;
    try {
      const written = await this.#sink.write(this.#inFlight);
      this.#inFlight = this.#inFlight.subarray(written);
      this.#bytes += written;
      this.#tellTrouble(null);
    } catch (error) {
      this.#tellTrouble(error);
    } finally {
      this.#writing = false;
    }
  }

  #tellTrouble(error: unknown): void {
    const failing = error !== null;
    if (failing !== this.#failing) {
      this.#failing = failing;
      this.#onTrouble(error);
    }
  }

  #tellWaiting(): void {
    const waiting = this.#waiting;
    this.#waiting = waiting.filter(({ upTo }) => upTo > this.#done);
    for (const { upTo, resolve } of waiting) {
      if (upTo <= this.#done) {
        resolve(true);
      }
    }
  }

  #takeBatch(): Uint8Array {
    let count = 0;
    let characters = 0;
    while (count < this.#lines.length && characters < BATCH_CHARACTERS) {
      characters += (this.#lines[count] as string).length;
      count++;
    }
    const batch = count === this.#lines.length ? this.#lines : this.#lines.slice(0, count);
    this.#lines = count === this.#lines.length ? [] : this.#lines.slice(count);
    this.#characters -= characters;
    this.#batch = count;
    return Buffer.from(batch.join(''));
  }

  /** @returns how many lines could not be written */
  #writeRest(): number {
    const rest = Buffer.from(this.#lines.join(''));
    const left = Buffer.concat([this.#inFlight, rest]);
    this.#lines = [];
    const inFlight = this.#inFlight;
    this.#inFlight = NOTHING;
    if (left.length === 0) {
      return 0;
    }
    // After a failed write nothing is in flight, so its bytes are written again with the rest.
    const written = this.#writing ? this.#sink.writeSync(inFlight, rest) : this.#sink.writeSync(NOTHING, left);
    let lost = 0;
    for (let at = left.indexOf(10, written); at >= 0; at = left.indexOf(10, at + 1)) {
      lost++;
    }
    return lost;
  }
}
