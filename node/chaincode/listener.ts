import type { CallContext, GrpcService } from '#fabric/grpc/service.ts';
import { ChaincodeError } from './chaincodeError.ts';
import type { ShimStream } from './shim/shimStream.ts';
import { OutgoingMessages, type ShimTransport, untilAborted } from './shim/shimTransport.ts';

/** Serves a chaincode that connected to the peer. @param packageId package ID that its certificate was issued for; null without TLS */
export type Accept = (transport: ShimTransport, packageId: string | null) => ShimStream;

export interface ListenerModules {
  readonly accept: Accept;
  /** Null where the listener has no TLS. */
  readonly packageIdOf: ((certificateHash: Uint8Array) => string | null) | null;
}

/**
 * The service that chaincode registers with, `protos.ChaincodeSupport`. It has its own address (`peer.chaincodeListenAddress`) or shares
 * the peer's.
 */
export function chaincodeListener(modules: ListenerModules): GrpcService {
  return {
    name: 'protos.ChaincodeSupport',
    methods: { Register: { kind: 'stream', handle: (requests, context) => register(requests, context, modules) } },
  };
}

async function* register(
  requests: AsyncIterable<Uint8Array>,
  context: CallContext,
  { accept, packageIdOf }: ListenerModules,
): AsyncGenerator<Uint8Array, void> {
  const packageId = packageIdOf === null ? null : authenticate(context, packageIdOf);
  const outgoing = new OutgoingMessages();
  const over = new AbortController();
  const end = (): void => {
    over.abort();
    outgoing.end();
  };
  context.signal.addEventListener('abort', end, { once: true });
  const stream = accept(
    { messages: untilAborted(requests, over.signal), send: (message) => outgoing.send(message), cancel: end },
    packageId,
  );
  const spoken = stream.run();
  // The error is not lost: `await spoken` throws it below.
  spoken.catch(() => {});
  try {
    yield* outgoing;
    await spoken;
  } finally {
    context.signal.removeEventListener('abort', end);
    end();
  }
}

/** @throws ChaincodeError `protocol` (core/chaincode/accesscontrol/access.go) */
function authenticate(context: CallContext, packageIdOf: (certificateHash: Uint8Array) => string | null): string {
  if (context.certificate === null) {
    throw new ChaincodeError('protocol', "TLS is active but chaincode didn't send certificate");
  }
  const packageId = packageIdOf(context.certificate.hash);
  if (packageId === null) {
    throw new ChaincodeError('protocol', 'Chaincode with given certificate hash not found in registry');
  }
  return packageId;
}
