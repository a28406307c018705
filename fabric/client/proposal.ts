import { hash } from 'node:crypto';
import { common, peer } from '@hyperledger/fabric-protos';
import type { Signer } from '#fabric/crypto/sign.ts';
import { channelHeader } from './channelHeader.ts';
import { encodePayload, encodeSignatureHeader, newNonce, signPayload } from './envelope.ts';

export interface ProposalRequest {
  /** Empty for calls outside any channel, such as joining one. */
  readonly channelId: string;
  readonly chaincode: string;
  /** The function name comes first. */
  readonly args: readonly (string | Uint8Array)[];
  /** Transient data, which the chaincode gets but the ledger does not. */
  readonly transient?: Readonly<Record<string, Uint8Array>>;
  /** The explicit initialisation that a definition may require. */
  readonly isInit?: boolean;
  readonly tlsCertificateHash?: Uint8Array;
  readonly now?: Date;
  /** 24 bytes. */
  readonly nonce?: Uint8Array;
}

/** A proposal that is not signed yet, and its parts that the transaction needs. */
export interface Proposal {
  readonly channelId: string;
  readonly txId: string;
  /** A serialised `protos.Proposal`. */
  readonly bytes: Uint8Array;
  readonly channelHeader: Uint8Array;
  readonly signatureHeader: Uint8Array;
  /** A serialised `protos.ChaincodeProposalPayload` without the transient data, as it is stored in the ledger. */
  readonly ledgerPayload: Uint8Array;
}

/** For arguments that depend on the transaction ID. Pass the nonce on in the request. */
export function newTransactionId(
  signer: Signer,
  nonce = newNonce(),
): { readonly nonce: Uint8Array; readonly txId: string } {
  return { nonce, txId: hash('sha256', Buffer.concat([nonce, signer.identity]), 'hex') };
}

export function createProposal(request: ProposalRequest, signer: Signer): Proposal {
  const { nonce, txId } = newTransactionId(signer, request.nonce);
  const extension = new peer.ChaincodeHeaderExtension();
  extension.setChaincodeId(chaincodeId(request.chaincode));
  const channelBytes = channelHeader({
    type: common.HeaderType.ENDORSER_TRANSACTION,
    channelId: request.channelId,
    txId,
    now: request.now ?? new Date(),
    extension: extension.serializeBinary(),
    tlsCertificateHash: request.tlsCertificateHash,
  });
  const signatureBytes = encodeSignatureHeader(signer.identity, nonce);

  const payload = new peer.ChaincodeProposalPayload();
  payload.setInput(invocationSpec(request));
  const ledgerPayload = payload.serializeBinary();
  for (const [key, bytes] of Object.entries(request.transient ?? {})) {
    payload.getTransientmapMap().set(key, bytes);
  }
  return {
    channelId: request.channelId,
    txId,
    bytes: encodePayload(channelBytes, signatureBytes, payload.serializeBinary()),
    channelHeader: channelBytes,
    signatureHeader: signatureBytes,
    ledgerPayload,
  };
}

/** A serialised `protos.SignedProposal`. */
export async function signProposal(proposal: Proposal, signer: Signer): Promise<Uint8Array> {
  return signPayload(proposal.bytes, signer);
}

function invocationSpec({ chaincode, args, isInit }: ProposalRequest): Uint8Array {
  const input = new peer.ChaincodeInput();
  input.setArgsList(args.map((arg) => (typeof arg === 'string' ? new TextEncoder().encode(arg) : arg)));
  input.setIsInit(isInit ?? false);
  const spec = new peer.ChaincodeSpec();
  spec.setType(peer.ChaincodeSpec.Type.NODE);
  spec.setChaincodeId(chaincodeId(chaincode));
  spec.setInput(input);
  const invocation = new peer.ChaincodeInvocationSpec();
  invocation.setChaincodeSpec(spec);
  return invocation.serializeBinary();
}

function chaincodeId(name: string): peer.ChaincodeID {
  const id = new peer.ChaincodeID();
  id.setName(name);
  return id;
}
