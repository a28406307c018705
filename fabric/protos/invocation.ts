import { peer } from '@hyperledger/fabric-protos';
import { decodeMessage } from './decodeMessage.ts';
import { type ChaincodeSpecMessage, readInvocationSpec, readProposalPayload } from './proposalMessages.ts';

/** The call in a `protos.ChaincodeProposalPayload`, or null if it has none. @throws ProtoError */
export function readInvocation(payload: Uint8Array): ChaincodeSpecMessage | null {
  try {
    return readInvocationSpec(readProposalPayload(payload).input);
  } catch {
    // Falls back to the slower generated classes, because trace records contain their error messages. They also accept some malformed map
    // entries.
    return decodeInvocation(payload);
  }
}

function decodeInvocation(payload: Uint8Array): ChaincodeSpecMessage | null {
  const bytes = decodeMessage(
    peer.ChaincodeProposalPayload,
    payload,
    'protos.ChaincodeProposalPayload',
  ).getInput_asU8();
  const spec = decodeMessage(peer.ChaincodeInvocationSpec, bytes, 'protos.ChaincodeInvocationSpec').getChaincodeSpec();
  if (spec === undefined) {
    return null;
  }
  const input = spec.getInput();
  return {
    chaincodeId: spec.getChaincodeId()?.toObject() ?? null,
    input: input === undefined ? null : { args: input.getArgsList_asU8(), isInit: input.getIsInit() },
  };
}
