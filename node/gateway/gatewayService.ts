import { gateway } from '@hyperledger/fabric-protos';
import type { CallContext, GrpcService, Method } from '#fabric/grpc/service.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import type { MessageType } from '#fabric/protos/messageType.ts';
import { decodeRequest } from '#node/endorser/unpackProposal.ts';
import { chaincodeEvents } from './chaincodeEvents.ts';
import { commitStatus } from './commitStatus.ts';
import { endorse } from './endorse.ts';
import { evaluate } from './evaluate.ts';
import type { GatewayModules, GatewayOptions } from './gatewayModules.ts';
import { submit } from './submit.ts';

/**
 * `gateway.Gateway`: runs transactions for applications, which then need a connection to this peer only (Fabric, internal/pkg/gateway).
 *
 * ```
 * client          gateway peer
 *   │ Evaluate      one peer runs the query                                   evaluate.ts
 *   │ Endorse       one endorser first; its response tells the policies       endorse.ts, planEndorsement.ts
 *   │               further endorsers in parallel, others if some fail        endorsementCollector.ts, endorsementSession.ts
 *   │ (signs)
 *   │ Submit        an orderer accepts the transaction, or a BFT quorum       submit.ts, orderers.ts
 *   │ CommitStatus  this peer commits the transaction                         commitStatus.ts
 *   │ ChaincodeEvents                                                         chaincodeEvents.ts
 * ```
 */
export function gatewayService(
  options: GatewayOptions & { readonly maxConcurrency: number },
  modules: GatewayModules,
): GrpcService {
  return {
    name: 'gateway.Gateway',
    methods: {
      Evaluate: unary(gateway.EvaluateRequest, (request, context) => evaluate(request, context, options, modules)),
      Endorse: unary(gateway.EndorseRequest, (request, context) => endorse(request, context, options, modules)),
      Submit: unary(gateway.SubmitRequest, (request, context) => submit(request, context, options, modules)),
      CommitStatus: unary(gateway.SignedCommitStatusRequest, (request, context) =>
        commitStatus(request, context, modules),
      ),
      ChaincodeEvents: {
        kind: 'serverStream',
        handle: (request, context) =>
          chaincodeEvents(decode(gateway.SignedChaincodeEventsRequest, request), context, modules),
      },
    },
    maxConcurrency: options.maxConcurrency,
  };
}

function unary<Request extends object>(
  type: MessageType<Request>,
  handle: (request: Request, context: CallContext) => Promise<{ serializeBinary(): Uint8Array }>,
): Method {
  return {
    kind: 'unary',
    handle: async (request, context) => (await handle(decode(type, request), context)).serializeBinary(),
  };
}

/** @throws RpcError INTERNAL, as a Go server's gRPC does before a handler sees the request */
function decode<T extends object>(type: MessageType<T>, bytes: Uint8Array): T {
  return decodeRequest((request) => decodeMessage(type, request, 'request'), bytes);
}
