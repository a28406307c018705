import type { Broadcaster } from '#node/client/broadcast.ts';
import { ClientError } from '#node/client/clientError.ts';
import { orAborted } from '#node/client/orAborted.ts';
import { formatMillis } from '#base/duration.ts';

type Orderer = Pick<Broadcaster, 'address' | 'send'>;

export interface OrderingService {
  /** The orderers that take transactions. */
  readonly orderers: readonly Orderer[];
  /** False if the network has a single orderer. Its failure is final then, because no election can follow. */
  readonly isCluster: boolean;
}

/** After this time without a response, the orderer may be paused. */
const RESPONSE_MS = 5000;
/** How long the other orderers are preferred to one that failed. */
const AVOID_MS = 10_000;
const RETRY_MS = 200;
/** Covers several elections at Fabric's default tick. */
const GIVE_UP_MS = 30_000;

/**
 * Sends transactions to the orderers in turn. If one is unavailable or does not respond, the next one gets the transaction. Both may
 * order it then, and the peers mark the second copy as DUPLICATE_TXID.
 */
export class OrderingClient {
  /** The last `SERVICE_UNAVAILABLE` since a transaction was accepted. It tells a caller that gives up early why. */
  lastRefusal: ClientError | null = null;
  readonly #service: () => OrderingService;
  readonly #failedAt = new WeakMap<Orderer, number>();
  #next = 0;
  #closed = false;

  constructor(service: () => OrderingService) {
    this.#service = service;
  }

  /**
   * Resolves when an orderer has accepted the transaction.
   * @throws ClientError of an orderer that rejects it, or of the last one if none is available; the signal's reason
   */
  async send(envelope: Uint8Array, signal?: AbortSignal): Promise<void> {
    const deadline = Date.now() + GIVE_UP_MS;
    const tried = new Set<Orderer>();
    for (;;) {
      const { orderers, isCluster } = this.#service();
      if (orderers.every((one) => tried.has(one))) {
        tried.clear();
      }
      const orderer = this.#choose(orderers.filter((one) => !tried.has(one)));
      try {
        const sent = orderer.send(envelope, signal);
        await (orderers.length === 1 ? sent : withinLimit(sent, orderer.address));
        this.#failedAt.delete(orderer);
        this.lastRefusal = null;
        return;
      } catch (error) {
        if (!isCluster || !isUnavailable(error) || this.#closed || Date.now() > deadline) {
          throw error;
        }
        if (error instanceof ClientError && error.status === 'SERVICE_UNAVAILABLE') {
          this.lastRefusal = error;
        }
        this.#failedAt.set(orderer, Date.now());
        tried.add(orderer);
      }
      if (tried.size >= orderers.length) {
        const pause = new Promise((resolve) => void setTimeout(resolve, RETRY_MS));
        await (signal === undefined ? pause : orAborted(pause, signal));
      }
    }
  }

  /** Ends the retries. The streams belong to the caller. */
  close(): void {
    this.#closed = true;
  }

  #choose(orderers: readonly Orderer[]): Orderer {
    const since = Date.now() - AVOID_MS;
    const working = orderers.filter((one) => (this.#failedAt.get(one) ?? since) <= since);
    const candidates = working.length > 0 ? working : orderers;
    const chosen = candidates[this.#next++ % candidates.length];
    if (chosen === undefined) {
      throw new ClientError('call', 'this network has no orderer');
    }
    return chosen;
  }
}

/** Whether another orderer, or the same one later, may accept the transaction. */
function isUnavailable(error: unknown): boolean {
  return error instanceof ClientError && (error.code === 'call' || error.status === 'SERVICE_UNAVAILABLE');
}

async function withinLimit(sent: Promise<void>, address: string): Promise<void> {
  const { promise: late, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => {
    reject(new ClientError('call', `${address}: no response within ${formatMillis(RESPONSE_MS)}`, { address }));
  }, RESPONSE_MS);
  try {
    await Promise.race([sent, late]);
  } finally {
    clearTimeout(timer);
  }
}
