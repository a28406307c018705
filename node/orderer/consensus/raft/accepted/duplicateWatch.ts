import { BoundedMap } from '#base/boundedMap.ts';
import { type Content, keyOf } from './contentIndex.ts';

const MAX_WATCHED = 10_000;
const WATCH_MS = 5 * 60_000;

interface Watched {
  readonly signature: Uint8Array;
  readonly until: number;
  copies: number;
}

/** Remembers for a while the messages that were handed over more than once, to count the extra copies that reach a block. */
export class DuplicateWatch {
  readonly #watched = new BoundedMap<number, Watched>(MAX_WATCHED);
  #now = 0;

  get size(): number {
    return this.#watched.size;
  }

  /** @param copies how many more copies may appear */
  watch(content: Content, copies: number): void {
    const key = keyOf(content);
    const earlier = this.#find(content)?.copies ?? 0;
    // The signature is copied, so that the envelope can be garbage-collected.
    const signature = new Uint8Array(content.signature);
    this.#watched.set(key, { signature, until: this.#now + WATCH_MS, copies: earlier + copies });
  }

  /** Whether a message in a block is one of the extra copies. */
  seen(content: Content): boolean {
    const watched = this.#find(content);
    if (watched !== undefined && --watched.copies === 0) {
      this.#watched.delete(keyOf(content));
    }
    return watched !== undefined;
  }

  tick(elapsedMs: number): void {
    this.#now += elapsedMs;
    for (const [key, { until }] of this.#watched) {
      if (until > this.#now) {
        return;
      }
      this.#watched.delete(key);
    }
  }

  #find(content: Content): Watched | undefined {
    const watched = this.#watched.get(keyOf(content));
    return watched !== undefined && Buffer.compare(watched.signature, content.signature) === 0 ? watched : undefined;
  }
}
