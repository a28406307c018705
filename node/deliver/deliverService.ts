import { common } from '@hyperledger/fabric-protos';
import { isConfigBlock } from '#fabric/validation/envelopeForm.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import type { Party } from '#node/tracing/party.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import type { Chain, Chains } from './chain.ts';
import type { DataType, DeliverMetrics } from './deliverMetrics.ts';
import { headerResponse, statusResponse } from '#fabric/client/deliverResponse.ts';
import { readSeek, type Seek, startOf, stopOf } from './seek.ts';
import { checkEnvelope, type CheckedEnvelope } from './checkEnvelope.ts';
import { type Authorize, identityOf, SessionAccess } from './sessionAccess.ts';

const { SUCCESS, BAD_REQUEST, FORBIDDEN, NOT_FOUND, SERVICE_UNAVAILABLE } = common.Status;

export interface DeliverOptions {
  /** Maximum difference between a client's clock and ours. Default 15 minutes, as Fabric's `authentication.timewindow`. */
  readonly timeWindowMs?: number;
  /** Whether clients must have a TLS certificate, and bind their requests to it. Default false. */
  readonly mutualTls?: boolean;
  /** Whether a session ends when the client's certificate expires. Default true. */
  readonly expirationCheck?: boolean;
  /** Interval of the health checks of a chain while a client waits for its next block. Default one second. */
  readonly failurePollMs?: number;
}

export interface DeliverModules {
  readonly chains: Chains;
  readonly tracer: Tracer;
  readonly metrics?: DeliverMetrics;
  /** Milliseconds since 1970. */
  readonly now?: () => number;
  /** Called with the reason when a request is rejected. */
  readonly onRefused?: (address: string, channelId: string | null, reason: string) => void;
}

/** The parts that differ between the methods of a Deliver service. */
export interface Delivery {
  readonly dataType: DataType;
  readonly authorize: Authorize;
  /** Encodes one block for the client, as a serialised `DeliverResponse`. */
  respond(block: BlockView, chain: Chain, signed: SignedData): Uint8Array | Promise<Uint8Array>;
  /** Records a block that was sent to a node. Default: as `deliver.send`. */
  readonly trace?: Tracer['deliverSend'];
  readonly admission?: Admission;
}

/** Decides whether the node has room for one stream. A stream without room ends with SERVICE_UNAVAILABLE. */
export interface Admission {
  /** Called for an authorised request, and again before each of its blocks. */
  admits(bundle: Chain['bundle'], signed: SignedData, headersOnly: boolean): Promise<boolean>;
  /** Called after a request has succeeded. @returns whether the stream may wait for the next one */
  awaitRequest(): Promise<boolean>;
}

/**
 * Delivers blocks: the handler behind every Deliver method of peers and orderers (Fabric, common/deliver).
 *
 * A client sends a signed seek request and receives blocks, then a status. After SUCCESS it may send the next seek request. A block is read
 * and encoded when the connection has accepted the previous one, so that a slow reader keeps one block in memory and does not block others.
 * Blocks that several readers request at the same time are encoded once.
 */
export class DeliverService {
  readonly #options: Required<DeliverOptions>;
  readonly #modules: DeliverModules;
  readonly #now: () => number;

  constructor(options: DeliverOptions, modules: DeliverModules) {
    this.#options = {
      timeWindowMs: options.timeWindowMs ?? 15 * 60_000,
      mutualTls: options.mutualTls ?? false,
      expirationCheck: options.expirationCheck ?? true,
      failurePollMs: options.failurePollMs ?? 1000,
    };
    this.#modules = modules;
    this.#now = modules.now ?? Date.now;
  }

  /** Yields the responses to the seek requests of one call. @throws RpcError if a message is not an envelope, or the call has ended */
  async *handle(
    delivery: Delivery,
    requests: AsyncIterable<Uint8Array>,
    context: CallContext,
  ): AsyncGenerator<Uint8Array, void> {
    const { metrics } = this.#modules;
    metrics?.streamsOpened.inc();
    try {
      for await (const request of requests) {
        refuseGarbage(request);
        const status = yield* this.#answer(delivery, request, context);
        yield statusResponse(status);
        if (status !== SUCCESS) {
          return;
        }
        if ((await delivery.admission?.awaitRequest()) === false) {
          yield statusResponse(SERVICE_UNAVAILABLE);
          return;
        }
      }
    } finally {
      metrics?.streamsClosed.inc();
    }
  }

  async *#answer(delivery: Delivery, request: Uint8Array, context: CallContext): AsyncGenerator<Uint8Array, number> {
    const refuse = (channelId: string | null, reason: string): void =>
      this.#modules.onRefused?.(context.address, channelId, reason);
    const envelope = checkEnvelope(request, context, this.#options, this.#now());
    if (typeof envelope === 'string') {
      refuse(null, envelope);
      return BAD_REQUEST;
    }
    const { channelId } = envelope;
    const chain = this.#modules.chains.chain(channelId);
    if (chain === null) {
      refuse(channelId, 'channel not found');
      return NOT_FOUND;
    }
    const { metrics } = this.#modules;
    const labels = {
      channel: channelId,
      filtered: String(delivery.dataType === 'filtered_block'),
      data_type: delivery.dataType,
    };
    metrics?.requestsReceived.inc(labels);
    let status: number = common.Status.INTERNAL_SERVER_ERROR;
    try {
      status = yield* this.#deliver(delivery, chain, envelope, context, {
        refuse: (reason) => refuse(channelId, reason),
        sent: () => metrics?.blocksSent.inc(labels),
      });
      return status;
    } finally {
      metrics?.requestsCompleted.inc({ ...labels, success: String(status === SUCCESS) });
    }
  }

  async *#deliver(
    delivery: Delivery,
    chain: Chain,
    { channelId, signed, data }: CheckedEnvelope,
    context: CallContext,
    tell: { readonly refuse: (reason: string) => void; readonly sent: () => void },
  ): AsyncGenerator<Uint8Array, number> {
    const no = (status: number, reason: string): number => {
      tell.refuse(reason);
      return status;
    };
    const seek = seekOf(data);
    if (typeof seek === 'string') {
      return no(BAD_REQUEST, seek);
    }
    const failure = (): string | null => (seek.bestEffort ? null : outageOf(chain));
    if (failure() !== null) {
      return no(SERVICE_UNAVAILABLE, `the chain is unavailable: ${failure()}`);
    }
    const access = new SessionAccess(
      { signed, expirationCheck: this.#options.expirationCheck },
      { chain, authorize: delivery.authorize, now: this.#now },
    );
    const denied = await access.denialReason();
    if (denied !== null) {
      return no(FORBIDDEN, denied);
    }
    // The admission logs a full pool itself, at a limited rate.
    const admits = () => delivery.admission?.admits(chain.bundle, signed, seek.headersOnly);
    if ((await admits()) === false) {
      return SERVICE_UNAVAILABLE;
    }
    if (seek.start === null || seek.stop === null) {
      return no(BAD_REQUEST, 'seekInfo with missing start or stop');
    }
    const start = startOf(seek.start, chain);
    if (start === null) {
      return no(NOT_FOUND, 'the start block does not exist');
    }
    const stop = stopOf(seek.stop, { position: seek.start, number: start }, chain);
    if (stop === null) {
      return no(BAD_REQUEST, `start number ${start} is greater than the stop number`);
    }
    const receiver: Party = { ...partyOf(signed), address: context.address };
    // Records deliveries to nodes only. Applications that listen receive committed blocks, and do not pass transactions on.
    const isNode = receiver.identity?.role !== 'client' && receiver.identity?.role !== 'admin';
    for (let number = start; ; number++) {
      if (seek.failIfNotReady && number >= chain.height) {
        return no(NOT_FOUND, `block ${number} does not exist yet`);
      }
      const block = await this.#next(chain, number, seek.bestEffort, context.signal);
      if (block === null) {
        return no(SERVICE_UNAVAILABLE, failure() ?? `failed to read block ${number}`);
      }
      const revoked = await access.denialReason();
      if (revoked !== null) {
        return no(FORBIDDEN, revoked);
      }
      if ((await admits()) === false) {
        return SERVICE_UNAVAILABLE;
      }
      const isHeader = seek.headersOnly && !isConfigBlock(block);
      const response = isHeader ? headerResponse(block) : await delivery.respond(block, chain, signed);
      // A header contains no transactions, so its delivery is not recorded.
      const isRecorded = isNode && !isHeader;
      if (isRecorded && delivery.trace !== undefined) {
        delivery.trace(channelId, block, receiver);
      } else if (isRecorded) {
        this.#modules.tracer.deliverSend(channelId, block, receiver);
      }
      tell.sent();
      yield response;
      if (number === stop) {
        return SUCCESS;
      }
    }
  }

  /** Null if the chain has failed or was closed. @throws RpcError if the call has ended */
  async #next(chain: Chain, number: number, bestEffort: boolean, signal: AbortSignal): Promise<BlockView | null> {
    if (number >= chain.height && !(await this.#comes(chain, number, bestEffort, signal))) {
      return null;
    }
    throwIfOver(signal);
    if (!bestEffort && outageOf(chain) !== null) {
      return null;
    }
    return chain.block(number).catch(() => null);
  }

  async #comes(chain: Chain, number: number, bestEffort: boolean, signal: AbortSignal): Promise<boolean> {
    // Avoid AbortSignal.any, because it would leak memory on the call's signal with every block.
    const waiting = new AbortController();
    const stop = (): void => waiting.abort();
    signal.addEventListener('abort', stop, { once: true });
    const poll = bestEffort
      ? null
      : setInterval(() => {
          if (outageOf(chain) !== null) {
            stop();
          }
        }, this.#options.failurePollMs);
    try {
      throwIfOver(signal);
      await chain.waitForBlock(number, waiting.signal);
      return true;
    } catch {
      throwIfOver(signal);
      return false;
    } finally {
      signal.removeEventListener('abort', stop);
      clearInterval(poll ?? undefined);
    }
  }
}

function outageOf(chain: Chain): string | null {
  return chain.failure ?? chain.unavailable ?? null;
}

/** Ends the call with UNKNOWN, as Go's handler does, and not with the client's reason, because call metrics distinguish these statuses. */
function throwIfOver(signal: AbortSignal): void {
  if (signal.aborted) {
    throw new RpcError('UNKNOWN', 'context finished before block retrieved', { cause: signal.reason });
  }
}

/** Responds as gRPC in Go does to bytes that are not the method's message. */
function refuseGarbage(request: Uint8Array): void {
  try {
    void EnvelopeView.fromBytes(request).message;
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw new RpcError('INTERNAL', `grpc: failed to unmarshal the received message: ${cause.message}`, { cause });
    }
    throw cause;
  }
}

function seekOf(data: Uint8Array): Seek | string {
  try {
    return readSeek(data);
  } catch (error) {
    if (error instanceof ProtoError) {
      return `malformed seekInfo payload: ${error.message}`;
    }
    throw error;
  }
}

function partyOf(signed: SignedData): Party {
  const identity = identityOf(signed.identity);
  return identity === null ? {} : { identity };
}
