import { common, gateway, google, peer } from '@hyperledger/fabric-protos';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { CallOptions, GrpcClient } from '#fabric/grpc/client.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import type { MessageType } from '#fabric/protos/messageType.ts';
import { validationCodeName } from '#fabric/protos/enumNames.ts';
import { callError } from './call.ts';
import { ClientError } from './clientError.ts';
import type { CommitStatus } from './commitWatcher.ts';
import { signPayload } from './envelope.ts';
import type { Proposal } from './proposal.ts';

const SERVICE = '/gateway.Gateway';

/** Calls a peer's gateway, which finds endorsers and orderers by itself. It does what applications do with the fabric-gateway SDK. */
export class GatewayClient {
  readonly #client: GrpcClient;

  constructor(client: GrpcClient) {
    this.#client = client;
  }

  /**
   * Evaluates a query, without submitting a transaction.
   * @param signedProposal a serialised `protos.SignedProposal`
   * @returns the chaincode's return value
   * @throws ClientError `call`, `bad_answer`
   */
  async evaluate(proposal: Proposal, signedProposal: Uint8Array, options?: CallOptions): Promise<Uint8Array> {
    const request = new gateway.EvaluateRequest();
    request.setTransactionId(proposal.txId);
    request.setChannelId(proposal.channelId);
    request.setProposedTransaction(signed(signedProposal));
    const bytes = await this.#call('Evaluate', request.serializeBinary(), options);
    return (
      this.#read(gateway.EvaluateResponse, bytes, 'gateway.EvaluateResponse').getResult()?.getPayload_asU8() ?? NOTHING
    );
  }

  /**
   * Collects the endorsements that the transaction needs.
   * @returns the transaction, signed by its creator: a serialised `common.Envelope`
   * @throws ClientError `call`, `bad_answer`
   */
  async endorse(
    proposal: Proposal,
    signedProposal: Uint8Array,
    signer: Signer,
    options?: CallOptions,
  ): Promise<Uint8Array> {
    const request = new gateway.EndorseRequest();
    request.setTransactionId(proposal.txId);
    request.setChannelId(proposal.channelId);
    request.setProposedTransaction(signed(signedProposal));
    const bytes = await this.#call('Endorse', request.serializeBinary(), options);
    const prepared = this.#read(gateway.EndorseResponse, bytes, 'gateway.EndorseResponse').getPreparedTransaction();
    if (prepared === undefined) {
      const { address } = this.#client;
      throw new ClientError('bad_answer', `${address}: the response has no transaction`, { address });
    }
    prepared.setSignature(await signer.sign(prepared.getPayload_asU8()));
    return prepared.serializeBinary();
  }

  /** @param envelope a signed `common.Envelope` @throws ClientError `call` */
  async submit({ txId, channelId }: Proposal, envelope: Uint8Array, options?: CallOptions): Promise<void> {
    const request = new gateway.SubmitRequest();
    request.setTransactionId(txId);
    request.setChannelId(channelId);
    request.setPreparedTransaction(decodeMessage(common.Envelope, envelope, 'common.Envelope'));
    await this.#call('Submit', request.serializeBinary(), options);
  }

  /** Waits for the commit on the gateway's peer. @throws ClientError `call`, `bad_answer` */
  async commitStatus({ txId, channelId }: Proposal, signer: Signer, options?: CallOptions): Promise<CommitStatus> {
    const request = new gateway.CommitStatusRequest();
    request.setTransactionId(txId);
    request.setChannelId(channelId);
    request.setIdentity(signer.identity);
    const answer = await this.#call('CommitStatus', await signPayload(request.serializeBinary(), signer), options);
    const status = this.#read(gateway.CommitStatusResponse, answer, 'gateway.CommitStatusResponse');
    const code = status.getResult();
    return { txId, block: status.getBlockNumber(), code, codeName: validationCodeName(code) };
  }

  async #call(method: string, request: Uint8Array, options?: CallOptions): Promise<Uint8Array> {
    try {
      return await this.#client.unary(`${SERVICE}/${method}`, request, options);
    } catch (error) {
      throw callError(withDetails(error), { address: this.#client.address });
    }
  }

  #read<T extends object>(type: MessageType<T>, bytes: Uint8Array, what: string): T {
    try {
      return decodeMessage(type, bytes, what);
    } catch (error) {
      throw callError(error, { address: this.#client.address });
    }
  }
}

const NOTHING = new Uint8Array(0);

/** Adds the details with each node's response to the error, because the gateway's message only refers to them. */
function withDetails(error: unknown): unknown {
  if (!(error instanceof RpcError) || error.statusDetails === null) {
    return error;
  }
  try {
    const details = decodeMessage(google.rpc.Status, error.statusDetails, 'google.rpc.Status')
      .getDetailsList()
      .filter((any) => any.getTypeName() === 'gateway.ErrorDetail')
      .map((any) => decodeMessage(gateway.ErrorDetail, any.getValue_asU8(), 'gateway.ErrorDetail'))
      .map((detail) => `${detail.getAddress()}: ${detail.getMessage()}`);
    const message = `${error.message.replace(/, see attached details for more info$/, '')} (${details.join('; ')})`;
    return details.length === 0 ? error : new RpcError(error.status, message, { cause: error });
  } catch {
    return error;
  }
}

function signed(bytes: Uint8Array): peer.SignedProposal {
  return decodeMessage(peer.SignedProposal, bytes, 'protos.SignedProposal');
}
