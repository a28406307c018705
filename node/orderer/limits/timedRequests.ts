import { printGoDuration } from '#base/goDuration.ts';

/** Node runs a timer with a longer delay at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

type Next = IteratorResult<Uint8Array, void>;

export interface TimedRequestsModules {
  /** Creates the error that ends the requests. @param timeout as Go prints it */
  readonly timedOut: (timeout: string) => Error;
  /** Called before each request is passed on. What it throws ends the requests. */
  readonly onRequest?: () => void;
}

/** The requests of a stream, with a time limit for each wait. The time between two waits does not count. */
export class TimedRequests implements AsyncIterable<Uint8Array>, Disposable {
  readonly #source: AsyncIterator<Uint8Array, void>;
  readonly #onRequest: TimedRequestsModules['onRequest'];
  /** One timer serves all waits, because a stream may carry thousands of messages a second. */
  readonly #timer: NodeJS.Timeout | null;
  #fail: ((error: Error) => void) | null = null;

  constructor(requests: AsyncIterable<Uint8Array>, timeoutMs: number, { timedOut, onRequest }: TimedRequestsModules) {
    this.#source = requests[Symbol.asyncIterator]();
    this.#onRequest = onRequest;
    const expire = (): void => this.#fail?.(timedOut(printGoDuration(BigInt(Math.round(timeoutMs * 1e6)))));
    this.#timer = timeoutMs > MAX_TIMER_MS ? null : setTimeout(expire, timeoutMs);
  }

  [Symbol.asyncIterator](): AsyncIterator<Uint8Array, void> {
    return { next: () => this.#next() };
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#timer ?? undefined);
  }

  async #next(): Promise<Next> {
    this.#timer?.refresh();
    const next = await new Promise<Next>((resolve, reject) => {
      this.#fail = reject;
      this.#source.next().then(resolve, reject);
    });
    this.#fail = null;
    if (next.done !== true) {
      this.#onRequest?.();
    }
    return next;
  }
}
