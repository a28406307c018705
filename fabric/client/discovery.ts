import { discovery, peer } from '@hyperledger/fabric-protos';
import type { Signer } from '#fabric/crypto/sign.ts';
import type { CallOptions, GrpcClient } from '#fabric/grpc/client.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { callError } from './call.ts';
import { signPayload } from './envelope.ts';

/**
 * Asks a peer whether it knows endorsers that satisfy the endorsement policy of a chaincode. Its gateway uses the same knowledge.
 * @returns null if it does, or else the peer's reason
 * @throws ClientError `call`, `bad_answer`
 */
export async function missingEndorsers(
  client: GrpcClient,
  { channelId, chaincode }: { readonly channelId: string; readonly chaincode: string },
  signer: Signer,
  options?: CallOptions,
): Promise<string | null> {
  const endorsers = new discovery.ChaincodeQuery();
  endorsers.setInterestsList([interestIn(chaincode)]);
  const query = new discovery.Query();
  query.setChannel(channelId);
  query.setCcQuery(endorsers);
  const request = await discoveryRequest(query, signer);

  try {
    const bytes = await client.unary('/discovery.Discovery/Discover', request, options);
    const [result] = decodeMessage(discovery.Response, bytes, 'discovery.Response').getResultsList();
    return result?.getError()?.getContent() ?? null;
  } catch (error) {
    throw callError(error, { address: client.address });
  }
}

export function interestIn(chaincode: string): peer.ChaincodeInterest {
  const call = new peer.ChaincodeCall();
  call.setName(chaincode);
  const interest = new peer.ChaincodeInterest();
  interest.setChaincodesList([call]);
  return interest;
}

/** A serialised `discovery.SignedRequest`. @param tlsCertHash binds the request to a connection with mutual TLS */
export function discoveryRequest(
  query: discovery.Query,
  signer: Signer,
  tlsCertHash?: Uint8Array,
): Promise<Uint8Array> {
  const authentication = new discovery.AuthInfo();
  authentication.setClientIdentity(signer.identity);
  authentication.setClientTlsCertHash(Uint8Array.from(tlsCertHash ?? []));
  const request = new discovery.Request();
  request.setAuthentication(authentication);
  request.setQueriesList([query]);
  return signPayload(request.serializeBinary(), signer);
}
