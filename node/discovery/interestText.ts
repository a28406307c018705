import type { peer } from '@hyperledger/fabric-protos';

/** Maximum length of the text. Longer texts are cut, because clients choose their content. */
const MAX_LENGTH = 1000;

/** An interest in an error message, in the form of Go's text format but without the policies of keys. */
export function interestText(interest: peer.ChaincodeInterest): string {
  const text = interest
    .getChaincodesList()
    .map((call) => `chaincodes:{${fieldsOf(call).join(' ')}}`)
    .join(' ');
  return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
}

function fieldsOf(call: peer.ChaincodeCall): readonly string[] {
  return [
    `name:${JSON.stringify(call.getName())}`,
    ...call.getCollectionNamesList().map((name) => `collection_names:${JSON.stringify(name)}`),
    ...(call.getNoPrivateReads() ? ['no_private_reads:true'] : []),
    ...(call.getNoPublicWrites() ? ['no_public_writes:true'] : []),
    ...(call.getDisregardNamespacePolicy() ? ['disregard_namespace_policy:true'] : []),
  ];
}
