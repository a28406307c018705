import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { Timer } from '#base/clock.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import type { BftContext } from './bftContext.ts';
import type { SubmitResult } from './core/nodeTypes.ts';
import { type BftRequest, requestIdOf } from './requests.ts';
import type { Pooled, Verifier } from './verifier.ts';

export interface IntakeModules {
  readonly verifier: Verifier;
  readonly pooled: Pooled;
  readonly submit: (request: BftRequest, from: number | undefined) => SubmitResult;
  readonly maxBytes: () => number;
}

interface Waiting extends PromiseWithResolvers<void> {
  readonly request: BftRequest;
  readonly from: number | undefined;
  readonly timer: Timer;
}

/** The requests that one consenter has forwarded and that are not in the pool yet. */
interface Forwards {
  count: number;
  bytes: number;
  /** Resolves when the last of them is settled. */
  last: Promise<void>;
  warnedAt: number;
}

/** How long a request waits for room in the pool, as in Fabric. */
const SUBMIT_TIMEOUT_MS = 5000;
/** When either limit is exceeded, a consenter's next forwarded request has to wait. */
const MAX_FORWARDS = 64;
const MAX_FORWARD_BYTES = 4 * 1024 * 1024;
const WARN_INTERVAL_MS = 10_000;

/** The entry point to the request pool, for clients and other consenters. Requests keep their order while they wait for room. */
export class Intake {
  readonly #context: BftContext;
  readonly #modules: IntakeModules;
  readonly #waiting = new Set<Waiting>();
  readonly #forwards = new Map<number, Forwards>();

  constructor(context: BftContext, modules: IntakeModules) {
    this.#context = context;
    this.#modules = modules;
  }

  /** Resolves when the request is in the pool. @throws OrdererError `unavailable`, with Go's message, on which gateways rely */
  submit(request: BftRequest, from?: number): Promise<void> {
    const { admits, support, clock, signal } = this.#context;
    if (signal.aborted) {
      return Promise.reject(stopped());
    }
    if (!admits(support.channelId, request.envelope)) {
      return Promise.resolve();
    }
    const result = this.#waiting.size === 0 ? this.#modules.submit(request, from) : 'full';
    if (result !== 'full') {
      return this.#answer(request, result);
    }
    const timer = clock.after(SUBMIT_TIMEOUT_MS, () => {
      this.#waiting.delete(waiting);
      this.#context.metrics.protocol.refused('full');
      waiting.reject(refusal('timeout submitting to request pool'));
    });
    const waiting: Waiting = { ...Promise.withResolvers<void>(), request, from, timer };
    this.#waiting.add(waiting);
    return waiting.promise;
  }

  /** Verifies and submits what a consenter has forwarded. @returns a promise if its next forward must wait */
  forwarded(from: number, bytes: Uint8Array): Promise<void> | undefined {
    const forwards = this.#forwards.get(from) ?? { count: 0, bytes: 0, last: Promise.resolve(), warnedAt: -Infinity };
    this.#forwards.set(from, forwards);
    forwards.count++;
    forwards.bytes += bytes.length;
    const verified = this.#verify(from, bytes, forwards);
    forwards.last = forwards.last
      .then(() => verified)
      // Ignore a refusal, because the sender keeps its copy and the protocol has no way to answer.
      .then((request) => (request === null ? undefined : this.submit(request, from).catch(() => {})))
      .finally(() => {
        forwards.count--;
        forwards.bytes -= bytes.length;
      })
      .catch(this.#context.fail);
    return forwards.count < MAX_FORWARDS && forwards.bytes < MAX_FORWARD_BYTES ? undefined : forwards.last;
  }

  /** Call it when the pool may have room. */
  retry(): void {
    for (const waiting of this.#waiting) {
      const result = this.#modules.submit(waiting.request, waiting.from);
      if (result === 'full') {
        return;
      }
      this.#waiting.delete(waiting);
      waiting.timer.cancel();
      waiting.resolve(this.#answer(waiting.request, result));
    }
  }

  close(): void {
    for (const { timer, reject } of this.#waiting) {
      timer.cancel();
      reject(stopped());
    }
    this.#waiting.clear();
  }

  /** Null if the pool has the request, or must not have it. */
  async #verify(from: number, bytes: Uint8Array, forwards: Forwards): Promise<BftRequest | null> {
    const { pooled, verifier } = this.#modules;
    const { clock, log } = this.#context;
    try {
      // Copy the bytes, because otherwise the pool would keep the whole network buffer in memory.
      const envelope = EnvelopeView.fromBytes(new Uint8Array(bytes));
      return pooled(requestIdOf(envelope)) === undefined ? await verifier.request(envelope) : null;
    } catch (error) {
      if (clock.now() - forwards.warnedAt >= WARN_INTERVAL_MS) {
        forwards.warnedAt = clock.now();
        log.warn(`Got bad request from ${from}: ${textOfError(error)}`);
      }
      return null;
    }
  }

  #answer({ bytes }: BftRequest, result: Exclude<SubmitResult, 'full'>): Promise<void> {
    if (result === 'accepted') {
      return Promise.resolve();
    }
    if (result === 'tooLarge') {
      this.#context.metrics.protocol.refused(result);
    }
    const reason =
      result === 'tooLarge'
        ? `submitted request (${bytes.length}) is bigger than request max bytes (${this.#modules.maxBytes()})`
        : `request already ${result}`;
    return Promise.reject(refusal(reason));
  }
}

export function stopped(): OrdererError {
  return new OrdererError('unavailable', 'chain is stopped');
}

function refusal(reason: string): OrdererError {
  return new OrdererError('unavailable', `failed to submit request: ${reason}`);
}
