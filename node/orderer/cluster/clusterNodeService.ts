import { formatMillis } from '#base/duration.ts';
import { orAborted } from '#base/race.ts';
import { tryOr } from '#base/tryOr.ts';
import { Certificate } from '#fabric/crypto/certificate.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext, GrpcService } from '#fabric/grpc/service.ts';
import { hostOf } from '#base/address.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { BftChannel } from './bftChannel.ts';
import type { ClusterLog } from './clusterLog.ts';
import type { ClusterMetrics } from './clusterMetrics.ts';
import { MAX_CHANNEL_LENGTH, stepService } from './clusterService.ts';
import { isBoundTo, isSignedBy } from './nodeAuthentication.ts';
import { type AuthRequest, decodeNodeStepRequest } from './nodeStepRequest.ts';

/**
 * Maximum number of streams of one member in one channel. A member needs two, and two more while the streams of a broken connection linger.
 * Each stream buffers messages, so opening another one ends the oldest.
 */
const MAX_STREAMS = 4;

export interface ClusterNodeServiceModules {
  readonly channels: ReadonlyMap<string, BftChannel>;
  readonly metrics: ClusterMetrics | null;
  readonly log: ClusterLog;
  readonly now: () => number;
}

/** The sender that a stream's first message has authenticated. */
interface Sender {
  readonly channel: string;
  readonly id: number;
  /** `keyOf` the certificate that has verified its signature. */
  readonly key: string;
}

/**
 * `orderer.ClusterNodeService`. A sender is the member whose enrolment key has signed the first message of the stream.
 * @param timeWindowMs how far the time in that message may be from this orderer's
 */
export function clusterNodeService(timeWindowMs: number, modules: ClusterNodeServiceModules): GrpcService {
  const receiver = new Receiver(timeWindowMs, modules);
  return stepService('orderer.ClusterNodeService', modules.metrics, (...call) => receiver.receive(...call));
}

class Receiver {
  readonly #timeWindowMs: number;
  readonly #modules: ClusterNodeServiceModules;
  /** By channel and sender, oldest first. */
  readonly #streams = new Map<string, Set<AbortController>>();

  constructor(timeWindowMs: number, modules: ClusterNodeServiceModules) {
    this.#timeWindowMs = timeWindowMs;
    this.#modules = modules;
  }

  async receive(requests: AsyncIterable<Uint8Array>, context: CallContext): Promise<void> {
    const iterator = requests[Symbol.asyncIterator]();
    const first = await iterator.next();
    if (first.done === true) {
      return;
    }
    const sender = await this.#authenticate(first.value, context);
    const name = `${sender.channel} ${sender.id}`;
    const streams = this.#streams.get(name) ?? new Set();
    const own = new AbortController();
    this.#streams.set(name, streams.add(own));
    if (streams.size > MAX_STREAMS) {
      const [oldest] = streams;
      streams.delete(oldest as AbortController);
      oldest?.abort(new RpcError('RESOURCE_EXHAUSTED', `node ${sender.id} has opened ${MAX_STREAMS} newer streams`));
    }
    // This signal also ends a call whose handler is waiting for room.
    const signal = AbortSignal.any([own.signal, context.signal]);
    try {
      await orAborted(this.#deliver(iterator, sender, context, signal), signal);
    } finally {
      if (streams.delete(own) && streams.size === 0) {
        this.#streams.delete(name);
      }
    }
  }

  async #deliver(
    requests: AsyncIterator<Uint8Array>,
    { channel: channelId, id, key }: Sender,
    { shownCertificate = null, address }: CallContext,
    signal: AbortSignal,
  ): Promise<void> {
    const { channels, log } = this.#modules;
    const certificate = shownCertificate === null ? null : Certificate.fromDer(shownCertificate.der);
    const endpoint = hostOf(address);
    for (let next = await requests.next(); next.done !== true; next = await requests.next()) {
      signal.throwIfAborted();
      // Looked up for each message, because chains restart and members change during a stream.
      const channel = channels.get(channelId);
      if (channel === undefined) {
        throw new OrdererError('channel_not_found', `channel ${channelId} doesn't exist`);
      }
      const member = channel.member(id);
      if (member?.key !== key) {
        throw new OrdererError('permission_denied', `stream is stale: node ${id} was removed or has a new key`);
      }
      const request = decodeNodeStepRequest(next.value);
      if (request === null || request.kind === 'auth') {
        throw new OrdererError('malformed', 'message is neither a Submit nor a Consensus request');
      }
      member.link.connection.heard();
      if (certificate !== null) {
        log.checkExpiry(certificate, 'client', channelId, endpoint);
      }
      const { handler } = channel;
      const room =
        request.kind === 'consensus' ? handler.onConsensus(id, request.payload) : handler.onSubmit(id, request.payload);
      if (room !== undefined) {
        await room;
      }
    }
  }

  /** As in Fabric, only the log has the reason of a refusal, so that strangers learn nothing about channels. */
  async #authenticate(bytes: Uint8Array, context: CallContext): Promise<Sender> {
    const request = tryOr(() => decodeNodeStepRequest(bytes), null);
    const auth = request?.kind === 'auth' ? request.auth : null;
    const result =
      auth === null ? 'its first message is not an authentication request' : await this.#check(auth, context);
    if (typeof result !== 'string') {
      return result;
    }
    const remote = { channel: auth?.channel.slice(0, MAX_CHANNEL_LENGTH) ?? '', endpoint: hostOf(context.address) };
    this.#modules.log.warn(remote, `refused a cluster stream: ${result}`);
    throw new RpcError('UNAUTHENTICATED', 'access denied');
  }

  /** @returns the sender, or why it is refused */
  async #check(auth: AuthRequest, { connection }: CallContext): Promise<Sender | string> {
    const { from, to } = auth;
    const channel = this.#modules.channels.get(auth.channel);
    if (channel === undefined || channel.self === null) {
      return 'this orderer is not a BFT consenter of the channel. That is expected while it joins or catches up';
    }
    const member = channel.member(from);
    if (member === undefined) {
      return `node ${from} is not another consenter of the channel. That is expected if it was just added or removed`;
    }
    if (to !== channel.self) {
      return `it is meant for node ${to}, but this orderer is node ${channel.self}. Check the endpoints in the channel's consenter mapping`;
    }
    if (connection === undefined || !isBoundTo(auth, connection)) {
      return 'it was not signed for this TLS connection. Consenters need TLS, and no proxy between them may terminate it';
    }
    if (!(await isSignedBy(auth, member.certificate.publicKey))) {
      return `it is not signed by node ${from}. Compare that orderer's enrolment certificate with the channel's consenter mapping`;
    }
    if (Math.abs(this.#modules.now() - auth.seconds * 1000) > this.#timeWindowMs) {
      return `the time of node ${from} differs from this orderer's by more than ${formatMillis(this.#timeWindowMs)} (General.Authentication.TimeWindow). Synchronise the clocks`;
    }
    return { channel: auth.channel, id: from, key: member.key };
  }
}
