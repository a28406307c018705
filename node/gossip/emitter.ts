import type { Clock, Timer } from '#base/clock.ts';

export interface EmitterOptions {
  /** `peer.gossip.maxPropagationBurstLatency`. */
  readonly latencyMs: number;
  /** `peer.gossip.maxPropagationBurstSize`. */
  readonly burst: number;
  /** `peer.gossip.propagateIterations`: how often a message is sent, each time to other peers. 0: never. */
  readonly iterations: number;
}

interface Held {
  readonly emit: () => void;
  left: number;
}

/** Sends the first message after a pause at once, and briefly holds the following messages to send them as a batch. */
export class Emitter {
  readonly #options: EmitterOptions;
  readonly #clock: Clock;
  #held: Held[] = [];
  #timer: Timer | null = null;
  #flushedAt = -Infinity;
  #stopped = false;

  constructor(options: EmitterOptions, clock: Clock) {
    this.#options = options;
    this.#clock = clock;
  }

  /** @param emit chooses the peers and sends the message */
  add(emit: () => void): void {
    const { iterations, burst, latencyMs } = this.#options;
    if (iterations === 0 || this.#stopped) {
      return;
    }
    this.#held.push({ emit, left: iterations });
    const isAfterPause = this.#timer === null && this.#clock.now() - this.#flushedAt >= latencyMs;
    if (isAfterPause || this.#held.length >= burst) {
      this.#flush();
    } else {
      this.#timer ??= this.#clock.after(latencyMs, () => this.#flush());
    }
  }

  stop(): void {
    this.#stopped = true;
    this.#timer?.cancel();
    this.#held = [];
  }

  #flush(): void {
    this.#timer?.cancel();
    this.#flushedAt = this.#clock.now();
    const now = this.#held;
    for (const one of now) {
      one.left--;
    }
    this.#held = now.filter(({ left }) => left > 0);
    this.#timer = this.#held.length === 0 ? null : this.#clock.after(this.#options.latencyMs, () => this.#flush());
    for (const { emit } of now) {
      emit();
    }
  }
}
