/** Turns calls of `send` into the responses of a gRPC call. */
export class SentMessages implements AsyncIterable<Uint8Array> {
  readonly #waiting: { readonly message: Uint8Array; readonly taken: () => void }[] = [];
  #wake: (() => void) | null = null;
  #closed = false;

  /** Resolves when the connection has taken the message, or is closed. */
  send(message: Uint8Array): Promise<void> {
    return this.#closed
      ? Promise.resolve()
      : new Promise((taken) => {
          this.#waiting.push({ message, taken });
          this.#wake?.();
        });
  }

  /** Ends the call once the messages that are already queued have been sent. */
  close(): void {
    this.#closed = true;
    this.#wake?.();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array, void> {
    try {
      for (;;) {
        const next = this.#waiting.shift();
        if (next !== undefined) {
          yield next.message;
          // The connection has now requested the next message.
          next.taken();
        } else if (this.#closed) {
          return;
        } else {
          await new Promise<void>((resolve) => {
            this.#wake = resolve;
          });
        }
      }
    } finally {
      this.#closed = true;
      for (const { taken } of this.#waiting.splice(0)) {
        taken();
      }
    }
  }
}
