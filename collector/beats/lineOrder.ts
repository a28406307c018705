import type { Peer } from './peer.ts';
import type { ShippedLine } from './shippedLine.ts';
import type { Window } from './window.ts';

/** A received line with its window and sender. */
export interface Arrival {
  readonly line: ShippedLine;
  readonly window: Window;
  readonly peer: Peer;
}

/** Receives the lines in order. Returns false for a repeated line. */
type Release = (arrival: Arrival) => boolean;

export interface OrderOptions {
  /** Minimum time that a line waits for earlier ones, in milliseconds. */
  readonly holdMs: number;
  /** The limit for waiting lines, shared by all streams. */
  readonly budget: HoldBudget;
}

/** Characters in waiting lines of all streams. */
export interface HoldBudget {
  held: number;
  readonly max: number;
}

/** Number of checks per `holdMs` while a window is still being received. */
const LOOKS = 5;
/** Maximum wait for a window, in multiples of `holdMs`. */
const MAX_PATIENCE = 120;
/** Wait at the first gap of a sender, in multiples of `holdMs`. */
const FIRST_GAP_PATIENCE = 40;

/**
 * Restores the order of lines if the sender uses several connections (Filebeat's `worker`, `loadbalance`), because a later part of the file
 * may arrive first. A line after a gap waits until the gap is filled, or for a short time, and until the sender's current windows are
 * received. The time is short because senders may filter lines. Until a sender has filtered a line, a gap more likely means a slow
 * connection.
 */
export class LineOrder {
  readonly #options: OrderOptions;
  readonly #release: Release;
  /** Waiting lines by offset. */
  #held: Arrival[] = [];
  #heldLength = 0;
  #timer: NodeJS.Timeout | undefined;
  #waits = 0;
  #looks = 0;
  #arrived: (() => boolean) | null = null;
  /** Expected offset of the next line; null if unknown. */
  #next: number | null;
  #lastWindow: Window | null = null;
  #lastFile: string | null = null;

  constructor(options: OrderOptions, release: Release, next: number | null) {
    this.#options = options;
    this.#release = release;
    this.#next = next;
  }

  get holds(): boolean {
    return this.#held.length > 0;
  }

  /** Whether the line follows a gap that a worker may still fill, even if that worker is not connected now. */
  awaitsWindow(arrival: Arrival): boolean {
    const { line, peer } = arrival;
    // The offsets of two files cannot be compared, and a sender reads both for a moment after a rotation.
    return !peer.skipsLines && this.#isWindowMissing(arrival) && line.file === (this.#lastFile ?? line.file);
  }

  /** @param others whether earlier lines may still arrive on other connections */
  take(arrival: Arrival, others: boolean): void {
    const { offset } = arrival.line;
    if (offset === undefined) {
      this.#release(arrival);
    } else if (this.#comesNow(offset)) {
      this.#pass(arrival);
      if (this.#held.length > 0) {
        this.#passWhile(({ line }) => this.#comesNow(line.offset!));
      }
    } else if (this.#held.length === 0 && !others) {
      this.#pass(arrival);
    } else {
      this.#hold(arrival, offset);
    }
  }

  /** Releases all waiting lines. */
  releaseAll(): void {
    for (const arrival of this.#removeHeld()) {
      this.#pass(arrival);
    }
  }

  /** Drops all waiting lines. Their windows are not acknowledged, so the sender repeats them. */
  discardHeld(): void {
    for (const { window } of this.#removeHeld()) {
      window.abandon();
    }
  }

  #removeHeld(): Arrival[] {
    this.#disarm();
    const held = this.#held;
    this.#held = [];
    this.#options.budget.held -= this.#heldLength;
    this.#heldLength = 0;
    return held;
  }

  #pass(arrival: Arrival): void {
    const { offset, size } = arrival.line;
    // The sender does not repeat the acknowledged lines that follow a repeated line, so nothing must wait for them.
    if (this.#release(arrival) && offset !== undefined) {
      this.#next = offset + (size ?? 1);
      this.#lastWindow = arrival.window;
      this.#lastFile = arrival.line.file;
    }
  }

  /** Whether the line follows the last line, or is an earlier line (repeated, or from a new file). */
  #comesNow(offset: number): boolean {
    if (this.#next === null) {
      return offset === 0;
    }
    // Allow one extra byte, because the event does not show whether the line ended with a carriage return.
    return offset <= this.#next + 1;
  }

  /** Whether there is a gap between two windows. Without line sizes, every line would seem to follow a gap. */
  #isWindowMissing({ line: { offset, size }, window }: Arrival): boolean {
    return window !== this.#lastWindow && offset !== undefined && size !== undefined && !this.#comesNow(offset);
  }

  #hold(arrival: Arrival, offset: number): void {
    const held = this.#held;
    let at = held.length;
    while (at > 0 && held[at - 1]!.line.offset! > offset) {
      at--;
    }
    held.splice(at, 0, arrival);
    const { budget, holdMs } = this.#options;
    this.#heldLength += arrival.line.text.length;
    budget.held += arrival.line.text.length;
    if (budget.held > budget.max) {
      this.releaseAll();
    } else {
      this.#timer ??= setTimeout(() => this.#look(), holdMs);
    }
  }

  #passWhile(isDue: (arrival: Arrival) => boolean): void {
    let count = 0;
    while (count < this.#held.length && isDue(this.#held[count]!)) {
      const arrival = this.#held[count++]!;
      this.#heldLength -= arrival.line.text.length;
      this.#options.budget.held -= arrival.line.text.length;
      this.#pass(arrival);
    }
    if (count === 0) {
      return;
    }
    this.#held.splice(0, count);
    this.#disarm();
    if (this.#held.length > 0) {
      this.#timer = setTimeout(() => this.#look(), this.#options.holdMs);
    }
  }

  #look(): void {
    const first = this.#held[0]!;
    const { peer } = first;
    // The missing window's worker may not have connected yet.
    if ((peer.size > 1 || this.#isWindowMissing(first)) && !peer.skipsLines) {
      peer.skipsLines = ++this.#waits >= FIRST_GAP_PATIENCE;
      this.#timer = setTimeout(() => this.#look(), this.#options.holdMs);
      return;
    }
    if (this.#looks === 0) {
      this.#arrived = peer.underWay();
    }
    if (this.#arrived === null || this.#arrived() || ++this.#looks > MAX_PATIENCE * LOOKS) {
      this.#passWhile((arrival) => !this.awaitsWindow(arrival));
      return;
    }
    this.#timer = setTimeout(() => this.#look(), this.#options.holdMs / LOOKS);
  }

  #disarm(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#waits = 0;
    this.#looks = 0;
    this.#arrived = null;
  }
}
