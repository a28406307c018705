import { z } from 'zod';
import { ALERT_OUTBOX_PREFIX } from '#trace/checkpoints/alertMarks.ts';
import { SavedAlerts } from './alertStateMachine.ts';
import { migrateOutbox } from './migrateOutbox.ts';
import { OutboxEntry } from './outbox.ts';
import { type OutboxStore, parseSaved } from './outboxStore.ts';
import type { Receiver } from './receivers/receiver.ts';
import type { Reserve } from './reserveFile.ts';

export const OutboxState = z.preprocess(
  migrateOutbox,
  SavedAlerts.extend({
    format: z.literal(2),
    /** Increases with each change. */
    savedAt: z.number(),
    entries: z.array(OutboxEntry),
    /** The receiver has asked for no request before this time. */
    pausedUntil: z.number(),
    /** Releases before 0.6.0 do not save this. */
    receiver: z.object({ address: z.string(), destination: z.string() }).optional(),
  }),
);
export type OutboxState = z.infer<typeof OutboxState>;

export const emptyState = (): OutboxState => ({
  format: 2,
  savedAt: 0,
  alerts: [],
  historyUntil: null,
  entries: [],
  pausedUntil: 0,
});

/** The part of the state that is saved when it changes. Annotations are left out, because they change with each transaction. */
const significantPart = (state: OutboxState): string =>
  JSON.stringify(state, (name, value: unknown) => (name === 'annotations' || name === 'savedAt' ? undefined : value));

export interface OutboxPlaces {
  /** Returns the reserve of the receiver with this key. */
  readonly reserveOf: (key: string) => Reserve | undefined;
  /** Returns the key that the receiver had before it was renamed. It gets the texts of all outboxes, by their keys. */
  readonly formerKey: (saved: ReadonlyMap<string, string>) => string | undefined;
}

/** Saves the alert states and the outbox of one receiver in one checkpoint, so that both change atomically. */
export class SavedOutbox {
  readonly #store: OutboxStore;
  readonly #receiver: Receiver;
  readonly #places: OutboxPlaces;
  /** Set until the outbox of a renamed receiver has moved to its new key. */
  #formerKey: string | undefined;
  #lastWritten = '';
  #isInStore = false;
  #saving: Promise<void> = Promise.resolve();

  constructor(store: OutboxStore, receiver: Receiver, places: OutboxPlaces) {
    this.#store = store;
    this.#receiver = receiver;
    this.#places = places;
  }

  /** Whether the last save reached the store, where other servers can load it. */
  get isInStore(): boolean {
    return this.#isInStore;
  }

  /** Null if the store cannot be read. */
  async load(): Promise<OutboxState | null> {
    const saved = await this.#store.readAll(ALERT_OUTBOX_PREFIX);
    if (saved === null) {
      return null;
    }
    const { key, address, destination } = this.#receiver;
    this.#isInStore = false;
    this.#formerKey = this.#places.formerKey(saved);
    const latest = [key, this.#formerKey ?? []]
      .flat()
      .flatMap((one) => [saved.get(one), this.#places.reserveOf(one)?.read()])
      .flatMap((text = '') => parseSaved(OutboxState, text) ?? [])
      .reduce((a, b) => (b.savedAt > a.savedAt ? b : a), { ...emptyState(), savedAt: -1 });
    return { ...latest, receiver: { address, destination } };
  }

  /** Writes only if the state differs from the stored state. Never rejects. */
  save(state: OutboxState, now: number): Promise<void> {
    this.#saving = this.#saving.then(() => this.#write(state, now));
    return this.#saving;
  }

  async #write(state: OutboxState, now: number): Promise<void> {
    const significant = significantPart(state);
    const isChanged = significant !== this.#lastWritten;
    if (!isChanged && this.#isInStore) {
      return;
    }
    state.savedAt = Math.max(now, state.savedAt + 1);
    const text = JSON.stringify(state);
    const [{ key }, formerKey] = [this.#receiver, this.#formerKey];
    const emptied = formerKey && ALERT_OUTBOX_PREFIX + formerKey;
    const isInStore = await this.#store.write(ALERT_OUTBOX_PREFIX + key, text, emptied);
    if (isInStore && formerKey !== undefined) {
      this.#places.reserveOf(formerKey)?.write('');
      this.#formerKey = undefined;
    }
    if (isInStore ? !this.#isInStore : isChanged) {
      this.#places.reserveOf(key)?.write(isInStore ? '' : text);
    }
    this.#lastWritten = significant;
    this.#isInStore = isInStore;
  }
}
