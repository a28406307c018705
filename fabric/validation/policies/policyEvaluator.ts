import { BoundedMap } from '#base/boundedMap.ts';
import { cacheKey } from '#base/cacheKey.ts';
import { textOfError } from '#base/errorText.ts';
import { getOrMake } from '#base/getOrMake.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { applicationPolicy } from '#fabric/policy/applicationPolicy.ts';
import type { Policy } from '#fabric/policy/policy.ts';
import { PolicyError } from '#fabric/policy/policyError.ts';
import { SignaturePolicy } from '#fabric/policy/signaturePolicy.ts';
import { isOwnLimit } from '#fabric/protos/protoError.ts';
import type { CheckedEndorsers } from '#fabric/validation/checkEndorsers.ts';
import { CommitError } from '#fabric/validation/commitError.ts';

/** Maximum number of compiled policies in the cache. */
const MAX_POLICIES = 4_096;
/** Larger policies, which do not occur in practice, are not cached, because each key of the state could have another one. */
const MAX_POLICY_BYTES = 8 * 1024;
/** Maximum number of cached results, one for each policy and set of endorsers. */
const MAX_RESULTS = 16_384;

/** Null if the policy is satisfied, else the reason. */
export type PolicyAnswer = string | null;

/**
 * Serialised endorsement policies, compiled once per configuration, with their results for each set of endorsers. A busy channel has a
 * handful of each.
 */
export class PolicyEvaluator {
  readonly #bundle: ChannelBundle;
  readonly #policies = new BoundedMap<string, Policy | PolicyError>(MAX_POLICIES);
  readonly #results = new BoundedMap<string, PolicyAnswer>(MAX_RESULTS);

  constructor(bundle: ChannelBundle) {
    this.#bundle = bundle;
  }

  /**
   * Evaluates a serialised `protos.ApplicationPolicy` for endorsers with valid signatures. A policy that cannot be used is never satisfied
   * (Fabric, `ApplicationPolicyEvaluator`). Without V2_0, each policy is a `common.SignaturePolicyEnvelope` instead.
   * @throws CommitError `beyond_limits`
   */
  evaluate(policyBytes: Uint8Array, endorsers: CheckedEndorsers): PolicyAnswer {
    if (endorsers.refusal !== undefined) {
      return endorsers.refusal;
    }
    const name = cacheKey(policyBytes);
    const question = `${name}\u0000${endorsers.key}`;
    let answer = this.#results.get(question);
    if (answer === undefined) {
      answer = this.#ask(name, policyBytes, endorsers);
      this.#results.set(question, answer);
    }
    return answer;
  }

  #ask(name: string, policyBytes: Uint8Array, endorsers: CheckedEndorsers): PolicyAnswer {
    try {
      const make = () => compile(policyBytes, this.#bundle);
      const policy = policyBytes.length > MAX_POLICY_BYTES ? make() : getOrMake(this.#policies, name, make);
      if (policy instanceof PolicyError) {
        return policy.message;
      }
      const result = policy.evaluateIdentities(endorsers.identities);
      return result.satisfied ? null : result.reason;
    } catch (cause) {
      if (isOwnLimit(cause)) {
        throw new CommitError('beyond_limits', null, `invalid endorsement policy: ${textOfError(cause)}`, { cause });
      }
      throw cause;
    }
  }
}

function compile(bytes: Uint8Array, bundle: ChannelBundle): Policy | PolicyError {
  try {
    return bundle.applicationCapabilities.v20Validation
      ? applicationPolicy(bytes, { policies: bundle.policies, msps: bundle.mspManager, rules: bundle.rules })
      : SignaturePolicy.fromBytes(bytes, bundle.mspManager, bundle.rules);
  } catch (error) {
    if (error instanceof PolicyError) {
      return error;
    }
    throw error;
  }
}
