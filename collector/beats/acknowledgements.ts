import { ackFrame } from './frames.ts';
import type { BeatsMetrics } from './metrics.ts';
import type { Window } from './window.ts';

export interface AcknowledgementModules {
  /** Sends bytes to the peer; does nothing once the connection is closed. */
  readonly send: (bytes: Buffer) => void;
  /** Resolves with true when all accepted records are stored; false if the pipeline was aborted. */
  readonly written: () => Promise<boolean>;
  readonly metrics: BeatsMetrics;
}

/**
 * Acknowledges the windows of one sender, in order, when all their events are stored. A waiting sender gets keep-alives or partial
 * acknowledgements, so that it does not time out.
 */
export class Acknowledgements {
  readonly #modules: AcknowledgementModules;
  /** Complete windows that are not acknowledged yet. */
  readonly #windows: Window[] = [];
  readonly #acknowledged = new WeakMap<Window, Promise<void>>();
  #last: Promise<void> = Promise.resolve();
  /** How much of the first window was stored at the last keep-alive. */
  #partial: { readonly window: Window; readonly sequence: number; readonly received: number } | null = null;

  constructor(modules: AcknowledgementModules) {
    this.#modules = modules;
  }

  /** Complete windows that are not acknowledged yet. */
  get windows(): readonly Window[] {
    return this.#windows;
  }

  /** Resolves when all current windows are acknowledged or abandoned. */
  get all(): Promise<void> {
    return this.#last;
  }

  /** Adds a complete window. */
  owe(window: Window): void {
    this.#windows.push(window);
    this.#last = this.#acknowledge(window, this.#last);
    this.#acknowledged.set(window, this.#last);
  }

  /**
   * Acknowledges the events when they are stored, up to the first window whose lines wait for earlier ones.
   * @param window the incomplete window, if there is one
   */
  async closeOff(window: Window | null): Promise<void> {
    for (let first = this.#windows[0]; first !== undefined; first = this.#windows[0]) {
      if (!first.isThrough) {
        return;
      }
      await this.#acknowledged.get(first);
    }
    // In version 1, any acknowledgement covers the whole window.
    if (window === null || window.version === 1 || window.received === 0 || !window.isThrough) {
      return;
    }
    if (await this.#modules.written()) {
      this.#tell(window, window.sequence, window.received);
    }
  }

  /** @param window the first window without acknowledgement, complete or not */
  signOfLife(window: Window): void {
    // In version 1, any acknowledgement covers the whole window.
    if (window.version === 1) {
      return;
    }
    const partial = this.#partial;
    this.#partial = null;
    this.#modules.metrics.keepAlives.inc();
    if (partial?.window === window && partial.received > window.told) {
      this.#tell(window, partial.sequence, partial.received);
    } else {
      this.#modules.send(ackFrame(window.version, 0));
    }
    void this.#askHowFar(window);
  }

  /** Never rejects. */
  async #acknowledge(window: Window, before: Promise<void>): Promise<void> {
    const stored = (await window.through) && (await this.#modules.written());
    await before;
    if (stored) {
      this.#tell(window, window.sequence, window.received);
    }
    this.#windows.shift();
  }

  #tell(window: Window, sequence: number, received: number): void {
    this.#modules.send(ackFrame(window.version, sequence));
    this.#modules.metrics.acknowledged.inc(received - window.told);
    window.told = received;
  }

  /** Checks how much of the window is stored, for the next keep-alive. */
  async #askHowFar(window: Window): Promise<void> {
    const { sequence, received } = window;
    if (received === 0 || !window.isThrough) {
      return;
    }
    if (await this.#modules.written()) {
      this.#partial = { window, sequence, received };
    }
  }
}
