import { sleep } from '#base/clock.ts';
import type { Notice } from './eventNames.ts';

/** Reads the current API response, as a text that changes whenever the response changes. */
export type Look = () => Promise<string>;

interface Reader {
  readonly wanted: ReadonlySet<Notice>;
  tell(notice: Notice): void;
}

/**
 * Polls API responses for changes, once for all subscribers, and only while there are any. A new subscriber is notified of each response
 * after the next poll, because the response may have changed since the subscriber read it.
 */
export class Notices {
  readonly #everyMs: number;
  readonly #looks: Readonly<Record<Notice, Look>>;
  readonly #seen = new Map<Notice, string>();
  /** For each reader, whether it has received anything yet. */
  readonly #readers = new Map<Reader, boolean>();
  readonly #stop = new AbortController();
  #isRunning = false;

  constructor(everyMs: number, looks: Readonly<Record<Notice, Look>>) {
    this.#everyMs = everyMs;
    this.#looks = looks;
  }

  join(reader: Reader): void {
    if (reader.wanted.size === 0) {
      return;
    }
    this.#readers.set(reader, false);
    if (!this.#isRunning) {
      void this.#run();
    }
  }

  leave(reader: Reader): void {
    this.#readers.delete(reader);
  }

  close(): void {
    this.#stop.abort();
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    this.#isRunning = true;
    while (this.#readers.size > 0 && !signal.aborted) {
      await sleep(this.#everyMs, signal);
      if (!signal.aborted) {
        await this.#look();
      }
    }
    this.#isRunning = false;
  }

  async #look(): Promise<void> {
    const joined = [...this.#readers.keys()];
    const wanted = new Set(joined.flatMap((reader) => [...reader.wanted]));
    const changed = new Set<Notice>();
    await Promise.all(
      Array.from(wanted, async (notice) => {
        // A read error also counts as a change of the response.
        const now = await this.#looks[notice]().catch(String);
        if (this.#seen.get(notice) !== now) {
          changed.add(notice);
        }
        this.#seen.set(notice, now);
      }),
    );
    for (const reader of joined) {
      const isTold = this.#readers.get(reader);
      if (isTold === undefined) {
        continue;
      }
      this.#readers.set(reader, true);
      for (const notice of reader.wanted) {
        if (!isTold || changed.has(notice)) {
          reader.tell(notice);
        }
      }
    }
  }
}
