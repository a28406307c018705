import { type common, type msp, peer } from '@hyperledger/fabric-protos';
import { ImplicitMetaPolicy } from '#fabric/policy/implicitMeta.ts';
import type { Policy } from '#fabric/policy/policy.ts';
import type { PolicyManager } from '#fabric/policy/policyManager.ts';
import { SignaturePolicy } from '#fabric/policy/signaturePolicy.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { DiscoveryError } from './discoveryError.ts';

/** Limits for one policy, because clients can send policies and computing their combinations takes time. */
const MAX_RULES = 1000;
const MAX_DEPTH = 100;

/** A policy as one rule: a principal by its number, or at least `n` of `rules`. */
export type PolicyRule = number | { readonly n: number; readonly rules: readonly PolicyRule[] };

export type PrincipalNumbers = (principal: msp.MSPPrincipal) => number;

/**
 * The rule of a serialised `protos.ApplicationPolicy`. Policies of the channel become rules over the principals of their organisations
 * (Fabric, common/policies/convert.go).
 * @throws DiscoveryError `bad_policy`, `too_complex`
 */
export function applicationPolicyRule(
  bytes: Uint8Array,
  policies: PolicyManager,
  numberOf: PrincipalNumbers,
): PolicyRule {
  let message: peer.ApplicationPolicy;
  try {
    message = decodeMessage(peer.ApplicationPolicy, bytes, 'protos.ApplicationPolicy');
  } catch (cause) {
    if (cause instanceof ProtoError) {
      throw new DiscoveryError('bad_policy', cause.message, { cause });
    }
    throw cause;
  }
  const signaturePolicy = message.getSignaturePolicy();
  if (signaturePolicy !== undefined) {
    return signaturePolicyRule(signaturePolicy, numberOf);
  }
  const reference = message.getChannelConfigPolicyReference();
  const policy = policies.policy(reference);
  if (policy === null) {
    throw new DiscoveryError('bad_policy', `could not retrieve policy for reference '${reference}'`);
  }
  return channelPolicyRule(policy, numberOf);
}

/** @throws DiscoveryError `bad_policy`, `too_complex` */
export function signaturePolicyRule(envelope: common.SignaturePolicyEnvelope, numberOf: PrincipalNumbers): PolicyRule {
  const principals = envelope.getIdentitiesList();
  let count = 0;
  const convert = (policy: common.SignaturePolicy | undefined, depth: number): PolicyRule => {
    if (++count > MAX_RULES || depth > MAX_DEPTH) {
      const limits = `${MAX_RULES} rules or ${MAX_DEPTH} levels`;
      throw new DiscoveryError('too_complex', `the endorsement policy has more than ${limits}`);
    }
    const outOf = policy?.getNOutOf();
    if (outOf !== undefined) {
      return { n: outOf.getN(), rules: outOf.getRulesList().map((rule) => convert(rule, depth + 1)) };
    }
    const principal = policy?.hasSignedBy() === true ? principals[policy.getSignedBy()] : undefined;
    if (principal === undefined) {
      throw new DiscoveryError('bad_policy', 'endorsement policy cannot be satisfied');
    }
    return numberOf(principal);
  };
  return convert(envelope.getRule(), 0);
}

/** Why a policy that a client sent is malformed, in Go's words; null if it is not. */
export function malformedRule(envelope: common.SignaturePolicyEnvelope): string | null {
  const principals = envelope.getIdentitiesList().length;
  const open = [envelope.getRule()];
  while (open.length > 0) {
    const rule = open.pop();
    const outOf = rule?.getNOutOf();
    if (outOf !== undefined) {
      if (outOf.getN() < 0) {
        return `NOutOf threshold ${outOf.getN()} is negative`;
      }
      for (const below of outOf.getRulesList().toReversed()) {
        open.push(below);
      }
    } else if (rule?.hasSignedBy() !== true) {
      return 'policy rule is empty or of an unknown type';
    } else if (rule.getSignedBy() < 0 || rule.getSignedBy() >= principals) {
      return `SignedBy index ${rule.getSignedBy()} out of range of ${principals} principals`;
    }
  }
  return null;
}

/** Converts a channel policy to a rule. An organisation that lacks the sub-policy cannot contribute, but the others still can. */
function channelPolicyRule(policy: Policy, numberOf: PrincipalNumbers): PolicyRule {
  if (policy instanceof SignaturePolicy) {
    return signaturePolicyRule(policy.envelope, numberOf);
  }
  if (policy instanceof ImplicitMetaPolicy) {
    return {
      n: policy.threshold,
      rules: policy.subPolicies.map((below) => channelPolicyRule(below.policy, numberOf)),
    };
  }
  return { n: 1, rules: [] };
}
