import { peer } from '@hyperledger/fabric-protos';
import { textOfError } from '#base/errorText.ts';
import { type ChaincodeMessage, readChaincodeMessage, readResponse } from '#fabric/protos/shimMessages.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { InFlight } from '#base/inFlight.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import type { ChaincodeMetrics } from '../chaincodeMetrics.ts';
import type { ChaincodeInvocation, ChaincodeResult } from '../chaincodeSupport.ts';
import {
  type BatchOptions,
  errorFor,
  FAILURE,
  nameOf,
  plainMessage,
  readyMessage,
  responseTo,
  transactionMessage,
} from './messages.ts';
import type { Request, RequestModules } from './requestContext.ts';
import { REQUESTS } from './requests.ts';
import type { ShimTransport } from './shimTransport.ts';
import { TransactionContext } from './transactionContext.ts';

const { Type } = peer.ChaincodeMessage;

export interface ShimStreamOptions extends BatchOptions {
  /**
   * Interval of keepalive messages, which keep proxies from closing the connection; 0 disables them. The Node shim exits if it receives
   * one.
   */
  readonly keepaliveMs: number;
}

export interface ShimStreamModules extends RequestModules {
  readonly metrics: ChaincodeMetrics;
  /** Request handlers by message type. Default: the handlers of a peer. */
  readonly requests?: ReadonlyMap<number, Request>;
  /** Registers the chaincode under the ID that it sent. @throws ChaincodeError if it is not expected */
  readonly register: (packageId: string, stream: ShimStream) => void;
  /** The chaincode accepts transactions from now on. */
  readonly ready: (packageId: string, stream: ShimStream) => void;
}

interface RunningTransaction {
  readonly context: TransactionContext;
  readonly startedAt: number;
  readonly resolve: (message: ChaincodeMessage) => void;
  readonly reject: (error: ChaincodeError) => void;
}

/**
 * The peer's end of one chaincode's stream (core/chaincode/handler.go).
 *
 * ```
 * created      REGISTER →                   its ID, which the peer has to expect
 * established  ← REGISTERED, ← READY        with what this peer offers
 * ready        ← INIT, ← TRANSACTION        many at a time, identified by channel and transaction ID
 *                GET_STATE … → ← RESPONSE   one at a time for each of them
 *                COMPLETED →
 * ```
 */
export class ShimStream {
  readonly #options: ShimStreamOptions;
  readonly #modules: ShimStreamModules;
  readonly #transport: ShimTransport;
  readonly #running = new InFlight<string, RunningTransaction>();
  #state: 'created' | 'established' | 'ready' | 'ended' = 'created';
  #packageId = '';
  #lastReceived = 0;
  #closesWhenIdle = false;
  readonly #ended = Promise.withResolvers<void>();
  #endedBy: ChaincodeError | null = null;

  constructor(transport: ShimTransport, options: ShimStreamOptions, modules: ShimStreamModules) {
    this.#transport = transport;
    this.#options = options;
    this.#modules = modules;
  }

  /** Empty until the chaincode has registered. */
  get packageId(): string {
    return this.#packageId;
  }

  get isReady(): boolean {
    return this.#state === 'ready';
  }

  /** Whether the peer, rather than the chaincode, ended the stream. */
  get wasClosed(): boolean {
    return this.#endedBy !== null;
  }

  /** Resolves when the stream has ended, for any reason. */
  get ended(): Promise<void> {
    return this.#ended.promise;
  }

  /**
   * Serves the chaincode until the stream ends.
   * @throws ChaincodeError `protocol` if the chaincode violates the protocol, or the reason passed to `close`; errors of the connection
   */
  async run(): Promise<void> {
    const { keepaliveMs } = this.#options;
    const keepalive = keepaliveMs > 0 ? setInterval(() => this.#sendKeepalive(), keepaliveMs) : null;
    keepalive?.unref();
    try {
      for await (const bytes of this.#transport.messages) {
        this.#lastReceived = performance.now();
        const busy = this.#receive(readChaincodeMessage(bytes));
        if (busy !== null) {
          await busy;
        }
      }
    } catch (error) {
      throw this.#endedBy ?? error;
    } finally {
      if (keepalive !== null) {
        clearInterval(keepalive);
      }
      this.#end(new ChaincodeError('stream_ended', 'chaincode stream terminated'));
      this.#transport.cancel();
    }
    if (this.#endedBy !== null) {
      throw this.#endedBy;
    }
  }

  /** Ends the stream, and fails its running transactions with this error. */
  close(reason: ChaincodeError): void {
    if (this.#state !== 'ended') {
      this.#endedBy = reason;
      this.#end(reason);
      this.#transport.cancel();
    }
  }

  /** Ends the stream as soon as no transaction runs on it. */
  closeWhenIdle(): void {
    this.#closesWhenIdle = true;
    if (this.#running.values().length === 0) {
      this.close(new ChaincodeError('stream_ended', 'chaincode stream terminated'));
    }
  }

  /**
   * Runs one transaction.
   * @throws ChaincodeError `duplicate_tx`, `timeout`, `stream_ended`, `cancelled`, `failed`, `protocol`
   */
  async execute(invocation: ChaincodeInvocation, timeoutMs: number): Promise<ChaincodeResult> {
    const { channelId, txId, name } = invocation;
    const id = contextId(channelId, txId);
    if (this.#running.has(id)) {
      throw new ChaincodeError('duplicate_tx', `error sending: txid: ${txId}(${channelId}) exists`);
    }
    if (this.#state !== 'ready') {
      throw new ChaincodeError('stream_ended', 'error sending: chaincode stream terminated');
    }
    const context = new TransactionContext(invocation);
    let answer: ChaincodeMessage;
    try {
      answer = await this.#runTransaction(id, context, timeoutMs);
    } finally {
      this.#running.delete(id);
      if (this.#closesWhenIdle) {
        this.closeWhenIdle();
      }
      await context.close();
    }
    if (answer.type === Type.ERROR) {
      const text = Buffer.from(answer.payload).toString('utf8');
      throw new ChaincodeError('failed', `${FAILURE}${text}`);
    }
    const event = answer.event === null ? null : { ...answer.event, chaincodeId: name, txId };
    try {
      return { response: readResponse(answer.payload), event };
    } catch (cause) {
      throw new ChaincodeError('protocol', `failed to unmarshal response: ${textOfError(cause)}`, { cause });
    }
  }

  #runTransaction(id: string, context: TransactionContext, timeoutMs: number): Promise<ChaincodeMessage> {
    const { invocation } = context;
    const { signal } = invocation;
    return new Promise((resolve, reject) => {
      const startedAt = performance.now();
      const timer = setTimeout(() => {
        settled();
        reject(new ChaincodeError('timeout', 'error sending: timeout expired while executing transaction'));
        if (this.#lastReceived < startedAt) {
          // Close the stream: the chaincode has sent nothing for any transaction during the whole timeout, so it will not answer the next.
          this.close(
            new ChaincodeError(
              'stream_ended',
              'error sending: chaincode stream terminated: the chaincode does not respond',
            ),
          );
        }
      }, timeoutMs);
      const onAbort = (): void => {
        settled();
        reject(new ChaincodeError('cancelled', 'the caller cancelled the transaction'));
      };
      const settled = (): void => {
        clearTimeout(timer);
        signal.removeEventListener('abort', onAbort);
        this.#running.delete(id);
      };
      if (signal.aborted) {
        onAbort();
        return;
      }
      signal.addEventListener('abort', onAbort);
      this.#running.set(id, {
        context,
        startedAt,
        resolve: (message) => {
          settled();
          resolve(message);
        },
        reject: (error) => {
          settled();
          reject(error);
        },
      });
      void this.#send(transactionMessage(invocation));
    });
  }

  /** @returns null if the next message can follow at once */
  #receive(message: ChaincodeMessage): Promise<void> | null {
    const { type } = message;
    if (type === Type.KEEPALIVE) {
      return null;
    }
    if (this.#state === 'created' && type === Type.REGISTER) {
      return this.#register(message);
    }
    if (this.#state === 'ready') {
      if (type === Type.COMPLETED || type === Type.ERROR) {
        this.#complete(message);
        return null;
      }
      const request = (this.#modules.requests ?? REQUESTS).get(type);
      if (request !== undefined) {
        return this.#answer(message, request);
      }
    }
    throw new ChaincodeError(
      'protocol',
      `[${message.txId}] Fabric side handler cannot handle message (${nameOf(type)}) while in ${this.#state} state`,
    );
  }

  async #register({ payload }: ChaincodeMessage): Promise<void> {
    const packageId = decodeMessage(peer.ChaincodeID, payload, 'protos.ChaincodeID').getName();
    if (packageId === '') {
      throw new ChaincodeError('protocol', 'error in handling register chaincode, chaincodeID name is empty');
    }
    this.#packageId = packageId;
    this.#modules.register(packageId, this);
    this.#state = 'established';
    await this.#send(plainMessage(Type.REGISTERED));
    await this.#send(readyMessage(this.#options));
    if (this.#state === 'established') {
      this.#state = 'ready';
      this.#modules.ready(packageId, this);
    }
  }

  /** Waits for the transaction's pending request, because a chaincode may not have waited for its own writes. */
  #complete(message: ChaincodeMessage): void {
    const transaction = this.#running.get(contextId(message.channelId, message.txId));
    if (transaction === undefined) {
      return;
    }
    const { request } = transaction.context;
    if (request === null) {
      transaction.resolve(message);
    } else {
      void request.then(() => transaction.resolve(message));
    }
  }

  #answer(message: ChaincodeMessage, request: Request): Promise<void> | null {
    const context = this.#running.get(contextId(message.channelId, message.txId))?.context;
    if (context === undefined) {
      // The transaction has ended or never existed. Awaiting the response slows down a chaincode that sends many such requests.
      const what = message.type === Type.INVOKE_CHAINCODE ? 'could not get valid transaction' : 'no ledger context';
      this.#countRequest(message)(false);
      return this.#send(errorFor(message, what));
    }
    // Ignores a second request before the first is answered, as Fabric does. The shims never send one.
    context.request ??= this.#answerOne(message, context, request);
    return null;
  }

  async #answerOne(message: ChaincodeMessage, context: TransactionContext, request: Request): Promise<void> {
    const completed = this.#countRequest(message);
    let answer: Uint8Array;
    let success = false;
    try {
      const payload = await request(message.payload, context, this.#modules);
      answer = responseTo(message, payload);
      success = true;
    } catch (error) {
      answer = errorFor(message, textOfError(error));
    }
    completed(success);
    context.request = null;
    await this.#send(answer);
  }

  /** Counts a received request. @returns the function that counts it as completed */
  #countRequest({ type, channelId }: ChaincodeMessage): (success: boolean) => void {
    const { metrics } = this.#modules;
    const labels = [nameOf(type), channelId, this.#packageId] as const;
    const startedAt = performance.now();
    metrics.shimRequestReceived(...labels);
    return (success) => metrics.shimRequestCompleted(...labels, success, (performance.now() - startedAt) / 1000);
  }

  async #send(message: Uint8Array): Promise<void> {
    if (this.#state === 'ended') {
      return;
    }
    try {
      await this.#transport.send(message);
    } catch (cause) {
      this.close(new ChaincodeError('stream_ended', `error sending: ${textOfError(cause)}`, { cause }));
    }
  }

  #sendKeepalive(): void {
    void this.#send(plainMessage(Type.KEEPALIVE));
  }

  #end(reason: ChaincodeError): void {
    this.#state = 'ended';
    this.#ended.resolve();
    for (const { reject } of this.#running.values()) {
      reject(new ChaincodeError('stream_ended', `error sending: ${reason.message}`, { cause: reason }));
    }
  }
}

/** Joins the IDs with a NUL character, which channel IDs never contain. */
function contextId(channelId: string, txId: string): string {
  return `${channelId}\0${txId}`;
}
