import { hashOfSecret } from '../secret.ts';
import type { Checks } from './openIdClient.ts';

const KEPT_MS = 30 * 60_000;
const MAX_PENDING = 10_000;

export interface PendingSignIn {
  readonly provider: string;
  readonly checks: Checks;
  /** Path of the page that opens afterwards. */
  readonly returnTo: string;
}

interface Kept extends PendingSignIn {
  readonly browser: string;
  readonly until: number;
}

/** Sign-ins in progress at a provider, by their `state`. Each can be finished once, in the browser that began it. */
export class PendingSignIns {
  readonly #kept = new Map<string, Kept>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** @param browser the secret in a cookie of the browser */
  add(pending: PendingSignIn, browser: string): void {
    // Drop expired and surplus sign-ins. The oldest are at the beginning of the map.
    for (const [state, { until }] of this.#kept) {
      if (until > this.#now() && this.#kept.size < MAX_PENDING) {
        break;
      }
      this.#kept.delete(state);
    }
    const until = this.#now() + KEPT_MS;
    this.#kept.set(pending.checks.state, { ...pending, browser: keyOf(browser), until });
  }

  /** Returns null if it does not exist, has expired, or belongs to another browser or provider. */
  take(state: string, browser: string, provider: string): PendingSignIn | null {
    const found = this.#kept.get(state);
    if (found === undefined || found.browser !== keyOf(browser) || found.provider !== provider) {
      return null;
    }
    this.#kept.delete(state);
    return found.until > this.#now() ? found : null;
  }
}

const keyOf = (secret: string): string => hashOfSecret(secret).toString('base64url');
