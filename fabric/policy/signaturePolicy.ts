import type { common, msp } from '@hyperledger/fabric-protos';
import { catching } from '#base/tryOr.ts';
import type { IdentityDeserializer, MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { type PolicyRule, principalText, printPolicyRule } from '#fabric/protos/policyText.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { CURRENT_RULES, hasChecksOf, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { decodeSignaturePolicy } from './decodePolicy.ts';
import type { Policy, PolicyResult, SatisfiedPrincipal, SignedData, UnsatisfiedPrincipal } from './policy.ts';
import { PolicyError } from './policyError.ts';
import { validIdentities } from './validIdentities.ts';

/** Maximum number of unsatisfied principals in a result, and of identities reported for each. */
const MAX_REPORTED = 50;
/** These limit the text of a policy. A small policy that repeats a long name would otherwise exceed the largest string. */
const MAX_SHOWN_RULES = 200;
const MAX_PRINCIPAL_TEXT = 200;

/** A compiled rule. */
type Rule = { readonly principal: NamedPrincipal } | RuleList;

interface RuleList {
  readonly n: number;
  readonly rules: readonly Rule[];
}

interface NamedPrincipal {
  readonly message: msp.MSPPrincipal;
  readonly text: string;
}

/** Result of a policy, with the satisfied principals. */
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
    this.#rule = compile(envelope, rules);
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
    const envelope = decodeSignaturePolicy(bytes);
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
    const { satisfied, met } = ask(this.#rule, identities, unmet);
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

/** Neither this nor `ask` is recursive, because a policy may have thousands of levels. */
function compile(envelope: common.SignaturePolicyEnvelope, rules: RuleSet): Rule {
  const principals = envelope.getIdentitiesList().map((message) => ({ message, text: nameOf(message) }));
  const root: Rule[] = [];
  const waiting = [{ policy: envelope.getRule(), siblings: root }];
  // The loop also visits the entries that it appends.
  for (const { policy, siblings } of waiting) {
    if (policy === undefined) {
      throw new PolicyError('malformed', 'the signature policy has no rule');
    }
    const outOf = policy.getNOutOf();
    if (outOf === undefined) {
      siblings.push({ principal: principalOf(policy, principals) });
      continue;
    }
    const list = { n: outOf.getN(), rules: [] as Rule[] };
    // Under the older rules, a negative threshold is reached without any signature.
    if (list.n < 0 && hasChecksOf(rules, '3.1.6')) {
      throw new PolicyError('malformed', `the signature policy has the negative threshold ${list.n}`, {
        words: `invalid NOutOf policy: negative predicate ${list.n}`,
      });
    }
    siblings.push(list);
    for (const rule of outOf.getRulesList()) {
      waiting.push({ policy: rule, siblings: list.rules });
    }
  }
  return root[0] as Rule;
}

function principalOf(policy: common.SignaturePolicy, principals: readonly NamedPrincipal[]): NamedPrincipal {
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
  return principal;
}

function ask(rule: Rule, identities: readonly MspIdentity[], unmet: UnsatisfiedPrincipal[]): Outcome {
  const used = identities.map(() => false);
  const taken: { readonly principal: string; readonly index: number }[] = [];
  const begin = (list: RuleList) => ({ list, next: 0, verified: 0, takenBefore: taken.length });
  const root = begin('principal' in rule ? { n: 1, rules: [rule] } : rule);
  const outer: (typeof root)[] = [];
  for (let current = root; current !== root || root.next < root.list.rules.length; ) {
    const one = current.list.rules[current.next++];
    if (one === undefined) {
      const { list, verified, takenBefore } = current;
      current = outer.pop() as typeof root;
      if (verified >= list.n) {
        current.verified++;
      } else {
        for (const { index } of taken.splice(takenBefore)) {
          used[index] = false;
        }
      }
    } else if ('principal' in one) {
      const index = firstSatisfying(one.principal, identities, used, unmet);
      if (index !== null) {
        used[index] = true;
        taken.push({ principal: one.principal.text, index });
        current.verified++;
      }
    } else {
      outer.push(current);
      current = begin(one);
    }
  }
  const met = taken.map(({ principal, index }) => ({ principal, identity: identities[index] as MspIdentity }));
  return { satisfied: root.verified >= root.list.n, met };
}

/** The index of the first unused identity that satisfies the principal; null if there is none. */
function firstSatisfying(
  principal: NamedPrincipal,
  identities: readonly MspIdentity[],
  used: readonly boolean[],
  unmet: UnsatisfiedPrincipal[],
): number | null {
  const reasons: string[] = [];
  for (const [index, identity] of identities.entries()) {
    const reason = used[index] === true ? 'already used for another principal' : identity.satisfies(principal.message);
    if (reason === null) {
      return index;
    }
    if (reasons.length < MAX_REPORTED && unmet.length < MAX_REPORTED) {
      reasons.push(`${identity.label}: ${reason}`);
    }
  }
  if (unmet.length < MAX_REPORTED) {
    unmet.push({ principal: principal.text, reasons });
  }
  return null;
}

/** In the policy language. A principal that cannot be decoded gets a name that no valid principal has. */
function nameOf(principal: msp.MSPPrincipal): string {
  const text = catching(ProtoError, () => principalText(principal), null);
  if (text === null) {
    return `unreadable(${principal.getPrincipalClassification()})`;
  }
  return text.length > MAX_PRINCIPAL_TEXT ? `${text.slice(0, MAX_PRINCIPAL_TEXT)}…` : text;
}

/** The rules beyond the limit are shown as `…`. */
function textRule(root: Rule): PolicyRule {
  let left = MAX_SHOWN_RULES;
  const convert = (rule: Rule): PolicyRule => {
    left--;
    if ('principal' in rule) {
      return { principal: rule.principal.text };
    }
    const rules: PolicyRule[] = [];
    for (const one of rule.rules) {
      if (left <= 0) {
        return { n: rule.n, rules: [...rules, { principal: '…' }] };
      }
      rules.push(convert(one));
    }
    return { n: rule.n, rules };
  };
  return convert(root);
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
  // The text of a combined principal hides its inner parts, so say what is wrong with it.
  const why = unmet.find(({ principal }) => principal.startsWith('all('))?.reasons[0]?.slice(0, MAX_PRINCIPAL_TEXT);
  return `${expression} is not satisfied${missing}${there}${why === undefined ? '' : `; ${why}`}`;
}
