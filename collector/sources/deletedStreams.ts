/**
 * Tracks streams whose files were all deleted. Restarted containers write to files with new names, so a collector would otherwise follow
 * thousands of deleted files after some months.
 */
export class DeletedStreams {
  readonly #graceMs: number;
  /** Time when each stream was first missing, by path. */
  readonly #missed = new Map<string, number>();

  /** @param graceMs tolerated absence, for example during rotation or a remount */
  constructor(graceMs: number) {
    this.#graceMs = graceMs;
  }

  /** @param present paths of the streams with files */
  see(followed: Iterable<string>, present: ReadonlySet<string>, now: number): void {
    for (const path of this.#missed.keys()) {
      if (present.has(path)) {
        this.#missed.delete(path);
      }
    }
    for (const path of followed) {
      if (!present.has(path) && !this.#missed.has(path)) {
        this.#missed.set(path, now);
      }
    }
  }

  /** Returns the streams that have been missing for longer than the grace period. */
  due(now: number): readonly string[] {
    return [...this.#missed].filter(([, since]) => now - since >= this.#graceMs).map(([path]) => path);
  }

  forget(path: string): void {
    this.#missed.delete(path);
  }
}
