import { common } from '@hyperledger/fabric-protos';
import { LRUCache } from 'lru-cache';
import { hex } from '#base/bytes.ts';
import { getOrMake } from '#base/getOrMake.ts';
import { tryOr } from '#base/tryOr.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import type { CallContext, Method } from '#fabric/grpc/service.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { bytesSize } from '#fabric/protos/blockEncoder.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import { ProtoError, decodedOrNull } from '#fabric/protos/protoError.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { type Party, creatorParty } from '#node/tracing/party.ts';
import type { TransactionStep, Tracer } from '#node/tracing/tracer.ts';
import { inOrder } from './inOrder.ts';
import { broadcastStatus, OrdererError, recordedText, textOfError } from '#fabric/ordering/ordererError.ts';
import type { OrdererMetrics } from './ordererMetrics.ts';
import type { OrderingChain } from './orderingChain.ts';
import type { Registrar } from './registrar.ts';
import { Throttle, type ThrottleOptions } from './throttle.ts';

export interface BroadcastOptions {
  /**
   * Number of messages of one stream that are checked concurrently (FastFabric, O-II). They are ordered and answered in the order of their
   * arrival. With 1, as in Fabric, the next message is processed after the previous one is answered.
   */
  readonly pipeline: number;
  /** Null disables throttling. Only clients with a TLS certificate are limited, as in Fabric. */
  readonly throttling: ThrottleOptions | null;
}

export interface BroadcastModules {
  readonly chains: Pick<Registrar, 'chain' | 'openChain'>;
  readonly tracer: Tracer;
  readonly metrics: OrdererMetrics | null;
  /** Called at most once per stream, because a refusal ends the stream. */
  readonly onRefused?: ((address: string, channelId: string | null, reason: string) => void) | undefined;
}

/** The result of a message. */
interface Answer {
  /** Null for a message without a header, which leaves no record. */
  readonly step: TransactionStep | null;
  readonly status: number;
  /** Null for SUCCESS. */
  readonly error: unknown;
  /** Times from `performance.now()`; `validated` is null if the message failed its checks. */
  readonly at: { readonly started: number; readonly validated: number | null };
}

type ThrottlingKeys = Readonly<Record<'client' | 'organization', string>>;

/** A message that passed its checks, and the function that submits it to its chain. */
interface Checked {
  readonly chain: OrderingChain;
  readonly submit: () => Promise<void>;
}

/**
 * `/orderer.AtomicBroadcast/Broadcast` (Fabric, `orderer/common/broadcast`).
 *
 * ```
 * bytes        an envelope with a channel header                 trace broadcast.request
 *   │          channel, class of message
 *   │          size, expiry, signature, Writers policy           messageProcessor.ts, creatorCheck.ts
 *   │          update: the configuration that it leads to        messageProcessor.ts, maintenanceFilter.ts
 *   │  - - -   from here on in the order of the stream
 *   │          room in the chain's queue
 *   ▼          accepted by the consenter                         consensus/
 * answer       status                                            trace broadcast.response
 * ```
 *
 * An answer other than SUCCESS ends the stream, as in Fabric.
 */
export class Broadcast {
  readonly method: Method;
  readonly #options: BroadcastOptions;
  readonly #modules: BroadcastModules;
  readonly #clients: Throttle | null;
  readonly #organizations: Throttle | null;
  readonly #keys = new LRUCache<string, ThrottlingKeys>({ max: 1000 });

  constructor(options: BroadcastOptions, modules: BroadcastModules) {
    this.#options = options;
    this.#modules = modules;
    const { throttling } = options;
    this.#clients = throttling === null ? null : new Throttle(throttling);
    this.#organizations = throttling === null ? null : new Throttle(throttling);
    this.method = { kind: 'stream', handle: (requests, context) => this.#handle(requests, context) };
  }

  close(): void {
    this.#clients?.close();
    this.#organizations?.close();
  }

  async *#handle(requests: AsyncIterable<Uint8Array>, context: CallContext): AsyncGenerator<Uint8Array, void> {
    let before: Promise<void> = Promise.resolve();
    const process = (bytes: Uint8Array): Promise<Answer> => {
      const turn = before;
      const handedOver = Promise.withResolvers<void>();
      before = handedOver.promise;
      return this.#process(bytes, context, turn, handedOver.resolve);
    };
    const admitted = this.#clients === null ? requests : this.#limited(requests, context);
    for await (const answer of inOrder(admitted, process, this.#options.pipeline)) {
      this.#record(answer);
      if (answer.error !== null) {
        this.#modules.onRefused?.(context.address, answer.step?.channelId ?? null, recordedText(answer.error));
      }
      yield answer.error === null ? SUCCESS : responseOf(answer.status, textOfError(answer.error));
      if (answer.status !== common.Status.SUCCESS) {
        return;
      }
    }
  }

  /** @param turn resolves when the previous message was submitted @param passOn called when this message was submitted */
  async #process(bytes: Uint8Array, context: CallContext, turn: Promise<void>, passOn: () => void): Promise<Answer> {
    const started = performance.now();
    const envelope = readEnvelope(bytes);
    const step = stepOf(envelope, context);
    if (step !== null) {
      this.#modules.tracer.broadcastRequest(step);
    }
    let validated: number | null = null;
    let error: unknown = null;
    try {
      const { chain, submit } = await this.#check(envelope);
      validated = performance.now();
      await turn;
      await chain.consenter.waitReady();
      const accepted = submit();
      passOn();
      await accepted;
    } catch (cause) {
      error = cause;
    }
    const status = error === null ? common.Status.SUCCESS : broadcastStatus(error);
    return { step, status, error, at: { started, validated } };
  }

  /** Called when the response is sent, so that records and responses of a stream have the same order. */
  #record({ step, status, error, at: { started, validated } }: Answer): void {
    const ended = performance.now();
    const chain = step === null ? null : this.#modules.chains.chain(step.channelId);
    this.#modules.metrics?.broadcast(
      {
        // Do not label with the name of a nonexistent channel, because each such name would create a new series.
        channel: step !== null && chain !== null ? step.channelId : 'unknown',
        type: step?.type !== undefined && Object.hasOwn(common.HeaderType, step.type) ? step.type : 'unknown',
        status: STATUS_NAMES.get(status) ?? String(status),
      },
      {
        validate: ((validated ?? ended) - started) / 1000,
        enqueue: validated === null ? null : (ended - validated) / 1000,
      },
    );
    if (step !== null) {
      const isById = step.type !== 'CONFIG_UPDATE' && chain?.bundle?.orderer?.capabilities.orderById === true;
      this.#modules.tracer.broadcastResponse({
        ...step,
        status,
        durationUs: Math.round((ended - started) * 1000),
        ...(error === null ? isById && { orderById: true } : { error: recordedText(error) }),
      });
    }
  }

  async #check(envelope: EnvelopeView): Promise<Checked> {
    const { channelHeader } = headerOf(envelope);
    const chain = this.#modules.chains.openChain(channelHeader.channel);
    const { processor } = chain;
    switch (processor.classify(channelHeader)) {
      case 'config':
        throw new OrdererError('unsupported_type', 'message is of type that cannot be processed directly');
      case 'unsupported':
        throw new OrdererError('unsupported_type', 'message is of type that is no longer supported');
      case 'config_update': {
        // Only the consenter that validated the update may order it. If it has been replaced meanwhile, it refuses the update.
        const { consenter } = chain;
        const config = await processor.processConfigUpdate(envelope, { origin: 'request' });
        return { chain, submit: () => consenter.configure(config.envelope, config.sequence) };
      }
      default: {
        const sequence = await processor.processNormal(envelope, 'request');
        return { chain, submit: () => chain.consenter.order(envelope, sequence) };
      }
    }
  }

  async *#limited(requests: AsyncIterable<Uint8Array>, context: CallContext): AsyncGenerator<Uint8Array, void> {
    const keys = this.#throttlingKeys(context);
    for await (const request of requests) {
      if (keys !== null) {
        await this.#clients?.limit(keys.client, context.signal);
        await this.#organizations?.limit(keys.organization, context.signal);
      }
      yield request;
    }
  }

  /** Keys for the certificate's holder and for its issuer, which represents the organisation. */
  #throttlingKeys({ certificate }: CallContext): ThrottlingKeys | null {
    if (certificate === null) {
      return null;
    }
    const client = hex(certificate.hash);
    const create = () => ({ client, organization: organizationOf(certificate.der) });
    return getOrMake<string, ThrottlingKeys>(this.#keys, client, create);
  }
}

const STATUS_NAMES: ReadonlyMap<number, string> = new Map(
  Object.entries(common.Status).map(([name, number]) => [number as number, name]),
);
/** Maximum length of a name that the client chose. */
const MAX_RECORDED = 256;
const SUCCESS = responseOf(common.Status.SUCCESS, '');

function responseOf(status: number, info: string): Uint8Array {
  return new WireWriter().number(1, status).string(2, info).finish();
}

/**
 * The envelope as the block will contain it: only payload and signature, because only these count towards its size.
 * @throws RpcError INTERNAL for bytes that are not an envelope, as gRPC in a Go server responds
 */
function readEnvelope(bytes: Uint8Array): EnvelopeView {
  const plain =
    bytes.constructor === Uint8Array ? bytes : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const envelope = EnvelopeView.fromBytes(plain);
  try {
    const { payloadBytes, signature } = envelope;
    const sizes = [payloadBytes, signature].map((part) => (part.length === 0 ? 0 : 1 + bytesSize(part)));
    const size = (sizes[0] as number) + (sizes[1] as number);
    if (size === plain.length) {
      return envelope;
    }
    return EnvelopeView.fromBytes(new WireWriter().bytes(1, payloadBytes).bytes(2, signature).finish());
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw new RpcError('INTERNAL', `grpc: failed to unmarshal the received message: ${cause.message}`, { cause });
    }
    throw cause;
  }
}

function headerOf(envelope: EnvelopeView): EnvelopeView {
  try {
    void envelope.channelHeader;
    return envelope;
  } catch (cause) {
    if (!(cause instanceof ProtoError)) {
      throw cause;
    }
    const reason = cause.code === 'missing' ? 'header not set' : cause.message;
    throw new OrdererError('malformed', `could not determine channel ID: ${reason}`, { cause });
  }
}

/** The message's details for its trace records; null if it has no header. */
function stepOf(envelope: EnvelopeView, { address, traceparent }: CallContext): TransactionStep | null {
  return decodedOrNull(() => {
    const { channel, txId, typeName } = envelope.channelHeader;
    return {
      channelId: channel.slice(0, MAX_RECORDED),
      txId: txId.slice(0, MAX_RECORDED),
      type: typeName,
      caller: callerOf(envelope, address),
      traceparent,
    };
  });
}

function callerOf(envelope: EnvelopeView, address: string): Party {
  const party = decodedOrNull(() => envelope.creator && creatorParty(envelope.creator, address));
  return party ?? { address };
}

function organizationOf(der: Uint8Array): string {
  return tryOr(() => Buffer.from(Certificate.fromDer(der).rawIssuer).toString('base64'), '');
}
