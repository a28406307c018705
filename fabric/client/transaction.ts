import { peer } from '@hyperledger/fabric-protos';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { Endorsements } from './endorse.ts';
import { encodePayload, signPayload } from './envelope.ts';
import type { Proposal } from './proposal.ts';

/** The parts of a proposal that its transaction repeats. */
export type ProposalParts = Pick<Proposal, 'channelHeader' | 'signatureHeader' | 'ledgerPayload'>;

/** The transaction of an endorsed proposal: a serialised `common.Envelope`, signed by the proposal's own creator. */
export async function assembleTransaction(
  proposal: ProposalParts,
  endorsed: Pick<Endorsements, 'payload' | 'endorsements'>,
  signer: Signer,
): Promise<Uint8Array> {
  return signPayload(transactionPayload(proposal, endorsed), signer);
}

/** What the proposal's creator signs: a serialised `common.Payload`. */
export function transactionPayload(
  proposal: ProposalParts,
  { payload, endorsements }: Pick<Endorsements, 'payload' | 'endorsements'>,
): Uint8Array {
  const endorsed = new peer.ChaincodeEndorsedAction();
  endorsed.setProposalResponsePayload(payload);
  endorsed.setEndorsementsList([...endorsements]);
  const actionPayload = new peer.ChaincodeActionPayload();
  actionPayload.setChaincodeProposalPayload(proposal.ledgerPayload);
  actionPayload.setAction(endorsed);
  const action = new peer.TransactionAction();
  action.setHeader(proposal.signatureHeader);
  action.setPayload(actionPayload.serializeBinary());
  const transaction = new peer.Transaction();
  transaction.setActionsList([action]);
  return encodePayload(proposal.channelHeader, proposal.signatureHeader, transaction.serializeBinary());
}
