import type { peer } from '@hyperledger/fabric-protos';
import { namedFunction } from '#node/endorser/namedFunction.ts';
import type { CallContext } from '#fabric/grpc/service.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { headerTypeName } from '#fabric/protos/enumNames.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { readInvocationSpec, readProposalPayload } from '#fabric/protos/proposalMessages.ts';
import {
  readChannelHeader,
  readHeader,
  readProposal,
  readSignatureHeader,
} from '#fabric/protos/transactionMessages.ts';
import { wireFields } from '#fabric/protos/wireFields.ts';
import { callerOf } from '#node/tracing/party.ts';
import type { TransactionStep } from '#node/tracing/tracer.ts';

const TRANSIENT_MAP = 2;
/** Length limit for names that clients send. No valid name is longer. */
const MAX_NAME = 256;

/** A proposal that a client sends to the gateway. The endorsers check it. */
export interface ProposedTransaction {
  /** A serialised `protos.SignedProposal`, as the endorsers receive it. */
  readonly signedProposal: Uint8Array;
  readonly channelId: string;
  readonly chaincode: string;
  readonly hasTransientData: boolean;
  readonly channelHeader: Uint8Array;
  readonly signatureHeader: Uint8Array;
  /** A serialised `protos.ChaincodeInvocationSpec`. */
  readonly input: Uint8Array;
  /** For trace records. */
  readonly step: TransactionStep;
}

/** @throws RpcError INVALID_ARGUMENT */
export function readProposedTransaction(
  signedProposal: peer.SignedProposal | undefined,
  context: CallContext,
): ProposedTransaction {
  const bytes = signedProposal?.getProposalBytes_asU8() ?? new Uint8Array(0);
  if (signedProposal === undefined || bytes.length === 0) {
    throw invalid('a signed proposal is required');
  }
  try {
    const proposal = readProposal(bytes);
    const { channelHeader, signatureHeader } = readHeader(proposal.header);
    const { channelId, txId, type } = readChannelHeader(channelHeader);
    const { creator } = readSignatureHeader(signatureHeader);
    const { input } = readProposalPayload(proposal.payload);
    const spec = readInvocationSpec(input);
    if (channelId === '') {
      throw invalid('no channel id provided');
    }
    if (spec === null) {
      throw invalid(`no chaincode spec is provided, channel id [${channelId}]`);
    }
    if (spec.chaincodeId === null) {
      throw invalid(`no chaincode id is provided, channel id [${channelId}]`);
    }
    const chaincode = spec.chaincodeId.name;
    if (chaincode === '') {
      throw invalid(`no chaincode name is provided, channel id [${channelId}]`);
    }
    return {
      signedProposal: signedProposal.serializeBinary(),
      channelId,
      chaincode,
      hasTransientData: wireFields(proposal.payload, 'protos.ChaincodeProposalPayload').some(
        ({ field }) => field === TRANSIENT_MAP,
      ),
      channelHeader,
      signatureHeader,
      input,
      step: {
        channelId,
        txId,
        type: headerTypeName(type),
        caller: callerOf(creator, context.address),
        ...(chaincode.length > MAX_NAME ? {} : { chaincode }),
        ...(spec.input === null ? {} : namedFunction(spec.input)),
        traceparent: context.traceparent,
      },
    };
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw invalid(cause.message);
    }
    throw cause;
  }
}

function invalid(reason: string): RpcError {
  return new RpcError('INVALID_ARGUMENT', `failed to unpack transaction proposal: ${reason}`);
}
