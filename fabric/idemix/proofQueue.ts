import type { SignatureOrigin } from '#fabric/msp/mspIdentity.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { RuleSet } from '#fabric/validation/ruleSets.ts';
import type { CredentialClaim, NymSignature } from './proofs.ts';

export type ProofJob = { readonly issuerKey: Uint8Array; readonly rules: RuleSet } & (CredentialClaim | NymSignature);

/** Verifies one job at a time. */
export interface ProofThread {
  /** @returns why the proof is invalid; null if it is valid. Rejects if the thread has ended */
  run(job: ProofJob): Promise<string | null>;
  stop(): void;
}

export interface ProofQueueOptions {
  readonly maxThreads: number;
  /** Maximum number of clients' requests that wait for a thread. */
  readonly maxRequests: number;
  /** A thread without work stops after this time. */
  readonly idleMs: number;
}

interface Waiting extends PromiseWithResolvers<string | null> {
  readonly job: ProofJob;
}

/**
 * Gives proofs to threads, which it starts as they are needed. A proof costs as much as hundreds of ECDSA signatures, and anybody can send
 * one. So clients' requests wait in a bounded queue, which alternates with the queue of blocks. A block's proof is never refused, because a
 * node must judge every transaction. The block pipeline limits the queue of blocks.
 */
export class ProofQueue {
  readonly #options: ProofQueueOptions;
  readonly #start: () => ProofThread;
  readonly #requests: Waiting[] = [];
  readonly #others: Waiting[] = [];
  readonly #idle: { readonly thread: ProofThread; readonly timer: NodeJS.Timeout }[] = [];
  #busy = 0;
  #isRequestNext = false;

  constructor(options: ProofQueueOptions, start: () => ProofThread) {
    this.#options = options;
    this.#start = start;
  }

  /**
   * @returns why the proof is invalid; null if it is valid. A failure to verify is never a verdict: it rejects
   * @throws RpcError RESOURCE_EXHAUSTED for a request if too many wait
   */
  async verify(job: ProofJob, origin: SignatureOrigin): Promise<string | null> {
    if (origin === 'request' && this.#requests.length >= this.#options.maxRequests) {
      throw new RpcError('RESOURCE_EXHAUSTED', 'too many Idemix signatures wait for verification. Try again later');
    }
    const waiting = { job, ...Promise.withResolvers<string | null>() };
    (origin === 'request' ? this.#requests : this.#others).push(waiting);
    if (this.#busy < this.#options.maxThreads) {
      void this.#work();
    }
    return waiting.promise;
  }

  async #work(): Promise<void> {
    this.#busy++;
    const idle = this.#idle.pop();
    clearTimeout(idle?.timer);
    let thread = idle?.thread ?? null;
    for (let next = this.#next(); next !== undefined; next = this.#next()) {
      try {
        thread ??= this.#start();
        next.resolve(await thread.run(next.job));
      } catch (cause) {
        thread?.stop();
        thread = null;
        next.reject(new Error('the thread that verifies Idemix signatures failed', { cause }));
      }
    }
    this.#busy--;
    if (thread !== null) {
      this.#rest(thread);
    }
  }

  #next(): Waiting | undefined {
    this.#isRequestNext = !this.#isRequestNext;
    const [first, second] = this.#isRequestNext ? [this.#requests, this.#others] : [this.#others, this.#requests];
    return first.shift() ?? second.shift();
  }

  #rest(thread: ProofThread): void {
    const stop = () => {
      this.#idle.splice(this.#idle.indexOf(idle), 1);
      thread.stop();
    };
    const idle = { thread, timer: setTimeout(stop, this.#options.idleMs).unref() };
    this.#idle.push(idle);
  }
}
