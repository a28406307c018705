import { textOfError } from '#base/errorText.ts';

/** The subject of failures that concern the whole store. */
export const STORE = '';

/** What currently fails in a peer's object storage or CouchDB, by subject: the whole store, or a part such as a file or a channel. */
export class StoreHealth {
  readonly #reasons = new Map<string, string>();
  readonly #onFailure: (reason: string, isNew: boolean) => void;
  readonly #onHealthy: (hadFailed: boolean) => void;

  /** @param listeners called after each failure, and after each success that leaves nothing failing */
  constructor(listeners: {
    readonly onFailure: (reason: string, isNew: boolean) => void;
    readonly onHealthy: (hadFailed: boolean) => void;
  }) {
    this.#onFailure = listeners.onFailure;
    this.#onHealthy = listeners.onHealthy;
  }

  /** Null while nothing fails. */
  get reason(): string | null {
    const [first = null] = this.#reasons.values();
    const more = this.#reasons.size - 1;
    return more > 0 ? `${this.#reasons.get(STORE) ?? first} (and ${more} more)` : first;
  }

  fails(subject: string): boolean {
    return this.#reasons.has(subject);
  }

  failed(subject: string, error: unknown): void {
    const reason = textOfError(error);
    const isNew = this.#reasons.get(subject) !== reason;
    this.#reasons.set(subject, reason);
    this.#onFailure(reason, isNew);
  }

  works(subject: string): void {
    const hadFailed = this.#reasons.delete(subject);
    if (this.#reasons.size === 0) {
      this.#onHealthy(hadFailed);
    }
  }
}
