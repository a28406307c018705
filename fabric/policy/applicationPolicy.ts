import { peer } from '@hyperledger/fabric-protos';
import type { IdentityDeserializer } from '#fabric/msp/mspIdentity.ts';
import { bytesSize, writeBytes } from '#fabric/protos/blockEncoder.ts';
import type { RuleSet } from '#fabric/validation/ruleSets.ts';
import { decodeApplicationPolicy } from './decodePolicy.ts';
import type { Policy } from './policy.ts';
import { PolicyError } from './policyError.ts';
import type { PolicyManager } from './policyManager.ts';
import { SignaturePolicy } from './signaturePolicy.ts';

/** Resolves policy references and identities. */
export interface PolicyContext {
  readonly policies: PolicyManager;
  readonly msps: IdentityDeserializer;
  /** Default: the current ones. */
  readonly rules?: RuleSet;
}

/**
 * The endorsement policy of a chaincode or collection, from a `protos.ApplicationPolicy`. It contains a signature policy or refers to a
 * policy of the channel (Fabric, `ApplicationPolicyEvaluator`).
 * @throws PolicyError
 */
export function applicationPolicy(bytes: Uint8Array, { policies, msps, rules }: PolicyContext): Policy {
  const message = decodeApplicationPolicy(bytes);
  const signaturePolicy = message.getSignaturePolicy();
  if (signaturePolicy !== undefined) {
    return SignaturePolicy.fromEnvelope(signaturePolicy, msps, rules);
  }
  if (message.hasChannelConfigPolicyReference()) {
    const reference = message.getChannelConfigPolicyReference();
    const policy = policies.policy(reference);
    if (policy === null) {
      throw new PolicyError('unknown_policy', `failed to retrieve policy for reference ${reference}`);
    }
    return policy;
  }
  throw new PolicyError('unsupported', 'the application policy is neither a signature policy nor a reference');
}

/** Name of the metadata entry that holds a key's endorsement policy (`peer.MetaDataKeys`). */
export const VALIDATION_PARAMETER = 'VALIDATION_PARAMETER';

/**
 * Converts a `common.SignaturePolicyEnvelope`, which key-level policies and legacy definitions use, to a `protos.ApplicationPolicy`.
 * Bytes that cannot be decoded give a policy that cannot be decoded either, and that is therefore never satisfied.
 */
export function signaturePolicyAsApplicationPolicy(bytes: Uint8Array): Uint8Array {
  const wrapped = new Uint8Array(1 + bytesSize(bytes));
  wrapped[0] = 0x0a;
  writeBytes(wrapped, 1, bytes);
  return wrapped;
}

/** A reference to a policy in the channel's configuration. */
export function policyReference(path: string): Uint8Array {
  const policy = new peer.ApplicationPolicy();
  policy.setChannelConfigPolicyReference(path);
  return policy.serializeBinary();
}
