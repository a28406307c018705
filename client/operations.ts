import { common, gateway, peer } from '@hyperledger/fabric-protos';
import type { Attributes, Span } from '@opentelemetry/api';
import { creatorOf } from './creator.ts';
import { RecentMap } from './recentMap.ts';

export interface Operation {
  readonly name: string;
  /** Adds the attributes of a request to its span. */
  readonly describe: (request: never, span: Span) => void;
}

/** By gRPC method. */
export const OPERATIONS: ReadonlyMap<unknown, Operation> = new Map([
  ['/gateway.Gateway/Evaluate', { name: 'evaluate', describe: describeEvaluate }],
  ['/gateway.Gateway/Endorse', { name: 'endorse', describe: describeEndorse }],
  ['/gateway.Gateway/Submit', { name: 'submit', describe: describeSubmit }],
  ['/gateway.Gateway/CommitStatus', { name: 'commit_status', describe: describeCommitStatus }],
]);

/** Some chaincodes take data in place of a function's name, and data must not be recorded. */
const FUNCTION_NAME = /^[\p{ID_Continue}$.:/-]{1,128}$/u;
const UTF8 = new TextDecoder();

/**
 * The creator, chaincode and function by transaction ID. They are costly to decode from a submitted transaction, and a request for the
 * commit status does not contain the last two.
 */
const endorsed = new RecentMap<Attributes>();

function describeEvaluate(request: gateway.EvaluateRequest, span: Span): void {
  span.setAttributes(transactionOf(request));
  span.setAttributes(namesOfProposal(request));
}

function describeEndorse(request: gateway.EndorseRequest, span: Span): void {
  span.setAttributes(transactionOf(request));
  span.setAttributes(endorsed.remember(request.getTransactionId(), namesOfProposal(request)));
}

function describeSubmit(request: gateway.SubmitRequest, span: Span): void {
  const txId = request.getTransactionId();
  span.setAttributes(transactionOf(request));
  span.setAttributes(endorsed.get(txId) ?? endorsed.remember(txId, namesOfTransaction(request)));
}

function describeCommitStatus(signed: gateway.SignedCommitStatusRequest, span: Span): void {
  const request = gateway.CommitStatusRequest.deserializeBinary(signed.getRequest_asU8());
  span.setAttributes(transactionOf(request));
  span.setAttributes(endorsed.get(request.getTransactionId()) ?? {});
  span.setAttributes(creatorOf(request.getIdentity_asU8()));
}

const transactionOf = (request: Pick<gateway.SubmitRequest, 'getTransactionId' | 'getChannelId'>): Attributes => ({
  'fabric.transaction.id': request.getTransactionId(),
  'fabric.channel': request.getChannelId(),
});

function namesOfProposal(request: gateway.EvaluateRequest | gateway.EndorseRequest): Attributes {
  const proposal = peer.Proposal.deserializeBinary(request.getProposedTransaction()!.getProposalBytes_asU8());
  const header = common.Header.deserializeBinary(proposal.getHeader_asU8());
  return Object.assign(invocationOf(proposal.getPayload_asU8()), signerOf(header));
}

function namesOfTransaction(request: gateway.SubmitRequest): Attributes {
  const payload = common.Payload.deserializeBinary(request.getPreparedTransaction()!.getPayload_asU8());
  const [first] = peer.Transaction.deserializeBinary(payload.getData_asU8()).getActionsList();
  const action = peer.ChaincodeActionPayload.deserializeBinary(first!.getPayload_asU8());
  return Object.assign(invocationOf(action.getChaincodeProposalPayload_asU8()), signerOf(payload.getHeader()!));
}

const signerOf = (header: common.Header): Attributes =>
  creatorOf(common.SignatureHeader.deserializeBinary(header.getSignatureHeader_asU8()).getCreator_asU8());

function invocationOf(proposalPayload: Uint8Array): Attributes {
  const input = peer.ChaincodeProposalPayload.deserializeBinary(proposalPayload).getInput_asU8();
  const spec = peer.ChaincodeInvocationSpec.deserializeBinary(input).getChaincodeSpec();
  const name = UTF8.decode(spec?.getInput()?.getArgsList_asU8()[0]);
  return {
    'fabric.chaincode.name': spec?.getChaincodeId()?.getName(),
    'fabric.chaincode.function': FUNCTION_NAME.test(name) ? name : undefined,
  };
}
