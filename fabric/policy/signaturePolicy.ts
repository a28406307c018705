import { common, type msp } from '@hyperledger/fabric-protos';
import { catching } from '#base/tryOr.ts';
import type { IdentityDeserializer, MspIdentity } from '#fabric/msp/mspIdentity.ts';
import type { MessageType } from '#fabric/protos/messageType.ts';
import { type PolicyRule, principalText, printPolicyRule } from '#fabric/protos/policyText.ts';
import { isOwnLimit, ProtoError } from '#fabric/protos/protoError.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { CURRENT_RULES, hasChecksOf, type RuleSet } from '#fabric/validation/ruleSets.ts';
import type { Policy, PolicyResult, SatisfiedPrincipal, SignedData, UnsatisfiedPrincipal } from './policy.ts';
import { PolicyError } from './policyError.ts';
import { validIdentities } from './validIdentities.ts';

/** Maximum number of unsatisfied principals in a result, and of identities reported for each. */
const MAX_REPORTED = 50;

/** A compiled rule. */
type Rule = { readonly principal: NamedPrincipal } | { readonly n: number; readonly rules: readonly Rule[] };

interface NamedPrincipal {
  readonly message: msp.MSPPrincipal;
  readonly text: string;
}

/** Result of a rule, with the satisfied principals. If the rule failed, there are none. */
interface Outcome {
  readonly satisfied: boolean;
  readonly met: readonly SatisfiedPrincipal[];
}

/** A policy that requires signatures for n of several principals or nested policies. */
export class SignaturePolicy implements Policy {
  readonly expression: string;
  readonly envelope: common.SignaturePolicyEnvelope;
  readonly #rule: Rule;
  readonly #msps: IdentityDeserializer;

  private constructor(envelope: common.SignaturePolicyEnvelope, msps: IdentityDeserializer, rules: RuleSet) {
    this.envelope = envelope;
    this.#msps = msps;
    const principals = envelope.getIdentitiesList().map((message) => ({ message, text: nameOf(message) }));
    this.#rule = compile(envelope.getRule(), principals, rules);
    this.expression = printPolicyRule(textRule(this.#rule));
  }

  /**
   * A policy from a chaincode definition or a key.
   * @throws PolicyError `malformed`, `out_of_range`
   */
  static fromEnvelope(
    envelope: common.SignaturePolicyEnvelope,
    msps: IdentityDeserializer,
    rules = CURRENT_RULES,
  ): SignaturePolicy {
    return new SignaturePolicy(envelope, msps, rules);
  }

  /**
   * A policy from the channel's configuration, which must have a known version.
   * @throws PolicyError
   */
  static fromBytes(bytes: Uint8Array, msps: IdentityDeserializer, rules = CURRENT_RULES): SignaturePolicy {
    const envelope = decodePolicy(common.SignaturePolicyEnvelope, bytes, 'common.SignaturePolicyEnvelope');
    if (envelope.getVersion() !== 0) {
      throw new PolicyError('unsupported', `unsupported signature policy version ${envelope.getVersion()}`);
    }
    return new SignaturePolicy(envelope, msps, rules);
  }

  async evaluate(signed: readonly SignedData[]): Promise<PolicyResult> {
    const { identities, rejected } = await validIdentities(signed, this.#msps);
    return { ...this.evaluateIdentities(identities), rejected };
  }

  /**
   * Evaluates the rules in order. Each principal takes the first identity that satisfies it and that no earlier principal took. If a list
   * of rules fails, it releases the identities that it took; if it succeeds, it keeps all of them, needed or not. There is no backtracking,
   * so some sets of identities fail although another assignment would satisfy the policy (Fabric, cauthdsl).
   */
  evaluateIdentities(identities: readonly MspIdentity[]): PolicyResult {
    const unmet: UnsatisfiedPrincipal[] = [];
    const used = identities.map(() => false);
    const { satisfied, met } = ask(this.#rule, identities, used, unmet);
    return {
      satisfied,
      expression: this.expression,
      satisfiedBy: met,
      unsatisfied: unmet,
      rejected: [],
      reason: satisfied ? satisfiedReason(this.expression, met) : unsatisfiedReason(this.expression, met, unmet),
      refusal: satisfied ? null : 'signature set did not satisfy policy',
    };
  }
}

/** @throws PolicyError `malformed`; ProtoError beyond FTL's own limits */
export function decodePolicy<T extends object>(type: MessageType<T>, bytes: Uint8Array, what: string): T {
  try {
    return decodeMessage(type, bytes, what);
  } catch (cause) {
    if (cause instanceof ProtoError && !isOwnLimit(cause)) {
      throw new PolicyError('malformed', cause.message, { cause });
    }
    throw cause;
  }
}

function compile(
  policy: common.SignaturePolicy | undefined,
  principals: readonly NamedPrincipal[],
  rules: RuleSet,
): Rule {
  if (policy === undefined) {
    throw new PolicyError('malformed', 'the signature policy has no rule');
  }
  const outOf = policy.getNOutOf();
  if (outOf !== undefined) {
    const n = outOf.getN();
    // Under the older rules, a negative threshold is reached without any signature.
    if (n < 0 && hasChecksOf(rules, '3.1.6')) {
      throw new PolicyError('malformed', `the signature policy has the negative threshold ${n}`);
    }
    return { n, rules: outOf.getRulesList().map((rule) => compile(rule, principals, rules)) };
  }
  if (!policy.hasSignedBy()) {
    throw new PolicyError('malformed', 'the rule is neither a principal nor a list of rules');
  }
  const principal = principals[policy.getSignedBy()];
  if (principal === undefined) {
    throw new PolicyError(
      'out_of_range',
      `identity index out of range, requested ${policy.getSignedBy()}, but identities length is ${principals.length}`,
    );
  }
  return { principal };
}

function ask(rule: Rule, identities: readonly MspIdentity[], used: boolean[], unmet: UnsatisfiedPrincipal[]): Outcome {
  if ('principal' in rule) {
    return evaluatePrincipal(rule.principal, identities, used, unmet);
  }
  let verified = 0;
  const met: SatisfiedPrincipal[] = [];
  for (const one of rule.rules) {
    const trial = [...used];
    const outcome = ask(one, identities, trial, unmet);
    if (outcome.satisfied) {
      verified++;
      met.push(...outcome.met);
      trial.forEach((taken, index) => {
        used[index] = taken;
      });
    }
  }
  return { satisfied: verified >= rule.n, met };
}

function evaluatePrincipal(
  principal: NamedPrincipal,
  identities: readonly MspIdentity[],
  used: boolean[],
  unmet: UnsatisfiedPrincipal[],
): Outcome {
  const reasons: string[] = [];
  for (const [index, identity] of identities.entries()) {
    const reason = used[index] === true ? 'already used for another principal' : identity.satisfies(principal.message);
    if (reason === null) {
      used[index] = true;
      return { satisfied: true, met: [{ principal: principal.text, identity }] };
    }
    if (reasons.length < MAX_REPORTED && unmet.length < MAX_REPORTED) {
      reasons.push(`${identity.label}: ${reason}`);
    }
  }
  if (unmet.length < MAX_REPORTED) {
    unmet.push({ principal: principal.text, reasons });
  }
  return { satisfied: false, met: [] };
}

/** In the policy language. A principal that cannot be decoded gets a name that no valid principal has. */
function nameOf(principal: msp.MSPPrincipal): string {
  return catching(ProtoError, () => principalText(principal), `unreadable(${principal.getPrincipalClassification()})`);
}

function textRule(rule: Rule): PolicyRule {
  return 'principal' in rule ? { principal: rule.principal.text } : { n: rule.n, rules: rule.rules.map(textRule) };
}

function satisfiedReason(expression: string, met: readonly SatisfiedPrincipal[]): string {
  const who = met.map(({ principal, identity }) => `${principal} by ${identity.label}`).join(', ');
  return who === '' ? `${expression} is satisfied without signatures` : `${expression} is satisfied: ${who}`;
}

function names(list: readonly { readonly principal: string }[]): string {
  return [...new Set(list.map(({ principal }) => principal))].join(', ');
}

function unsatisfiedReason(
  expression: string,
  met: readonly SatisfiedPrincipal[],
  unmet: readonly UnsatisfiedPrincipal[],
): string {
  const missing = unmet.length === 0 ? '' : `: missing ${names(unmet)}`;
  const there = met.length === 0 ? '' : ` (present: ${names(met)})`;
  return `${expression} is not satisfied${missing}${there}`;
}
