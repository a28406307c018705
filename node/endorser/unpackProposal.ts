import { sha256 } from '#base/sha256.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import {
  type ChaincodeInputMessage,
  readInvocationSpec,
  readProposalPayload,
  type SignedProposalMessage,
} from '#fabric/protos/proposalMessages.ts';
import type { Timestamp } from '#fabric/protos/timestamp.ts';
import {
  readChannelHeader,
  readHeader,
  readHeaderExtension,
  readProposal,
  readSignatureHeader,
} from '#fabric/protos/transactionMessages.ts';
import { EndorserError } from './endorserError.ts';

/** A signed proposal with readable headers. Nothing has been checked yet. */
export interface ReceivedProposal {
  readonly signedProposal: SignedProposalMessage;
  /** The bytes that the creator signed. */
  readonly bytes: Uint8Array;
  readonly signature: Uint8Array;
  readonly channelHeaderBytes: Uint8Array;
  readonly signatureHeaderBytes: Uint8Array;
  readonly type: number;
  /** Empty outside any channel. */
  readonly channelId: string;
  /** The ID that the client sent. */
  readonly txId: string;
  readonly epoch: number;
  readonly timestamp: Timestamp | null;
  readonly extension: Uint8Array;
  /** A serialised `msp.SerializedIdentity`. */
  readonly creator: Uint8Array;
  readonly nonce: Uint8Array;
  readonly payload: Uint8Array;
}

/** The invocation that a proposal requests. */
export interface ProposedInvocation {
  /** The chaincode in the header, which is the one that runs. */
  readonly chaincode: string;
  /** Without decorations, because a client cannot set any. */
  readonly input: ChaincodeInputMessage;
  /**
   * SHA-256 over channel header, signature header and payload without the transient map (Fabric, `protoutil.GetProposalHash1`). It links an
   * endorsement to its proposal.
   */
  readonly proposalHash: Uint8Array;
}

export interface UnpackedProposal extends ReceivedProposal, ProposedInvocation {}

/** @throws RpcError INTERNAL, as a Go server's gRPC does before a handler sees the request */
export function decodeRequest<T>(decode: (bytes: Uint8Array) => T, bytes: Uint8Array): T {
  try {
    return decode(bytes);
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw new RpcError('INTERNAL', `grpc: error unmarshalling request: ${cause.message}`, { cause });
    }
    throw cause;
  }
}

/** @throws EndorserError `malformed` */
export function unpackHeaders(signedProposal: SignedProposalMessage): ReceivedProposal {
  const { proposalBytes: bytes, signature } = signedProposal;
  const proposal = read(readProposal, bytes, 'Proposal', 'failed parsing proposal: ');
  const header = read(readHeader, proposal.header, 'Header', 'failed parsing header: ');
  const { creator, nonce } = read(
    readSignatureHeader,
    header.signatureHeader,
    'SignatureHeader',
    'failed parsing signature header: ',
  );
  const channelHeader = read(
    readChannelHeader,
    header.channelHeader,
    'ChannelHeader',
    'failed parsing channel header: ',
  );
  const { type, channelId, txId, epoch, timestamp, extension } = channelHeader;
  return {
    signedProposal,
    bytes,
    signature,
    channelHeaderBytes: header.channelHeader,
    signatureHeaderBytes: header.signatureHeader,
    type,
    channelId,
    txId,
    epoch,
    timestamp,
    extension,
    creator,
    nonce,
    payload: proposal.payload,
  };
}

/** @throws EndorserError `malformed` */
export function unpackInvocation(proposal: ReceivedProposal): ProposedInvocation {
  const chaincodeId = read(readHeaderExtension, proposal.extension, 'ChaincodeHeaderExtension', '');
  if (chaincodeId === null) {
    throw new EndorserError('malformed', 'ChaincodeHeaderExtension.ChaincodeId is nil');
  }
  if (chaincodeId.name === '') {
    throw new EndorserError('malformed', 'ChaincodeHeaderExtension.ChaincodeId.Name is empty');
  }
  const { input: inputBytes } = read(readProposalPayload, proposal.payload, 'ChaincodeProposalPayload', '');
  const spec = read(readInvocationSpec, inputBytes, 'ChaincodeInvocationSpec', '');
  if (spec === null) {
    throw new EndorserError('malformed', 'chaincode invocation spec did not contain chaincode spec');
  }
  const { input } = spec;
  if (input === null) {
    throw new EndorserError('malformed', 'chaincode input did not contain any input');
  }
  const withoutTransient = new WireWriter(inputBytes.length + 8).bytes(1, inputBytes).finish();
  const proposalHash = sha256(proposal.channelHeaderBytes, proposal.signatureHeaderBytes, withoutTransient);
  return { chaincode: chaincodeId.name, input, proposalHash };
}

/**
 * The chaincode that a proposal's payload names, which may differ from the header's. The legacy system chaincodes use it to distinguish a
 * client's call from a chaincode's.
 * @throws EndorserError `malformed`
 */
export function invokedChaincodeName(proposalBytes: Uint8Array): string {
  const { payload } = read(readProposal, proposalBytes, 'proposal', '');
  const { input } = read(readProposalPayload, payload, 'chaincode proposal payload', '');
  const spec = read(readInvocationSpec, input, 'chaincode invocation spec', '');
  if (spec === null) {
    throw new EndorserError('malformed', 'chaincode spec is nil');
  }
  if (spec.chaincodeId === null) {
    throw new EndorserError('malformed', 'chaincode id is nil');
  }
  return spec.chaincodeId.name;
}

function read<T>(reader: (bytes: Uint8Array) => T, bytes: Uint8Array, name: string, prefix: string): T {
  try {
    return reader(bytes);
  } catch (cause) {
    throw cause instanceof ProtoError
      ? new EndorserError('malformed', `${prefix}error unmarshalling ${name}: ${cause.message}`, { cause })
      : cause;
  }
}
