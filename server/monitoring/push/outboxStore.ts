import type { z } from 'zod';
import { BACKGROUND_CLOCK } from '#base/clock.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { tryParseJson } from '#base/json.ts';
import { orTimeout } from '#base/race.ts';
import { isWriteRefused, StoreError } from '#store/errors.ts';
import type { RecordWriter } from '#store/traceStore.ts';
import { ALERT_OUTBOX_PREFIX } from '#trace/checkpoints/alertMarks.ts';

const TIMEOUT_MS = 5000;

/** The checkpoints of one receiver. A store that fails or hangs must not hold up alerts, so no method rejects or waits for long. */
export class OutboxStore {
  readonly #store: RecordWriter;
  /** The error of the last write of each key. */
  readonly #failures = new Map<string, unknown>();
  readonly #reads = new Map<string, Promise<ReadonlyMap<string, string> | null>>();
  readonly #running = new Set<string>();
  #hasWritten = false;

  constructor(store: RecordWriter) {
    this.#store = store;
  }

  /** Null while writes work, and for a store that this server was never allowed to write to. */
  get failure(): unknown {
    const [error = null] = this.#failures.values();
    return !this.#hasWritten && isWriteRefused(error) && error.code !== 'disk_full' ? null : error;
  }

  /** Called while this server is not the sender. No later write would clear its failures, and the sender changes the outbox. */
  standBy(): void {
    this.#failures.clear();
    this.#reads.delete(ALERT_OUTBOX_PREFIX);
  }

  /** Returns the checkpoint: empty if it does not exist, or null if the store cannot be read. */
  async read(prefix: string, name: string): Promise<string | null> {
    const texts = await this.readAll(prefix);
    return texts && (texts.get(name) ?? '');
  }

  /**
   * Returns the checkpoints by their names after the prefix, or null if the store cannot be read. The next call gets the answer to a read
   * that has timed out, because a store that is always slow would otherwise never answer.
   */
  async readAll(prefix: string): Promise<ReadonlyMap<string, string> | null> {
    const reading = getOrMake(this.#reads, prefix, () => this.#store.checkpoints(prefix).catch(() => null));
    const texts = await orTimeout(reading, TIMEOUT_MS, () => 'late' as const, BACKGROUND_CLOCK);
    if (texts !== 'late') {
      this.#reads.delete(prefix);
    }
    if (texts === 'late' || texts === null) {
      return null;
    }
    return new Map(
      [...texts].flatMap(([key, text]) => (key.startsWith(prefix) ? [[key.slice(prefix.length), text]] : [])),
    );
  }

  /** @param emptied a checkpoint that is emptied in the same step */
  async write(key: string, text: string, emptied?: string): Promise<boolean> {
    try {
      const checkpoints = new Map([[key, text]]);
      await this.#writeOnce(key, emptied === undefined ? checkpoints : checkpoints.set(emptied, ''));
      this.#failures.delete(key);
      this.#hasWritten = true;
      return true;
    } catch (error) {
      this.#failures.set(key, error);
      return false;
    }
  }

  /** One write at a time for each key, so that a late write cannot overtake a newer one. */
  async #writeOnce(key: string, checkpoints: ReadonlyMap<string, string>): Promise<void> {
    if (this.#running.has(key)) {
      noResponse();
    }
    this.#running.add(key);
    await orTimeout(
      this.#store.append([], checkpoints).finally(() => this.#running.delete(key)),
      TIMEOUT_MS,
      noResponse,
      BACKGROUND_CLOCK,
    );
  }
}

export function noResponse(): never {
  throw new StoreError('busy', 'The store does not respond.');
}

/** Null for an empty or damaged text. */
export function parseSaved<T>(schema: z.ZodType<T>, text: string): T | null {
  return schema.safeParse(tryParseJson(text)).data ?? null;
}
