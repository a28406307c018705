import { once } from 'node:events';
import { readSeek } from '#node/deliver/seek.ts';
import type { Method } from '#fabric/grpc/service.ts';
import { EnvelopeView } from '#fabric/protos/envelopeView.ts';

/** An orderer that has sent nothing since its restart seems to be still recovering, and FTL does not accuse it. */
const HONEST_MS = 3000;

/**
 * Returns a Deliver method that soon stops sending blocks to peers. Headers are still delivered, so the orderer looks healthy.
 * @param mspIds the MSP IDs of the affected peers
 * @param onVictim called when one of these peers asks for blocks
 */
export function withholding(deliver: Method, mspIds: readonly string[], onVictim: () => void): Method {
  if (deliver.kind !== 'stream') {
    return deliver;
  }
  let firstBlockAt: number | undefined;
  return {
    kind: 'stream',
    async *handle(requests, context) {
      let isVictim = false;
      async function* watched(): AsyncIterable<Uint8Array> {
        for await (const request of requests) {
          isVictim = asksForBlocks(request, mspIds);
          if (isVictim) {
            onVictim();
          }
          yield request;
        }
      }
      for await (const response of deliver.handle(watched(), context)) {
        if (isVictim && performance.now() - (firstBlockAt ??= performance.now()) > HONEST_MS) {
          await (context.signal.aborted ? null : once(context.signal, 'abort'));
          return;
        }
        yield response;
      }
    },
  };
}

function asksForBlocks(request: Uint8Array, mspIds: readonly string[]): boolean {
  try {
    const { creator, payload } = EnvelopeView.fromBytes(request);
    return mspIds.includes(creator?.mspId ?? '') && !readSeek(payload.data).headersOnly;
  } catch {
    // Leave a malformed request to the honest method, which refuses it.
    return false;
  }
}
