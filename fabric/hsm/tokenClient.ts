import { type ChildProcess, fork } from 'node:child_process';
import { NO_DEBUGGER_SIGNAL } from '#base/nodeFlags.ts';
import { formatMillis } from '#base/duration.ts';
import type { Clock } from '#base/clock.ts';
import { HsmError } from './hsmError.ts';
import { type KeyAddress, MAX_SESSIONS } from './token.ts';
import type { TokenAnswer, TokenRequest, TokenResult } from './tokenProcess.ts';

export const ANSWER_MS = 30_000;
const LOGOUT_MS = 3000;

/**
 * A token, reached through a process of its own. A vendor's library may block, hang or crash, and some recover only when they are loaded
 * again. A thread could not be ended within such a call.
 */
export class TokenClient {
  /** Resolves with the reason once the process has ended. */
  readonly ended: Promise<HsmError>;
  readonly #child: ChildProcess;
  readonly #clock: Clock;
  readonly #waiting = new Map<number, (answer: TokenAnswer | HsmError) => void>();
  #lastId = 0;
  #end: HsmError | null = null;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#child = fork(new URL('./tokenProcess.ts', import.meta.url), {
      execArgv: [NO_DEBUGGER_SIGNAL],
      env: { ...process.env, UV_THREADPOOL_SIZE: String(MAX_SESSIONS) },
      // Discard the output, because programs read a node's output, and a library's debug output may contain the PIN.
      stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    });
    this.#child.on('message', (answer: TokenAnswer) => this.#waiting.get(answer.id)?.(answer));
    this.ended = new Promise((resolve) => {
      const end = (how: string): void => {
        const reason = (this.#end ??= new HsmError('unavailable', `the process of the PKCS#11 library ${how}`));
        this.#waiting.forEach((settle) => settle(reason));
        resolve(reason);
      };
      this.#child.on('error', (error) => end(`failed: ${error.message}`));
      this.#child.on('exit', (status, signal) => end(`has ended with ${signal ?? `status ${status}`}`));
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** The PIN travels through a pipe, where other users cannot read it. @returns how many signatures may be made at once @throws HsmError */
  async open(address: KeyAddress): Promise<number> {
    return ((await this.#request({ open: address })) as { readonly sessions: number }).sessions;
  }

  /** @returns R and S, each in half of the bytes @throws HsmError */
  async sign(digest: string): Promise<Buffer> {
    return Buffer.from(((await this.#request({ digest })) as { readonly signature: string }).signature, 'hex');
  }

  /** Logs out and ends the process, by force if it does not react. */
  async close(): Promise<void> {
    if (this.#child.connected) {
      this.#child.disconnect();
    }
    const timer = this.#clock.after(LOGOUT_MS, () => this.#child.kill('SIGKILL'));
    await this.ended;
    timer.cancel();
  }

  #request(request: TokenRequest): Promise<TokenResult> {
    if (this.#end !== null) {
      return Promise.reject(this.#end);
    }
    const id = ++this.#lastId;
    return new Promise((resolve, reject) => {
      const timer = this.#clock.after(ANSWER_MS, () => {
        this.#end ??= new HsmError('unavailable', `no answer within ${formatMillis(ANSWER_MS)}`);
        this.#child.kill('SIGKILL');
      });
      this.#waiting.set(id, (answer) => {
        timer.cancel();
        this.#waiting.delete(id);
        if ('code' in answer) {
          reject(new HsmError(answer.code, answer.message));
        } else {
          resolve(answer);
        }
      });
      // If it cannot be sent, the process has ended or is ending, which settles the request.
      this.#child.send({ id, ...request }, () => {});
    });
  }
}
