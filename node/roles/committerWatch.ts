import { backoffDelay } from '#base/backoff.ts';
import { formatMillis } from '#base/duration.ts';
import type { Chain } from '#node/deliver/chain.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { type Clock, sleep } from '#base/clock.ts';
import { connectionErrorText } from '#base/errorText.ts';
import { Waiters } from '#base/waiters.ts';
import { RoleError } from './roleError.ts';

/** Without proposals, the committer is asked this often. */
const IDLE_MS = 1000;

/** The delay before an endorser calls its committer again. */
export const COMMITTER_RETRY = { firstMs: 50, maxMs: 1000 };

/** `refused`: a node has answered, so it is neither down nor cut off. */
export type FailureKind = 'connection' | 'timeout' | 'refused';

const ANSWERS: ReadonlySet<string> = new Set([
  'NOT_FOUND',
  'PERMISSION_DENIED',
  'INVALID_ARGUMENT',
  'FAILED_PRECONDITION',
]);

const isAnswer = (error: unknown): boolean =>
  error instanceof RoleError || (error instanceof RpcError && ANSWERS.has(error.status));

export interface CommitterWatchOptions {
  /** The committer's address, for messages. */
  readonly address: string;
  readonly maxLag: number;
  readonly timeoutMs: number;
}

export interface CommitterWatchModules {
  readonly chain: Pick<Chain, 'height' | 'waitForBlock'>;
  readonly clock: Clock;
  /** Opens a call. Each `next` asks for the committer's height. */
  readonly heights: (signal: AbortSignal) => AsyncIterator<number, never>;
  /** @param behind why this peer refuses proposals at this height; null if it does not */
  readonly onAnswer: (behind: string | null) => void;
  readonly onFailure: (reason: string, kind: FailureKind) => void;
}

/**
 * Keeps an endorser from simulating on a state that is older than a commit that a client has seen.
 *
 * No peer of the group reports a commit before the committer has it. So a proposal waits until this peer has the height that the committer
 * named in its answer to a question that was asked after the proposal had arrived. One question is open at a time, and all proposals that
 * arrive meanwhile share the next one.
 */
export class CommitterWatch {
  readonly #options: CommitterWatchOptions;
  readonly #modules: CommitterWatchModules;
  readonly #answers = new Waiters();
  /** Height requests to the committer are numbered from 1. */
  #asked = 0;
  #answered = 0;
  /** The committer's height in its last answer. */
  #height = 0;
  /** When the first unanswered height request was sent. */
  #silentSince: number | null = null;
  #failure: { readonly reason: string; readonly kind: FailureKind } | null = null;
  /** This peer's height when a proposal last waited in vain. Later proposals do not wait until the height changes. */
  #stuckAt: number | null = null;
  /** The result for the proposals that wait for the answer to a height request. */
  #round: { readonly question: number; readonly refusal: Promise<string | null> } | null = null;
  #idle: AbortController | null = null;

  constructor(options: CommitterWatchOptions, modules: CommitterWatchModules) {
    this.#options = options;
    this.#modules = modules;
  }

  /** Resolves with null when a proposal that arrives now may run, otherwise with the reason. Never rejects. */
  refusal(): Promise<string | null> {
    const question = this.#asked + 1;
    if (this.#round?.question !== question) {
      this.#round = { question, refusal: this.#catchUp(question) };
      this.#idle?.abort();
    }
    return this.#round.refusal;
  }

  /** Why proposals are refused at once; null if they run or wait. */
  get problem(): string | null {
    if (this.#silence >= this.#options.timeoutMs) {
      return this.#silent();
    }
    return this.#isOutOfReach(this.#height) ? this.#behind(this.#height) : null;
  }

  /** Asks the committer until the signal aborts. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, onFailure } = this.#modules;
    for (let failures = 0; !signal.aborted; failures++) {
      const [call, answered] = [new AbortController(), this.#answered];
      const end = (): void => call.abort();
      signal.addEventListener('abort', end, { once: true });
      try {
        await this.#askAgainAndAgain(call);
      } catch (error) {
        if (!signal.aborted) {
          const kind = call.signal.aborted ? 'timeout' : isAnswer(error) ? 'refused' : 'connection';
          this.#failure = { reason: connectionErrorText(error), kind };
          onFailure(this.#failure.reason, kind);
        }
      }
      signal.removeEventListener('abort', end);
      failures = this.#answered > answered ? 0 : failures;
      await sleep(backoffDelay(failures, COMMITTER_RETRY), signal, clock);
    }
  }

  /** Ends only with an error. */
  async #askAgainAndAgain(call: AbortController): Promise<never> {
    const { clock, onAnswer } = this.#modules;
    const { timeoutMs } = this.#options;
    const heights = this.#modules.heights(call.signal);
    call.signal.addEventListener('abort', () => this.#idle?.abort(), { once: true });
    for (;;) {
      const question = ++this.#asked;
      this.#silentSince ??= clock.now();
      const timer = clock.after(timeoutMs, () => call.abort(new Error(`no answer for ${formatMillis(timeoutMs)}`)));
      const { value } = await heights.next().finally(() => timer.cancel());
      [this.#answered, this.#height, this.#silentSince, this.#failure] = [question, value, null, null];
      this.#answers.wake();
      onAnswer(this.problem);
      if ((this.#round?.question ?? 0) <= question && !call.signal.aborted) {
        this.#idle = new AbortController();
        await sleep(IDLE_MS, this.#idle.signal, clock);
        this.#idle = null;
      }
    }
  }

  async #catchUp(question: number): Promise<string | null> {
    const { clock, chain } = this.#modules;
    const { timeoutMs } = this.#options;
    const silence = this.#silence;
    const deadline = new AbortController();
    const { signal } = deadline;
    const timer = clock.after(Math.max(0, timeoutMs - silence), () => deadline.abort());
    try {
      while (this.#answered < question) {
        if (signal.aborted || silence >= timeoutMs) {
          return this.#silent();
        }
        await this.#answers.wait(signal);
      }
      const height = this.#height;
      if (chain.height < height && !this.#isOutOfReach(height)) {
        await chain.waitForBlock(height - 1, signal).catch(() => {
          this.#stuckAt = chain.height;
        });
      }
      return chain.height < height ? this.#behind(height) : null;
    } finally {
      timer.cancel();
    }
  }

  /** How long the committer has left a request unanswered, in milliseconds. */
  get #silence(): number {
    return this.#silentSince === null ? 0 : this.#modules.clock.now() - this.#silentSince;
  }

  #silent(): string {
    const { address, timeoutMs } = this.#options;
    const cause = this.#failure === null ? '' : `: ${this.#failure.reason}`;
    return this.#failure?.kind === 'refused'
      ? `cannot follow the committer ${address}${cause}`
      : `the committer ${address} has not answered for ${formatMillis(timeoutMs)}${cause}`;
  }

  #isOutOfReach(height: number): boolean {
    const own = this.#modules.chain.height;
    return height - own > (this.#stuckAt === own ? 0 : this.#options.maxLag);
  }

  #behind(height: number): string {
    const own = this.#modules.chain.height;
    return `this endorser is behind its committer ${this.#options.address}: height ${own} of ${height}`;
  }
}
