/**
 * Keeps track of the indices with writes of this process that searches do not see yet, so that only those indices are refreshed. The
 * writes of other processes become visible after the index's `refresh_interval` at the latest.
 */
export class WriteVisibility {
  readonly #sendRefresh: (indices: readonly string[]) => Promise<void>;
  /** The aliases and indices that were written to since their last index refresh. */
  readonly #invisible = new Set<string>();
  /** The latest index refresh that was started for each index with invisible writes. The promises never reject. */
  readonly #indexRefreshes = new Map<string, Promise<unknown>>();

  constructor(sendRefresh: (indices: readonly string[]) => Promise<void>) {
    this.#sendRefresh = sendRefresh;
  }

  noteWrite(index: string): void {
    this.#invisible.add(index);
  }

  /** Refreshes those of the indices that have invisible writes. */
  async makeVisible(indices: readonly string[]): Promise<void> {
    const running = async () => Promise.all(indices.flatMap((index) => this.#indexRefreshes.get(index) ?? []));
    // Wait for running index refreshes first, because the writes stay invisible if one of them fails.
    await running();
    const invisible = indices.filter((index) => this.#invisible.has(index));
    await Promise.all([running(), ...(invisible.length > 0 ? [this.refresh(invisible)] : [])]);
  }

  /** Refreshes all of the indices. */
  async refresh(indices: readonly string[]): Promise<void> {
    const invisible = indices.filter((index) => this.#invisible.delete(index));
    const refreshed = this.#sendRefresh(indices).catch((error: unknown) => {
      invisible.forEach((index) => this.noteWrite(index));
      throw error;
    });
    const ended = refreshed.catch(() => undefined);
    invisible.forEach((index) => this.#indexRefreshes.set(index, ended));
    return refreshed;
  }
}
