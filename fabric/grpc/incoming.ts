/** A source of messages that can be paused. */
export interface MessageSource {
  pause(): unknown;
  resume(): unknown;
}

/** The messages that have arrived and that the reader has not taken yet. */
export interface Backlog {
  readonly bytes: number;
  /** Called after each message that arrives. */
  onGrowth: (() => void) | null;
}

/** Messages that may be buffered for the reader before flow control stops the sender. */
const AHEAD = 8;

/** The messages of one direction of a call, for a single reader. */
export class Incoming implements AsyncIterable<Uint8Array>, Backlog {
  bytes = 0;
  onGrowth: (() => void) | null = null;
  readonly #source: MessageSource;
  readonly #waiting: Uint8Array[] = [];
  #wake: (() => void) | null = null;
  #end: { readonly error: unknown } | null = null;
  #paused = false;

  constructor(source: MessageSource) {
    this.#source = source;
  }

  push(message: Uint8Array): void {
    this.#waiting.push(message);
    this.bytes += message.length;
    this.onGrowth?.();
    if (this.#waiting.length >= AHEAD && !this.#paused) {
      this.#paused = true;
      this.#source.pause();
    }
    this.#wake?.();
  }

  /**
   * Signals that no more messages will arrive.
   * @param error returns why the messages end. It is called a moment later, because a cancelled call also ends, and reports its error only
   *   afterwards
   */
  end(error: () => unknown = () => null): void {
    setImmediate(() => this.finish(error()));
  }

  /** Ends the messages, after those that have already arrived. Only the first call counts. */
  finish(error: unknown): void {
    this.#end ??= { error };
    this.#wake?.();
  }

  /** This is not a generator, because a generator needs three microtask turns for each message. */
  [Symbol.asyncIterator](): AsyncIterator<Uint8Array, void> {
    return {
      next: () => this.#next(),
      return: () => Promise.resolve({ done: true, value: undefined }),
    };
  }

  #next(): Promise<IteratorResult<Uint8Array, void>> {
    const value = this.#waiting.shift();
    if (value !== undefined) {
      this.bytes -= value.length;
      if (this.#paused && this.#waiting.length === 0) {
        this.#paused = false;
        this.#source.resume();
      }
      return Promise.resolve({ done: false, value });
    }
    if (this.#end === null) {
      return new Promise((resolve) => {
        this.#wake = () => {
          this.#wake = null;
          resolve(this.#next());
        };
      });
    }
    const { error } = this.#end;
    this.#end = { error: null };
    return error === null ? Promise.resolve({ done: true, value: undefined }) : Promise.reject(error);
  }
}
