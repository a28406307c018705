import { Certificate } from '#fabric/crypto/certificate.ts';
import type { CallContext, GrpcService } from '#fabric/grpc/service.ts';
import { hostOf } from '#base/address.ts';
import { OrdererError } from '#fabric/ordering/ordererError.ts';
import type { ClusterLog } from './clusterLog.ts';
import type { ClusterMetrics } from './clusterMetrics.ts';
import { keyOf, type MemberChannel } from './memberChannel.ts';
import { decodeStepRequest } from './stepRequest.ts';

/** Longest name of a channel in Fabric. */
export const MAX_CHANNEL_LENGTH = 249;
const UNAUTHORIZED = "certificate extracted from TLS connection isn't authorized";

export interface ClusterServiceModules {
  readonly channels: ReadonlyMap<string, MemberChannel>;
  readonly metrics: ClusterMetrics | null;
  readonly log: ClusterLog;
}

/**
 * `orderer.Cluster`. A sender is the member whose client certificate has the public key that the TLS handshake proved, so its issuer does
 * not matter here. Each message is checked, because the members change during a stream. The errors' texts are Fabric's.
 */
export function clusterService(modules: ClusterServiceModules): GrpcService {
  return stepService('orderer.Cluster', modules.metrics, (requests, context) => receive(requests, context, modules));
}

/** A service whose method `Step` only receives. */
export function stepService(
  name: string,
  metrics: ClusterMetrics | null,
  read: (requests: AsyncIterable<Uint8Array>, context: CallContext) => Promise<void>,
): GrpcService {
  async function* handle(requests: AsyncIterable<Uint8Array>, context: CallContext): AsyncGenerator<Uint8Array> {
    metrics?.ingressStreams.inc();
    try {
      await read(requests, context);
    } finally {
      metrics?.ingressStreams.dec();
    }
    // The protocol has responses, but Fabric neither sends nor reads them.
    yield* [];
  }
  return { name, methods: { Step: { kind: 'stream', handle } } };
}

async function receive(
  requests: AsyncIterable<Uint8Array>,
  context: CallContext,
  { channels, log }: ClusterServiceModules,
): Promise<void> {
  const shown = context.shownCertificate ?? null;
  // Leave out the port, which differs for each connection.
  const endpoint = hostOf(context.address);
  if (shown === null) {
    // Force a new handshake: a Go orderer presents its certificate only if we name its CA, which we learn only by joining the channel.
    context.retireConnection?.();
    log.warn({ channel: '', endpoint }, 'refused a cluster stream: no TLS certificate sent');
    throw new OrdererError('permission_denied', 'no TLS certificate sent');
  }
  const certificate = Certificate.fromDer(shown.der);
  const key = keyOf(certificate);
  const isGo = context.userAgent?.includes('grpc-go/') === true;
  for await (const bytes of requests) {
    // Discard the rest of a broken stream, because the sender treats those messages as lost and may have sent them again.
    context.signal.throwIfAborted();
    const request = decodeStepRequest(bytes);
    if (request === null) {
      throw new OrdererError('malformed', 'message is neither a Submit nor a Consensus request');
    }
    if (request.channel === '' || request.channel.length > MAX_CHANNEL_LENGTH) {
      throw new OrdererError('malformed', 'badly formatted message, cannot extract channel');
    }
    const channel = channels.get(request.channel);
    if (channel === undefined) {
      throw new OrdererError('channel_not_found', `channel ${request.channel} doesn't exist`);
    }
    const from = channel.authenticate(key);
    if (from === null) {
      log.warn(
        { channel: request.channel, endpoint },
        `refused a cluster message: ${UNAUTHORIZED}, because no other consenter of the channel has the sender's TLS key. Unless it was removed, compare its General.Cluster.ClientCertificate with the channel's configuration`,
      );
      throw new OrdererError('permission_denied', UNAUTHORIZED);
    }
    log.checkExpiry(certificate, 'client', request.channel, endpoint);
    if (request.kind === 'consensus') {
      channel.handler.onConsensus(from, request.payload, request.metadata);
    } else if (request.kind === 'payload') {
      channel.handler.onPayloads(from, request.payload);
    } else {
      const room = channel.handler.onSubmit(from, request.envelope, request.lastValidationSeq, isGo);
      if (room !== undefined) {
        await room;
      }
    }
  }
}
