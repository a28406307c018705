import { once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { type Notice } from './eventNames.ts';
import { type GapReason, gapEvent, greeting, heartbeat, noticeEvent, storeEvent } from './events.ts';

/**
 * One open stream. Unsent data stays below `maxBufferedBytes` plus one batch. Beyond that, the reader counts as slow. Nothing more is
 * written until the buffer has drained, and the reader then skips to the latest revision with a `gap` event.
 */
export class LiveListener {
  /** The revision up to which events were sent. */
  revision: number;
  /** Whether the listener gets the shared batches. Until then, it is catching up from the revision at which it resumed. */
  live = false;
  readonly #response: ServerResponse;
  readonly #maxBufferedBytes: number;
  readonly #onGap: (reason: GapReason) => void;
  #waiting = false;

  constructor(
    options: { readonly revision: number; readonly maxBufferedBytes: number },
    modules: { readonly response: ServerResponse; readonly onGap: (reason: GapReason) => void },
  ) {
    this.revision = options.revision;
    this.#maxBufferedBytes = options.maxBufferedBytes;
    this.#response = modules.response;
    this.#onGap = modules.onGap;
  }

  get open(): boolean {
    return !this.#response.destroyed && !this.#response.writableEnded;
  }

  greet(retryMs: number): void {
    this.#response.write(greeting(retryMs, this.revision));
  }

  /**
   * Sends the changes up to `revision`; does nothing if the listener is already past it.
   *
   * @param latest where a slow reader is to continue, called once its buffer has drained
   */
  push(batch: Buffer, revision: number, latest: () => number): void {
    if (!this.open || this.#waiting || revision <= this.revision) {
      return;
    }
    if (this.#response.writableLength > this.#maxBufferedBytes) {
      this.#waiting = true;
      this.#response.once('drain', () => {
        this.#waiting = false;
        this.skipTo(latest(), 'slow_reader');
      });
      return;
    }
    this.#response.write(batch);
    this.revision = revision;
  }

  /** Reports a gap, and resumes from `revision`. */
  skipTo(revision: number, reason: GapReason): void {
    if (!this.open) {
      return;
    }
    this.#onGap(reason);
    this.#response.write(gapEvent(this.revision, revision, reason));
    this.revision = revision;
  }

  /** Skips a slow client, because it gets a `gap` event anyway, which makes it reload everything. */
  notify(notice: Notice): void {
    if (this.open && !this.#waiting) {
      this.#response.write(noticeEvent(notice));
    }
  }

  /** A slow client gets this event too, because it cannot reload the store's state. */
  sendStoreState(state: string): void {
    if (this.open) {
      this.#response.write(storeEvent(state));
    }
  }

  beat(): void {
    if (this.open && !this.#waiting) {
      this.#response.write(heartbeat());
    }
  }

  /** Resolves when all buffered data has been sent, or the stream has ended. */
  async drained(): Promise<void> {
    if (!this.open || !this.#response.writableNeedDrain) {
      return;
    }
    const stop = new AbortController();
    const { signal } = stop;
    await Promise.race([once(this.#response, 'drain', { signal }), once(this.#response, 'close', { signal })]).finally(
      () => stop.abort(),
    );
  }

  end(): void {
    if (this.open) {
      this.#response.end();
    }
  }
}
