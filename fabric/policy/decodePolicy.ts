import { common, msp, peer } from '@hyperledger/fabric-protos';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { isOwnLimit, ProtoError } from '#fabric/protos/protoError.ts';
import { lengthTag, varintTag, WireScanner } from '#fabric/protos/wireScanner.ts';
import { PolicyError } from './policyError.ts';

/** Go's decoder refuses messages that are nested more deeply. */
const MAX_LEVELS = 10_000;

type PolicyMessage =
  | peer.ApplicationPolicy
  | common.SignaturePolicyEnvelope
  | common.SignaturePolicy
  | common.SignaturePolicy.NOutOf;

/** @throws PolicyError `malformed`; ProtoError beyond FTL's own limits */
export function decodeSignaturePolicy(bytes: Uint8Array): common.SignaturePolicyEnvelope {
  return readingPolicy(() => decodeInto(new common.SignaturePolicyEnvelope(), bytes, 'common.SignaturePolicyEnvelope'));
}

/** @throws PolicyError `malformed`; ProtoError beyond FTL's own limits */
export function decodeApplicationPolicy(bytes: Uint8Array): peer.ApplicationPolicy {
  return readingPolicy(() => decodeInto(new peer.ApplicationPolicy(), bytes, 'protos.ApplicationPolicy'));
}

/** @throws PolicyError `malformed`; ProtoError beyond FTL's own limits */
export function readingPolicy<T>(decode: () => T): T {
  try {
    return decode();
  } catch (cause) {
    if (cause instanceof ProtoError && !isOwnLimit(cause)) {
      throw new PolicyError('malformed', cause.message, { cause });
    }
    throw cause;
  }
}

/**
 * Decodes as `decodeMessage` does, but without recursion. Any chaincode can give a key a policy that is as deep as Go reads it, which is
 * deeper than the stack allows here, and every peer must reach the same verdict on it.
 */
function decodeInto<T extends PolicyMessage>(root: T, bytes: Uint8Array, what: string): T {
  const scanner = new WireScanner('explained').start(bytes, what);
  const open: { readonly message: PolicyMessage; readonly end: number }[] = [{ message: root, end: bytes.length }];
  for (let current = open[0]; current !== undefined; current = open.at(-1)) {
    const tag = scanner.next();
    if (tag === 0) {
      open.pop();
      scanner.seek(current.end, open.at(-1)?.end ?? current.end);
      continue;
    }
    const message = readField(current.message, tag, scanner);
    if (message !== null) {
      const { length } = scanner.bytes();
      const end = scanner.position;
      if (open.push({ message, end }) > MAX_LEVELS) {
        throw new ProtoError('malformed', what, `more than ${MAX_LEVELS} levels`);
      }
      scanner.seek(end - length, end);
    }
  }
  return root;
}

/**
 * Reads a plain field, or returns the message that a nested field fills. A repeated occurrence is merged into the earlier one, unless
 * another member of its `oneof` came between them.
 */
function readField(message: PolicyMessage, tag: number, scanner: WireScanner): PolicyMessage | null {
  if (message instanceof common.SignaturePolicy) {
    if (tag === varintTag(1)) {
      message.setSignedBy(scanner.int32());
    } else if (tag === lengthTag(2)) {
      return message.getNOutOf() ?? attached(new common.SignaturePolicy.NOutOf(), (one) => message.setNOutOf(one));
    }
  } else if (message instanceof common.SignaturePolicy.NOutOf) {
    if (tag === varintTag(1)) {
      message.setN(scanner.int32());
    } else if (tag === lengthTag(2)) {
      return message.addRules();
    }
  } else if (message instanceof common.SignaturePolicyEnvelope) {
    if (tag === varintTag(1)) {
      message.setVersion(scanner.int32());
    } else if (tag === lengthTag(2)) {
      return message.getRule() ?? attached(new common.SignaturePolicy(), (one) => message.setRule(one));
    } else if (tag === lengthTag(3)) {
      message.addIdentities(decodeMessage(msp.MSPPrincipal, scanner.bytes(), 'common.MSPPrincipal'));
    }
  } else if (tag === lengthTag(1)) {
    return (
      message.getSignaturePolicy() ??
      attached(new common.SignaturePolicyEnvelope(), (one) => message.setSignaturePolicy(one))
    );
  } else if (tag === lengthTag(2)) {
    message.setChannelConfigPolicyReference(scanner.text());
  }
  return null;
}

function attached<T>(message: T, attach: (message: T) => void): T {
  attach(message);
  return message;
}
