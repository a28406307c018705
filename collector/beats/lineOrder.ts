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

  constructor(options: OrderOptions, release: Release, next: number | null) {
    this.#options = options;
    this.#release = release;
    this.#next = next;
  }

  get holds(): boolean {
    return this.#held.length > 0;
  }

  /** @param others whether earlier lines may still arrive on other connections */
  take(arrival: Arrival, others: boolean): void {
    const { offset } = arrival.line;
    if (offset === undefined) {
      this.#release(arrival);
    } else if (this.#comesNow(offset)) {
      this.#pass(arrival);
      if (this.#held.length > 0) {
        this.#passFollowers();
      }
    } else if (this.#held.length === 0 && !others) {
      this.#pass(arrival);
    } else {
      this.#hold(arrival, offset);
    }
  }

  /** Releases all waiting lines. */
  releaseAll(): void {
    this.#disarm();
    const held = this.#held;
    this.#held = [];
    this.#options.budget.held -= this.#heldLength;
    this.#heldLength = 0;
    for (const arrival of held) {
      this.#pass(arrival);
    }
  }

  #pass(arrival: Arrival): void {
    const { offset, size } = arrival.line;
    // The sender does not repeat the acknowledged lines that follow a repeated line, so nothing must wait for them.
    if (this.#release(arrival) && offset !== undefined) {
      this.#next = offset + (size ?? 1);
      this.#lastWindow = arrival.window;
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

  #passFollowers(): void {
    let count = 0;
    while (count < this.#held.length && this.#comesNow(this.#held[count]!.line.offset!)) {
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
    const { peer, line, window } = this.#held[0]!;
    // The missing window's worker may not have connected yet. Without line sizes, every line would seem to follow a gap.
    const isWindowMissing = line.size !== undefined && window !== this.#lastWindow;
    if ((peer.size > 1 || isWindowMissing) && !peer.skipsLines) {
      peer.skipsLines = ++this.#waits >= FIRST_GAP_PATIENCE;
      this.#timer = setTimeout(() => this.#look(), this.#options.holdMs);
      return;
    }
    if (this.#looks === 0) {
      this.#arrived = peer.underWay();
    }
    if (this.#arrived === null || this.#arrived() || ++this.#looks > MAX_PATIENCE * LOOKS) {
      this.releaseAll();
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
