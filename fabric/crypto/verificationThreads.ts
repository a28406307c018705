import type { KeyObject } from 'node:crypto';
import type { Worker } from 'node:worker_threads';
import { type KeyMessage, startVerificationWorker } from './verificationWorker.ts';
import type { VerifyRequest } from './verifyRequest.ts';
import { ARENA_BYTES, JOBS, VerificationArena } from './verificationArena.ts';
import { VerificationInbox } from './verificationInbox.ts';

/** Minimum number of signatures per thread when a batch is split between threads. */
const FEWEST = 6;
/** Number of arenas per thread. While a worker verifies one batch, another batch is queued, so it never waits for the main thread. */
const AHEAD = 3;
/** Maximum number of keys that threads cache. When it is reached, all keys are dropped and sent again. */
const KEYS = 4096;

interface Pending extends VerifyRequest {
  readonly resolve: (valid: boolean) => void;
}

interface Thread {
  readonly worker: Worker;
  readonly inbox: VerificationInbox;
  /** Number of arenas that the thread received and has not returned. */
  working: number;
}

/**
 * Threads that verify signatures in batches. libuv's pool takes one signature per task, and each hand-over costs half as much as the
 * verification itself. Here, shared memory passes a few tens of signatures at once. An idle thread sleeps until that memory changes,
 * which costs a third as much as a message to its event loop. Only the result is sent as a message.
 *
 * All requests from one turn of the event loop form a batch, so no request waits for a batch to fill up. A single signature is verified
 * on the calling thread if the other threads are idle, because the hand-over takes as long as the verification.
 */
export class VerificationThreads {
  readonly #threads: Thread[];
  readonly #arenas: readonly VerificationArena[];
  readonly #free: number[];
  /** The pending requests in each arena. */
  readonly #within: Pending[][];
  readonly #alone: (request: VerifyRequest) => Promise<boolean>;
  readonly #here: (request: VerifyRequest) => boolean | null;
  /** Requests that were not passed to a thread yet. */
  #waiting: Pending[] = [];
  #scheduled = false;
  #keys = new WeakMap<KeyObject, number>();
  #keyCount = 0;
  #lastKey = 0;
  #stopped = false;

  /**
   * @param options.threads number of threads; they end with the process
   * @param modules.alone verifies one signature without these threads, if it is too large for an arena or if a thread died
   * @param modules.here verifies one signature on the calling thread; returns null if that would take longer than the hand-over
   */
  constructor(
    options: { readonly threads: number },
    modules: {
      readonly alone: (request: VerifyRequest) => Promise<boolean>;
      readonly here?: (request: VerifyRequest) => boolean | null;
    },
  ) {
    this.#alone = modules.alone;
    this.#here = modules.here ?? (() => null);
    const buffers = Array.from({ length: options.threads * AHEAD }, () => new SharedArrayBuffer(ARENA_BYTES));
    this.#arenas = buffers.map((buffer) => new VerificationArena(buffer));
    this.#within = buffers.map(() => []);
    this.#free = buffers.map((_, index) => index);
    this.#threads = Array.from({ length: options.threads }, () => {
      const inbox = VerificationInbox.make(buffers.length);
      const worker = startVerificationWorker({ arenas: buffers, inbox: inbox.buffer });
      const thread: Thread = { worker, inbox, working: 0 };
      worker.on('message', (arena: number) => this.#done(thread, arena));
      worker.on('error', () => this.#fail());
      worker.on('exit', () => this.#fail());
      worker.unref();
      return thread;
    });
  }

  get isRunning(): boolean {
    return !this.#stopped;
  }

  get threads(): number {
    return this.#stopped ? 0 : this.#threads.length;
  }

  /** Number of requests that were not passed to a thread yet. */
  get waiting(): number {
    return this.#waiting.length;
  }

  /** Never rejects. */
  verify(request: VerifyRequest): Promise<boolean> {
    if (this.#stopped || request.message.length + request.signature.length > VerificationArena.largest) {
      return this.#alone(request);
    }
    return new Promise((resolve) => {
      const { key, message, signature, digest } = request;
      this.#waiting.push({ key, message, signature, resolve, ...(digest === undefined ? {} : { digest }) });
      if (this.#waiting.length >= JOBS) {
        this.#dispatchBatch();
      } else if (!this.#scheduled) {
        this.#scheduled = true;
        setImmediate(() => {
          this.#scheduled = false;
          this.#dispatchBatch();
        });
      }
    });
  }

  /** Stops the threads. Pending requests are completed without them. */
  async stop(): Promise<void> {
    this.#fail();
    await Promise.all(this.#threads.map(({ worker }) => worker.terminate()));
  }

  #dispatchBatch(): void {
    if (this.#waiting.length === 1 && this.#settleHere(this.#waiting[0] as Pending)) {
      this.#waiting = [];
      return;
    }
    let next = 0;
    while (next < this.#waiting.length && this.#free.length > 0) {
      next = this.#fill(this.#free.pop() as number, next);
    }
    // The remaining requests are sent when a thread returns an arena.
    this.#waiting = next === 0 ? this.#waiting : this.#waiting.slice(next);
  }

  /** @returns index of the first request that did not fit */
  #fill(index: number, from: number): number {
    const arena = this.#arenas[index] as VerificationArena;
    const thread = this.#threads.reduce((least, one) => (one.working < least.working ? one : least));
    const within = this.#within[index] as Pending[];
    arena.clear();
    // Splits the requests evenly if there are not enough to fill an arena for each thread.
    const most = Math.min(JOBS, Math.max(FEWEST, Math.ceil((this.#waiting.length - from) / this.#threads.length)));
    let next = from;
    for (; next < this.#waiting.length && within.length < most; next++) {
      const pending = this.#waiting[next] as Pending;
      if (!arena.add(this.#keyId(pending.key), pending)) {
        break;
      }
      within.push(pending);
    }
    // Keeps the process alive only while requests are pending.
    if (thread.working++ === 0) {
      thread.worker.ref();
    }
    thread.inbox.push(index);
    return next;
  }

  #keyId(key: KeyObject): number {
    const known = this.#keys.get(key);
    if (known !== undefined) {
      return known;
    }
    if (this.#keyCount >= KEYS) {
      // Jobs that are already in an arena may refer to dropped keys. IDs are never reused, so such a job is detected and verified without
      // the threads.
      this.#keys = new WeakMap();
      this.#keyCount = 0;
      this.#tell('forget');
    }
    const id = ++this.#lastKey;
    this.#keyCount++;
    this.#keys.set(key, id);
    this.#tell({ id, key });
    return id;
  }

  /** The threads receive the message before they process the next arena. */
  #tell(message: KeyMessage): void {
    for (const { worker, inbox } of this.#threads) {
      worker.postMessage(message);
      inbox.announce();
    }
  }

  #done(thread: Thread, index: number): void {
    if (--thread.working === 0) {
      thread.worker.unref();
    }
    const within = this.#within[index] as Pending[];
    const arena = this.#arenas[index] as VerificationArena;
    this.#within[index] = [];
    for (const [job, pending] of within.entries()) {
      const result = arena.result(job);
      if (result === null) {
        this.#settleAlone([pending]);
      } else {
        pending.resolve(result);
      }
    }
    this.#free.push(index);
    if (this.#waiting.length > 0 && !this.#stopped) {
      this.#dispatchBatch();
    }
  }

  /** Verifies a single request on this thread if all others are idle. Under load there are more requests, which the threads process. */
  #settleHere(pending: Pending): boolean {
    const result = this.#threads.every(({ working }) => working === 0) ? this.#here(pending) : null;
    if (result !== null) {
      pending.resolve(result);
    }
    return result !== null;
  }

  #settleAlone(requests: readonly Pending[]): void {
    for (const request of requests) {
      void this.#alone(request).then(request.resolve);
    }
  }

  #fail(): void {
    if (this.#stopped) {
      return;
    }
    this.#stopped = true;
    const left = [...this.#within.flat(), ...this.#waiting];
    for (const within of this.#within) {
      within.length = 0;
    }
    this.#waiting = [];
    this.#settleAlone(left);
  }
}
