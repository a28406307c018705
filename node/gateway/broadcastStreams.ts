import { common, orderer } from '@hyperledger/fabric-protos';
import type { ClientStream, GrpcClient } from '#fabric/grpc/client.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';

const BROADCAST = '/orderer.AtomicBroadcast/Broadcast';
/** Half of the default of `BroadcastPreAuth`, above which an orderer refuses streams whose first message it has not read yet. */
const MAX_UNANSWERED_STREAMS = 32;

/** Gets a stream that another transaction has finished with, or null to open one. */
type Waiter = (stream: ClientStream | null) => void;

/**
 * The Broadcast streams to one orderer. Each transaction has a stream to itself, because a refusal ends the stream. A burst must not open
 * all its streams at once, so the later transactions wait for an answer, and then take over that stream or open a further one.
 */
export class BroadcastStreams {
  readonly #client: GrpcClient;
  /** Oldest first. */
  readonly #waiting = new Set<Waiter>();
  /** New streams, which the orderer has not answered yet. */
  #unanswered = 0;

  constructor(client: GrpcClient) {
    this.#client = client;
  }

  /** @returns null if the orderer ends the stream without an answer @throws RpcError, ProtoError; anything once the signal is aborted */
  async send(transaction: Uint8Array, signal: AbortSignal): Promise<orderer.BroadcastResponse | null> {
    signal.throwIfAborted();
    let used: ClientStream | null = null;
    if (this.#unanswered < MAX_UNANSWERED_STREAMS) {
      this.#unanswered++;
    } else {
      used = await this.#turn(signal);
    }
    try {
      return await this.#exchange(used ?? this.#client.stream(BROADCAST), transaction, signal);
    } finally {
      if (used === null && !this.#passOn(null)) {
        this.#unanswered--;
      }
    }
  }

  async #exchange(
    stream: ClientStream,
    transaction: Uint8Array,
    signal: AbortSignal,
  ): Promise<orderer.BroadcastResponse | null> {
    const cancel = (): void => stream.cancel();
    signal.addEventListener('abort', cancel, { once: true });
    let response: orderer.BroadcastResponse | null = null;
    try {
      signal.throwIfAborted();
      await stream.send(transaction);
      const { done, value } = await stream[Symbol.asyncIterator]().next();
      response = done === true ? null : decodeMessage(orderer.BroadcastResponse, value, 'orderer.BroadcastResponse');
      return response;
    } finally {
      signal.removeEventListener('abort', cancel);
      if (response?.getStatus() !== common.Status.SUCCESS || signal.aborted || !this.#passOn(stream)) {
        stream.end();
      }
    }
  }

  #turn(signal: AbortSignal): Promise<ClientStream | null> {
    const { promise, resolve, reject } = Promise.withResolvers<ClientStream | null>();
    const leave = (): void => {
      this.#waiting.delete(waiter);
      reject(signal.reason);
    };
    const waiter: Waiter = (stream) => {
      signal.removeEventListener('abort', leave);
      resolve(stream);
    };
    signal.addEventListener('abort', leave, { once: true });
    this.#waiting.add(waiter);
    return promise;
  }

  /** @returns false if nobody waits */
  #passOn(stream: ClientStream | null): boolean {
    const [next] = this.#waiting;
    if (next !== undefined) {
      this.#waiting.delete(next);
      next(stream);
    }
    return next !== undefined;
  }
}
