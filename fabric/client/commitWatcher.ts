import { sleep } from '#base/clock.ts';
import { textOfError } from '#base/errorText.ts';
import type { Signer } from '#fabric/crypto/sign.ts';
import { deliverFilteredBlocks } from './deliverClient.ts';
import type { GrpcClient } from '#fabric/grpc/client.ts';
import { validationCodeName } from '#fabric/protos/enumNames.ts';
import { callError } from './call.ts';
import { ClientError } from './clientError.ts';
import { orAborted } from '#base/race.ts';

export interface CommitStatus {
  readonly txId: string;
  readonly block: number;
  /** `TxValidationCode`. */
  readonly code: number;
  readonly codeName: string;
}

export interface CommitWatcherOptions {
  readonly channelId: string;
  /** Delay before it reconnects to the peer. Default 500. */
  readonly retryMs?: number;
}

export interface CommitWatcherModules {
  readonly client: GrpcClient;
  readonly signer: Signer;
}

/**
 * Receives the blocks of one peer and resolves the calls that wait for a commit status. After a lost connection it resumes with the
 * next block, so that it misses no transaction.
 */
export class CommitWatcher {
  readonly #options: CommitWatcherOptions;
  readonly #modules: CommitWatcherModules;
  readonly #waiting = new Map<string, (status: CommitStatus) => void>();
  readonly #stop = new AbortController();
  readonly #ready = Promise.withResolvers<void>();
  #next: number | null = null;
  #lastError: unknown = null;
  readonly #running: Promise<void>;

  constructor(options: CommitWatcherOptions, modules: CommitWatcherModules) {
    this.#options = options;
    this.#modules = modules;
    this.#ready.promise.catch(() => {});
    this.#running = this.#listen();
  }

  /** Number of the next expected block; null before the first. */
  get height(): number | null {
    return this.#next;
  }

  /**
   * Resolves when blocks arrive. Transactions that are sent from then on will be seen.
   * @throws the signal's reason, or the peer's last error if there was one
   */
  async ready(signal: AbortSignal): Promise<void> {
    await this.#orReason(this.#ready.promise, signal, null);
  }

  /**
   * Resolves when a block with the transaction is committed. Call this before sending the transaction.
   * @throws the signal's reason, with the peer's last error, if there was one, as the cause of its cause
   */
  async commitStatus(txId: string, signal: AbortSignal): Promise<CommitStatus> {
    const { promise, resolve } = Promise.withResolvers<CommitStatus>();
    this.#waiting.set(txId, resolve);
    try {
      return await this.#orReason(promise, signal, txId);
    } finally {
      this.#waiting.delete(txId);
    }
  }

  async close(): Promise<void> {
    this.#stop.abort(new ClientError('call', 'closed'));
    await this.#running;
  }

  async #orReason<T>(promise: Promise<T>, signal: AbortSignal, txId: string | null): Promise<T> {
    try {
      return await orAborted(promise, signal);
    } catch (cause) {
      if (this.#lastError === null) {
        throw cause;
      }
      const { address } = this.#modules.client;
      throw new ClientError('call', `${address}: failed to receive blocks: ${textOfError(this.#lastError)}`, {
        address,
        ...(txId === null ? {} : { txId }),
        cause,
      });
    }
  }

  async #listen(): Promise<void> {
    const { signal } = this.#stop;
    const { client, signer } = this.#modules;
    const { channelId, retryMs = 500 } = this.#options;
    while (!signal.aborted) {
      try {
        // Start at the newest block. It arrives at once, which shows that later blocks will arrive too.
        const from = this.#next ?? 'newest';
        for await (const block of deliverFilteredBlocks({ channelId, from, client, signer, signal })) {
          this.#next = block.getNumber() + 1;
          this.#lastError = null;
          this.#ready.resolve();
          for (const transaction of block.getFilteredTransactionsList()) {
            const txId = transaction.getTxid();
            const code = transaction.getTxValidationCode();
            const status = { txId, block: block.getNumber(), code, codeName: validationCodeName(code) };
            this.#waiting.get(txId)?.(status);
          }
        }
      } catch (error) {
        this.#lastError = signal.aborted ? this.#lastError : callError(error, { address: client.address });
      }
      await sleep(retryMs, signal);
    }
    this.#ready.reject(signal.reason);
  }
}
