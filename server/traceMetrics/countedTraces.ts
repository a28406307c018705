type Key = number | string;

/** A trace ID is a hash, so its first 52 bits distinguish millions of traces, in less than half the memory of the text. */
function keyOf(traceId: string): Key {
  return (traceId.length === 32 && Number(`0x${traceId.slice(0, 13)}`)) || traceId;
}

/**
 * Remembers what was counted for each trace, so that a trace is not counted again when it changes. When the capacity is reached, drops the
 * half that did not change for the longest time. A trace without an entry may have been counted if it began before the last dropped trace.
 */
export class CountedTraces {
  readonly #half: number;
  #young = new Map<Key, number>();
  #old = new Map<Key, number>();
  #latest: string | null = null;
  #forgotten: string | null = null;

  /** @param capacity maximum number of traces. At least the latest half is always remembered. */
  constructor(capacity: number) {
    this.#half = Math.max(1, Math.floor(capacity / 2));
  }

  /** The value from `set`; undefined if there is none. */
  get(traceId: string): number | undefined {
    const key = keyOf(traceId);
    return this.#young.get(key) ?? this.#old.get(key);
  }

  /** @param startedAt ISO 8601 in UTC */
  set(traceId: string, counted: number, startedAt: string | null): void {
    const key = keyOf(traceId);
    if (this.#young.size >= this.#half && !this.#young.has(key)) {
      if (this.#old.size > 0) {
        this.#forgotten = this.#latest;
      }
      this.#old = this.#young;
      this.#young = new Map();
      this.#latest = null;
    }
    this.#young.set(key, counted);
    if (startedAt !== null && (this.#latest === null || startedAt > this.#latest)) {
      this.#latest = startedAt;
    }
  }

  /** Notes that traces up to this start time existed, but got no entry. */
  forgetUntil(startedAt: string): void {
    this.#forgotten = startedAt;
  }

  /** Whether a trace without an entry may have been dropped. */
  mayBeForgotten(startedAt: string | null): boolean {
    return this.#forgotten !== null && startedAt !== null && startedAt <= this.#forgotten;
  }
}
