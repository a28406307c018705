import { Waiters } from '#base/waiters.ts';
import { CouchError } from './couchError.ts';

const FIRST_PAUSE_MS = 10_000;
/** The pause after a refused password. It allows three failures in five minutes, which leaves room for a restart with another one. */
const PAUSE_MS = 150_000;

/**
 * Limits how often a refused password is sent. After five wrong passwords within five minutes, CouchDB 3.4 also refuses the correct
 * password of that user from that address.
 */
export class LockoutGuard {
  readonly #trialEnded = new Waiters();
  #isAccepted = false;
  #isOnTrial = false;
  #refusal: { readonly error: CouchError; readonly until: number } | null = null;

  /**
   * Sends one request at a time until CouchDB has accepted the password. During a pause it returns the last refusal instead.
   * @param timeout ends the wait for another request. `send` must then fail without sending
   */
  async attempt<T>(send: () => Promise<T | CouchError>, timeout: AbortSignal): Promise<T | CouchError> {
    while (this.#isOnTrial && !timeout.aborted) {
      await this.#trialEnded.wait(timeout);
    }
    if (this.#refusal !== null && performance.now() < this.#refusal.until) {
      return this.#refusal.error;
    }
    const isTrial = !this.#isAccepted && !this.#isOnTrial;
    this.#isOnTrial ||= isTrial;
    try {
      const outcome = await send();
      if (outcome instanceof CouchError && outcome.isWrongPassword) {
        const pauseMs = this.#refusal === null ? FIRST_PAUSE_MS : PAUSE_MS;
        this.#refusal = { error: outcome, until: performance.now() + pauseMs };
        this.#isAccepted = false;
      } else if (isTrial && !(outcome instanceof CouchError && outcome.isOutage)) {
        // Only a trial request clears the refusal, because another request may have started before the refusal.
        this.#refusal = null;
        this.#isAccepted = true;
      }
      return outcome;
    } finally {
      if (isTrial) {
        this.#isOnTrial = false;
        this.#trialEnded.wake();
      }
    }
  }
}
