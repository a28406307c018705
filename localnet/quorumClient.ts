import { formatMillis } from '#base/duration.ts';
import type { Broadcaster } from '#fabric/client/broadcast.ts';
import { ClientError } from '#fabric/client/clientError.ts';
import { isKnownRequest } from '#fabric/client/knownRequest.ts';

export type Orderer = Pick<Broadcaster, 'address' | 'send' | 'sendAlone'>;

/** After this time without a response, the orderer may be paused. */
export const RESPONSE_MS = 5000;

/** The orderers' responses to a transaction until the quorum was reached, or could no longer be reached. */
export interface Round {
  readonly accepted: readonly Orderer[];
  readonly errors: readonly unknown[];
}

/** Sends a transaction to several orderers of a BFT channel at once. */
export class QuorumClient {
  /** The number of unanswered calls, and the time of the last response or else of the first unanswered call. */
  readonly #waiting = new WeakMap<Orderer, { calls: number; since: number }>();

  /**
   * Resolves as soon as `needed` have accepted. The others still get the transaction, because any of them may be the leader.
   * @param isRepeat the orderers may refuse it as known, which would end a shared stream for all other transactions
   */
  send(envelope: Uint8Array, orderers: readonly Orderer[], needed: number, isRepeat: boolean): Promise<Round> {
    const { promise, resolve } = Promise.withResolvers<Round>();
    const [accepted, errors]: [Orderer[], unknown[]] = [[], []];
    const unanswered = new Set(orderers);
    const finish = (more: readonly unknown[] = []): void => {
      clearTimeout(timer);
      resolve({ accepted: [...accepted], errors: [...errors, ...more] });
    };
    const timer = setTimeout(() => finish([...unanswered].map(noResponse)), RESPONSE_MS);
    const ask = async (orderer: Orderer): Promise<void> => {
      try {
        await this.#sendTo(orderer, envelope, isRepeat);
        accepted.push(orderer);
      } catch (error) {
        errors.push(error);
      }
      unanswered.delete(orderer);
      if (accepted.length >= needed || unanswered.size === 0) {
        finish();
      }
    };
    for (const orderer of orderers) {
      void ask(orderer);
    }
    return promise;
  }

  /** An orderer that is silent gets nothing until it responds again. Its stream would otherwise queue the whole load. */
  async #sendTo(orderer: Orderer, envelope: Uint8Array, isRepeat: boolean): Promise<void> {
    const waiting = this.#waiting.get(orderer) ?? { calls: 0, since: 0 };
    this.#waiting.set(orderer, waiting);
    if (waiting.calls === 0) {
      waiting.since = Date.now();
    } else if (Date.now() - waiting.since >= RESPONSE_MS) {
      throw noResponse(orderer);
    }
    waiting.calls++;
    try {
      await (isRepeat ? orderer.sendAlone(envelope) : orderer.send(envelope));
    } catch (error) {
      if (!(error instanceof ClientError && error.status === 'SERVICE_UNAVAILABLE' && isKnownRequest(error.message))) {
        throw error;
      }
    } finally {
      waiting.calls--;
      waiting.since = Date.now();
    }
  }
}

export function noResponse({ address }: Pick<Orderer, 'address'>): ClientError {
  return new ClientError('call', `${address}: no response within ${formatMillis(RESPONSE_MS)}`, { address });
}
