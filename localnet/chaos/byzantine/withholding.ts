import { once } from 'node:events';
import { readSeek } from '#node/deliver/seek.ts';
import type { Method } from '#node/grpc/service.ts';
import { EnvelopeView } from '#node/protos/envelopeView.ts';

/**
 * Returns a Deliver method that never answers a peer's request for blocks. Headers are still delivered, so the orderer looks healthy.
 * @param mspIds of the peers
 */
export function withholding(deliver: Method, mspIds: readonly string[], onVictim: () => void): Method {
  if (deliver.kind !== 'stream') {
    return deliver;
  }
  async function* answered(requests: AsyncIterable<Uint8Array>, signal: AbortSignal): AsyncIterable<Uint8Array> {
    for await (const request of requests) {
      if (asksForBlocks(request, mspIds)) {
        onVictim();
        await (signal.aborted ? null : once(signal, 'abort'));
        return;
      }
      yield request;
    }
  }
  return { kind: 'stream', handle: (requests, context) => deliver.handle(answered(requests, context.signal), context) };
}

function asksForBlocks(request: Uint8Array, mspIds: readonly string[]): boolean {
  try {
    const { creator, payload } = EnvelopeView.fromBytes(request);
    return mspIds.includes(creator?.mspId ?? '') && !readSeek(payload.data).headersOnly;
  } catch {
    // The honest method refuses it.
    return false;
  }
}
