import type { LogSink } from '#base/logSink.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext, Method } from '#fabric/grpc/service.ts';
import type { OrdererLimits } from '#node/settings/limitSettings.ts';
import { Place, type PoolMetrics, StreamPool } from './streamPool.ts';
import { TimedRequests } from './timedRequests.ts';

/** How long a stream may send nothing. Fabric has no key for it. */
const IDLE_MS = 5 * 60_000;

/**
 * Limits the streams of Broadcast: those that wait for their first message, and those that have sent one. A stream that finds its pool
 * full ends with RESOURCE_EXHAUSTED (Fabric, orderer/common/server/grpc_limiters.go).
 */
export function limitBroadcast(
  broadcast: Method,
  sizes: OrdererLimits['broadcast'],
  { metrics, log }: { readonly metrics: PoolMetrics; readonly log: LogSink },
): Method {
  if (broadcast.kind !== 'stream' || (sizes.preAuth === Infinity && sizes.active === Infinity)) {
    return broadcast;
  }
  const poolOf = (name: string, size: number): StreamPool =>
    new StreamPool(
      { name, size, holds: `broadcast ${name} streams` },
      { metrics, log: (fields, message) => log.error(fields, message) },
    );
  const [preAuth, active] = [poolOf('preauth', sizes.preAuth), poolOf('active', sizes.active)];
  const handle = async function* (requests: AsyncIterable<Uint8Array>, context: CallContext) {
    const place = new Place();
    if (!place.moveTo(preAuth) && !(await place.waitFor(preAuth))) {
      throw new RpcError('RESOURCE_EXHAUSTED', preAuth.refuse(context.address));
    }
    const onRequest = (): void => {
      if (place.pool === preAuth && !place.moveTo(active)) {
        throw new RpcError('RESOURCE_EXHAUSTED', active.refuse(context.address));
      }
    };
    try {
      using timed = new TimedRequests(requests, IDLE_MS, { timedOut, onRequest });
      yield* broadcast.handle(timed, context);
    } finally {
      place.leave();
    }
  };
  return { kind: 'stream', handle };
}

const timedOut = (timeout: string): RpcError =>
  new RpcError('DEADLINE_EXCEEDED', `no broadcast message received within ${timeout}`);
