import { hash } from 'node:crypto';
import { peer } from '@hyperledger/fabric-protos';
import type { Signer } from '#fabric/crypto/sign.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { endorsedTransaction, signedProposal } from '../blocks/signedProposal.ts';
import { CHANNEL } from './channelPolicies.ts';
import { definitionArguments } from './definitions.ts';
import { encodeOperations } from './keyOperations.ts';
import type { Call } from './randomCalls.ts';

export interface Endorser {
  /** The ID by which traces name the endorser. */
  readonly id: string;
  readonly signer: Signer;
}

/** Returns a transaction's envelope without the endorsements of these endorsers. Its ID and the other endorsements stay the same. */
export type Envelope = (without: readonly string[]) => Uint8Array;

const START = Date.UTC(2026, 0, 1);

export function signCall(call: Call, serial: number, creator: Signer, endorsers: readonly Endorser[]): Envelope {
  const { chaincode } = call;
  const proposal = signedProposal({
    channelId: CHANNEL,
    creator,
    chaincode,
    args: call.defines ? definitionArguments(call.defines) : ['Change'],
    nonce: Buffer.from(String(serial)),
    time: new Date(START + serial * 1000),
  });
  const action = new WireWriter()
    .bytes(1, encodeOperations(call.operations))
    .message(3, (response) => response.number(1, 200))
    .message(4, (id) => id.string(2, chaincode).string(3, '1.0'));
  const proposed = Buffer.concat([proposal.channelHeader, proposal.signatureHeader, proposal.payload]);
  const payload = new WireWriter()
    .bytes(1, hash('sha256', proposed, 'buffer'))
    .bytes(2, action.finish())
    .finish();
  const responses = endorsers.map(({ signer }) => {
    const endorsement = new peer.Endorsement();
    endorsement.setEndorser(signer.identity);
    endorsement.setSignature(signer.signSync(Buffer.concat([payload, signer.identity])));
    const response = new peer.ProposalResponse();
    response.setPayload(payload);
    response.setEndorsement(endorsement);
    return response;
  });
  return (without) => {
    const kept = responses.filter((_, n) => !without.includes(endorsers[n]!.id));
    // The payload comes from the first response, so a transaction without endorsements gets one with an empty endorsement.
    const empty = new peer.ProposalResponse();
    empty.setPayload(payload);
    empty.setEndorsement(new peer.Endorsement());
    return endorsedTransaction(proposal, kept.length > 0 ? kept : [empty]);
  };
}
