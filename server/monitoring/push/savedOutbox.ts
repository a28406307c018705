import { z } from 'zod';
import { ALERT_OUTBOX_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import { FiredIncidents } from './firingIncidents.ts';
import { FiredRule } from './firingRules.ts';
import { OutboxEntry } from './outbox.ts';
import { type OutboxStore, parseSaved } from './outboxStore.ts';
import type { Reserve } from './reserveFile.ts';

const OutboxState = z.object({
  /** Grows with each change. */
  savedAt: z.number(),
  entries: z.array(OutboxEntry),
  incidents: FiredIncidents,
  rules: z.array(FiredRule),
  /** The receiver wants no request before this time. */
  pausedUntil: z.number(),
});
export type OutboxState = z.infer<typeof OutboxState>;

export const emptyState = (): OutboxState => ({
  savedAt: 0,
  entries: [],
  incidents: { since: null, fired: [] },
  rules: [],
  pausedUntil: 0,
});

/** Texts change with each counted transaction, which is not worth a write. */
const essenceOf = (state: OutboxState): string =>
  JSON.stringify(state, (name, value: unknown) => (name === 'annotations' || name === 'savedAt' ? undefined : value));

/** The state of one receiver as one checkpoint, so that it changes atomically. */
export class SavedOutbox {
  readonly #store: OutboxStore;
  readonly #name: string;
  readonly #reserve: Reserve | undefined;
  #essence = '';
  #isInStore = false;
  #saving: Promise<void> = Promise.resolve();

  constructor(store: OutboxStore, name: string, reserve: Reserve | undefined) {
    this.#store = store;
    this.#name = name;
    this.#reserve = reserve;
  }

  /** Null if the store cannot be read. */
  async load(): Promise<OutboxState | null> {
    const text = await this.#store.read(ALERT_OUTBOX_PREFIX, this.#name);
    if (text === null) {
      return null;
    }
    this.#isInStore = false;
    const stored = parseSaved(OutboxState, text) ?? emptyState();
    const reserved = parseSaved(OutboxState, this.#reserve?.read() ?? '');
    return reserved !== null && reserved.savedAt > stored.savedAt ? reserved : stored;
  }

  /** Writes only if the store lacks something. Never rejects. */
  save(state: OutboxState, now: number): Promise<void> {
    this.#saving = this.#saving.then(() => this.#write(state, now));
    return this.#saving;
  }

  async #write(state: OutboxState, now: number): Promise<void> {
    const essence = essenceOf(state);
    const isChanged = essence !== this.#essence;
    if (!isChanged && this.#isInStore) {
      return;
    }
    state.savedAt = Math.max(now, state.savedAt + 1);
    const text = JSON.stringify(state);
    const isInStore = await this.#store.write(ALERT_OUTBOX_PREFIX + this.#name, text);
    if (isInStore ? !this.#isInStore : isChanged) {
      this.#reserve?.write(isInStore ? '' : text);
    }
    this.#essence = essence;
    this.#isInStore = isInStore;
  }
}
