import { setMaxListeners } from 'node:events';
import { Pool } from 'undici';
import { backoffDelay } from '#base/backoff.ts';
import { sleep } from '#base/clock.ts';
import { connectionErrorText } from '#base/errorText.ts';
import { readUpTo } from '#base/readUpTo.ts';
import { StateError } from '#fabric/state/stateError.ts';
import { CouchError } from './couchError.ts';
import type { CouchSettings } from '#node/settings/couchSettings.ts';
import { parseKeepingNumbers } from '#fabric/state/couch/goJson.ts';
import { LockoutGuard } from './lockoutGuard.ts';

const RETRY = { firstMs: 125, maxMs: 64_000 };
const CONNECT_TIMEOUT_MS = 5000;
/** How long a request may still take when the peer stops. */
const STOP_TIMEOUT_MS = 5000;

export interface CouchRequest {
  /** Go's name of the call, such as `QueryDocuments`: the label `function_name` of the metric. */
  readonly operation: string;
  readonly method: 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE';
  /** Empty for the server itself. */
  readonly database: string;
  /** What follows the database, already encoded, such as `_find` or `_all_docs?limit=1`. */
  readonly path?: string;
  /** JSON */
  readonly body?: string;
  /** Default `maxRetries`. */
  readonly retries?: number;
  /** Default `requestTimeout`. */
  readonly timeoutMs?: number;
  /** A response with more bytes than this is aborted. */
  readonly maxAnswerBytes?: number;
}

type Outcome = { readonly status: number; readonly answer: unknown } | CouchError;

export interface CouchObserver {
  /** After the last attempt. The status is 0 without an answer. */
  readonly onRequest?: (request: CouchRequest, status: number, seconds: number) => void;
  /** After each attempt, with its error or null. */
  readonly onAttempt?: (request: CouchRequest, error: CouchError | null) => void;
}

/**
 * Requests to one CouchDB, over undici's pool. CouchDB's own client, nano, would parse and write the JSON itself, which changes numbers
 * and the order of names, and it sends through `fetch`, which takes more CPU.
 */
export class CouchClient {
  readonly settings: CouchSettings;
  readonly #pool: Pool;
  readonly #headers: Record<string, string> = { accept: 'application/json', 'content-type': 'application/json' };
  readonly #observer: CouchObserver;
  readonly #lockoutGuard = new LockoutGuard();
  readonly #stop = new AbortController();
  /** For each request in progress, a function that shortens its timeout. */
  readonly #hurry = new Set<() => void>();
  #isClosed = false;
  #epoch = 0;

  constructor(settings: CouchSettings, observer: CouchObserver = {}) {
    const { address, username, password } = settings;
    this.settings = settings;
    this.#observer = observer;
    this.#pool = new Pool(`http://${address}`, {
      connectTimeout: CONNECT_TIMEOUT_MS,
      headersTimeout: 0,
      bodyTimeout: 0,
    });
    this.#pool.on('connect', () => this.#epoch++);
    setMaxListeners(0, this.#stop.signal);
    if (username !== '' && password !== '') {
      this.#headers['authorization'] = `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
    }
  }

  /** Rises with each new connection and each failed attempt. After either, another server may be answering. */
  get epoch(): number {
    return this.#epoch;
  }

  /** Aborted by `stopWaiting`. */
  get stopping(): AbortSignal {
    return this.#stop.signal;
  }

  /**
   * Repeats a request that gets no answer or a status of 500 and above, after pauses that double.
   * @returns the answer as `parseKeepingNumbers` reads it
   * @throws CouchError for a status of 400 and above, or no answer; StateError `closed`
   */
  async request<Answer>(request: CouchRequest): Promise<Answer> {
    const began = performance.now();
    let status = 0;
    try {
      for (let attempt = 0; ; attempt++) {
        const outcome = await this.#attempt(request);
        status = outcome.status;
        if (this.#isClosed) {
          throw new StateError('closed', 'the connection to CouchDB is closed');
        }
        this.#observer.onAttempt?.(request, outcome instanceof CouchError ? outcome : null);
        if (!(outcome instanceof CouchError)) {
          return outcome.answer as Answer;
        }
        const isRefusal = status > 0 && status < 500;
        this.#epoch += isRefusal ? 0 : 1;
        if (isRefusal || this.stopping.aborted || attempt >= (request.retries ?? this.settings.maxRetries)) {
          throw outcome;
        }
        await sleep(backoffDelay(attempt, RETRY), this.stopping);
      }
    } finally {
      this.#observer.onRequest?.(request, status, (performance.now() - began) / 1000);
    }
  }

  /** Like `request`, but returns null if the database or document does not exist. */
  async find<Answer>(request: CouchRequest): Promise<Answer | null> {
    try {
      return await this.request<Answer>(request);
    } catch (error) {
      if (error instanceof CouchError && error.status === 404) {
        return null;
      }
      throw error;
    }
  }

  /** Ends retries, and shortens timeouts. */
  stopWaiting(): void {
    if (!this.stopping.aborted) {
      this.#stop.abort();
      this.#hurry.forEach((hurry) => hurry());
    }
  }

  /** Requests in progress fail. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#stop.abort();
    await this.#pool.destroy();
  }

  async #attempt(request: CouchRequest): Promise<Outcome> {
    const { timeoutMs = this.settings.requestTimeoutMs } = request;
    const timeout = new AbortController();
    const timers: NodeJS.Timeout[] = [];
    const limit = (ms: number): unknown =>
      timers.push(setTimeout(() => timeout.abort(`no answer within ${ms / 1000} s`), ms));
    const hurry = (): unknown => limit(STOP_TIMEOUT_MS);
    if (timeoutMs > 0) {
      limit(timeoutMs);
    }
    if (this.stopping.aborted) {
      hurry();
    }
    this.#hurry.add(hurry);
    try {
      return await this.#lockoutGuard.attempt(() => this.#send(request, timeout.signal), timeout.signal);
    } finally {
      timers.forEach((timer) => clearTimeout(timer));
      this.#hurry.delete(hurry);
    }
  }

  async #send(request: CouchRequest, timeout: AbortSignal): Promise<Outcome> {
    const { method, database, path = '', body = null } = request;
    let status: number;
    let text: string | null;
    try {
      timeout.throwIfAborted();
      const response = await this.#pool.request({
        method,
        path: `/${[encodeURIComponent(database), path].filter((part) => part !== '').join('/')}`,
        headers: this.#headers,
        body,
        signal: timeout,
      });
      status = response.statusCode;
      text = (await readUpTo(response.body, request.maxAnswerBytes ?? Infinity))?.toString() ?? null;
    } catch (error) {
      const reason = timeout.aborted ? String(timeout.reason) : connectionErrorText(error);
      return CouchError.unanswered(this.settings.address, reason);
    }
    if (text === null) {
      return CouchError.answerTooLarge();
    }
    let answer: unknown;
    try {
      answer = method === 'HEAD' ? {} : parseKeepingNumbers(text);
    } catch {
      // CouchDB may also fail in the middle of an answer that it began with status 200.
      return CouchError.unanswered(this.settings.address, `the answer with status ${status} is not JSON`);
    }
    const { error = '', reason = '' } = (answer ?? {}) as { error?: unknown; reason?: unknown };
    if (status >= 400 || error !== '') {
      return CouchError.answered(status >= 400 ? status : 500, textOf(error), textOf(reason));
    }
    return { status, answer };
  }
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));
