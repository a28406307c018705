import type { Signer } from '#fabric/crypto/sign.ts';
import { deliverBlocks, DeliverError } from '#fabric/client/deliverClient.ts';
import type { OrdererEndpoint } from '#node/deliver/ordererEndpoints.ts';
import type { SeekRequest } from '#fabric/client/seekEnvelope.ts';
import { connect } from '#fabric/grpc/grpcClient.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { OrdererDialer } from '../cluster/cluster.ts';

export interface SourceModules {
  readonly dialer: OrdererDialer;
  readonly signer: Signer;
}

/** An orderer sent no block within the time limit. */
export class SilenceError extends Error {
  override readonly name = 'SilenceError';
}

/**
 * Yields unverified blocks from another orderer, on a connection of their own.
 * @param limit `silenceMs`: how long to wait for each block. The time that the caller takes for a block does not count
 * @throws SilenceError, DeliverError, RpcError; the signal's reason
 */
export async function* blocksFrom(
  endpoint: OrdererEndpoint,
  seek: SeekRequest,
  { dialer, signer }: SourceModules,
  { silenceMs, signal }: { readonly silenceMs: number; readonly signal: AbortSignal },
): AsyncGenerator<BlockView, void> {
  signal.throwIfAborted();
  const client = connect(dialer.connectOptions(endpoint));
  // Avoid AbortSignal.any, because it would leak memory on the caller's long-lived signal with every call.
  const call = new AbortController();
  const stop = (): void => call.abort(signal.reason);
  const watch = (): NodeJS.Timeout =>
    setTimeout(() => call.abort(new SilenceError(`no block within ${silenceMs} ms`)), silenceMs);
  signal.addEventListener('abort', stop, { once: true });
  let timer = watch();
  try {
    for await (const block of deliverBlocks({
      ...seek,
      tlsCertHash: client.certificateHash,
      service: 'orderer',
      client,
      signer,
      signal: call.signal,
    })) {
      clearTimeout(timer);
      yield block;
      timer = watch();
    }
  } catch (error) {
    throw error instanceof DeliverError && error.status === 'FORBIDDEN' ? forbidden(endpoint, seek, error) : error;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', stop);
    client.close();
  }
}

function forbidden({ address }: OrdererEndpoint, { channelId }: SeekRequest, cause: DeliverError): DeliverError {
  const message = `Received status:FORBIDDEN from ${address}: forbidden pulling the channel channel=${channelId}`;
  return new DeliverError(cause.code, message, cause.status, { cause });
}
