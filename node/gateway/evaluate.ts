import { gateway, type peer } from '@hyperledger/fabric-protos';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { readChaincodeAction, readResponsePayload } from '#fabric/protos/transactionMessages.ts';
import { withDeadline } from './callDeadline.ts';
import { bestFirst, type GatewayEndorser } from './endorsers.ts';
import { gatewayError, type NodeFailure, unknownChannel } from './gatewayError.ts';
import type { GatewayModules, GatewayOptions } from './gatewayModules.ts';
import { type ProposedTransaction, readProposedTransaction } from './proposedTransaction.ts';

/**
 * Runs a query on one peer: of this organisation if possible, with the highest ledger. If the peer fails, the next one is called.
 * @throws RpcError
 */
export async function evaluate(
  request: gateway.EvaluateRequest,
  context: CallContext,
  options: GatewayOptions,
  modules: GatewayModules,
): Promise<gateway.EvaluateResponse> {
  const { tracer, log } = modules;
  const proposal = readProposedTransaction(request.getProposedTransaction(), context);
  const failures: NodeFailure[] = [];
  let status: RpcError['status'] = 'UNAVAILABLE';
  for (const endorser of candidates(proposal, request.getTargetOrganizationsList(), options, modules)) {
    const { address, mspId, party } = endorser;
    const { step } = proposal;
    tracer.gatewayEvaluate(step, party);
    const start = performance.now();
    const answer = await withDeadline(context.signal, options.endorsementTimeoutMs, (signal) =>
      endorser.process(proposal.signedProposal, context, signal),
    );
    const durationUs = Math.round((performance.now() - start) * 1000);
    if (answer.isSuccess) {
      const response = resultOf(answer.response);
      tracer.gatewayEvaluate(step, party, { status: response.getStatus(), durationUs });
      const message = new gateway.EvaluateResponse();
      message.setResult(response);
      return message;
    }
    const { message, reason, responseStatus } = answer;
    const answered = responseStatus === null ? {} : { status: responseStatus };
    // Record a remote peer's whole message: without that peer's records, nothing else shows that the error came from its chaincode.
    tracer.gatewayEvaluate(step, party, { ...answered, error: endorser.isLocal ? reason : message, durationUs });
    if (context.signal.aborted) {
      throw new RpcError('DEADLINE_EXCEEDED', 'evaluate timeout expired', { cause: context.signal.reason });
    }
    const about = { channel: step.channelId, txId: step.txId, address, msp: mspId };
    log.debug({ ...about, error: message }, 'evaluation failed');
    failures.push({ address, mspId, message });
    ({ status } = answer);
    if (!answer.canRetry) {
      throw gatewayError(status, `evaluate call to endorser returned error: ${message}`, failures);
    }
  }
  throw gatewayError(status, 'failed to evaluate transaction, see attached details for more info', failures);
}

/** Peers to try, one after the other. @throws RpcError if there is none */
function candidates(
  { channelId, chaincode, hasTransientData }: ProposedTransaction,
  targets: readonly string[],
  { mspId }: GatewayOptions,
  { channels, endorsers }: GatewayModules,
): readonly GatewayEndorser[] {
  const channel = channels.channel(channelId);
  if (channel === null) {
    throw new RpcError('UNAVAILABLE', unknownChannel(channelId));
  }
  const byOrganization = endorsers.ofChaincode(channel, chaincode);
  // Transient data stays in the organisation unless the client names others.
  const isProtected = hasTransientData && targets.length === 0;
  const allowed = new Set(isProtected ? [mspId] : targets.length === 0 ? byOrganization.keys() : targets);
  const own = allowed.delete(mspId) ? (byOrganization.get(mspId) ?? []) : [];
  const others = Array.from(allowed, (one) => byOrganization.get(one) ?? []).flat();
  const found = [...own, ...others.toSorted(bestFirst)];
  if (found.length > 0) {
    return found;
  }
  const reason = `no peers available to evaluate chaincode ${chaincode} in channel ${channelId}`;
  throw new RpcError(
    'FAILED_PRECONDITION',
    isProtected
      ? `no endorsers found in the gateway's organization; retry specifying target organization(s) to protect transient data: ${reason}`
      : reason,
  );
}

/** The chaincode's response, with the result that the peer signed. */
function resultOf(response: peer.ProposalResponse): peer.Response {
  const result = response.getResponse() as peer.Response;
  try {
    const { extension } = readResponsePayload(response.getPayload_asU8());
    result.setPayload(readChaincodeAction(extension).response?.payload ?? new Uint8Array(0));
  } catch (error) {
    if (!(error instanceof ProtoError)) {
      throw error;
    }
  }
  return result;
}
