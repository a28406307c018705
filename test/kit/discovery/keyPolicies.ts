import { common, discovery } from '@hyperledger/fabric-protos';
import { interestIn } from '#fabric/client/discovery.ts';
import { parsePolicy } from '#fabric/policy/policyDsl.ts';

const NESTED = "AND('Org1MSP.member', OR('Org1MSP.member'))";

function changed(change: (inner: common.SignaturePolicy) => void): common.SignaturePolicyEnvelope {
  const envelope = parsePolicy(NESTED);
  envelope.setIdentitiesList(envelope.getIdentitiesList().slice(0, 1));
  const [first, inner] = envelope.getRule()?.getNOutOf()?.getRulesList() ?? [];
  first?.setSignedBy(0);
  change(inner as common.SignaturePolicy);
  return envelope;
}

/** Policies with the reason for which Go's discovery refuses them from 3.1.6 on. */
export const MALFORMED_KEY_POLICIES: readonly (readonly [common.SignaturePolicyEnvelope, string])[] = [
  [changed((inner) => inner.getNOutOf()?.setN(-1)), 'NOutOf threshold -1 is negative'],
  [changed((inner) => inner.setSignedBy(1)), 'SignedBy index 1 out of range of 1 principals'],
  [changed((inner) => inner.setSignedBy(-1)), 'SignedBy index -1 out of range of 1 principals'],
  [changed((inner) => inner.clearNOutOf()), 'policy rule is empty or of an unknown type'],
  [new common.SignaturePolicyEnvelope(), 'policy rule is empty or of an unknown type'],
];

/** Asks for the endorsers of a call that writes two keys, of which the second has this policy. */
export function keyPolicyQuery(
  channelId: string,
  chaincode: string,
  policy: common.SignaturePolicyEnvelope,
): discovery.Query {
  const interest = interestIn(chaincode);
  interest.getChaincodesList()[0]?.setKeyPoliciesList([parsePolicy(NESTED), policy]);
  const endorsers = new discovery.ChaincodeQuery();
  endorsers.setInterestsList([interest]);
  const query = new discovery.Query();
  query.setChannel(channelId);
  query.setCcQuery(endorsers);
  return query;
}
