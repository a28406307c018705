import { common } from '@hyperledger/fabric-protos';
import { majorityOf } from '#base/quorums.ts';
import type { IdentityDeserializer, MspIdentity } from '#fabric/msp/mspIdentity.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { readingPolicy } from './decodePolicy.ts';
import type { Policy, PolicyResult, SignedData } from './policy.ts';
import { PolicyError } from './policyError.ts';
import { validIdentities } from './validIdentities.ts';

export type ImplicitMetaRule = 'ANY' | 'ALL' | 'MAJORITY';
const RULES: readonly ImplicitMetaRule[] = ['ANY', 'ALL', 'MAJORITY'];

/** A subgroup, and its policy with the requested name. */
export interface SubPolicy {
  readonly group: string;
  readonly policy: Policy;
}

/** A policy over the policies of the subgroups: any, all or a majority of them must be satisfied, each by the same signatures. */
export class ImplicitMetaPolicy implements Policy {
  readonly expression: string;
  readonly threshold: number;
  readonly subPolicies: readonly SubPolicy[];
  readonly #name: string;
  readonly #msps: IdentityDeserializer;

  /**
   * @param bytes a `common.ImplicitMetaPolicy`
   * @param subPolicies the policy of every subgroup, or one that rejects if the subgroup has none
   * @throws PolicyError `malformed`
   */
  constructor(bytes: Uint8Array, subPolicies: (name: string) => readonly SubPolicy[], msps: IdentityDeserializer) {
    const message = readingPolicy(() => decodeMessage(common.ImplicitMetaPolicy, bytes, 'common.ImplicitMetaPolicy'));
    const rule = RULES[message.getRule()];
    this.#name = message.getSubPolicy();
    this.#msps = msps;
    this.subPolicies = subPolicies(this.#name);
    this.expression = `${rule ?? message.getRule()} ${this.#name}`;
    this.threshold = thresholdOf(rule, this.subPolicies.length);
  }

  async evaluate(signed: readonly SignedData[]): Promise<PolicyResult> {
    const { identities, rejected } = await validIdentities(signed, this.#msps);
    return { ...this.evaluateIdentities(identities), rejected };
  }

  evaluateIdentities(identities: readonly MspIdentity[]): PolicyResult {
    const results = this.subPolicies.map(({ group, policy }) => ({
      group,
      result: policy.evaluateIdentities(identities),
    }));
    const held = results.filter(({ result }) => result.satisfied);
    const failed = results.filter(({ result }) => !result.satisfied);
    // With an unknown rule, Go requires no subgroup, and reports a failure if any is satisfied.
    const satisfied = this.threshold === 0 ? held.length === 0 : held.length >= this.threshold;
    const count = `${held.length} of ${results.length} '${this.#name}' policies are satisfied, ${this.threshold} required`;
    return {
      satisfied,
      expression: this.expression,
      satisfiedBy: held.flatMap(({ result }) => result.satisfiedBy),
      unsatisfied: failed.flatMap(({ result }) => result.unsatisfied).slice(0, 50),
      rejected: [],
      reason: satisfied
        ? `${this.expression} is satisfied: ${count}`
        : `${this.expression} is not satisfied: ${count}${because(failed)}`,
      refusal: satisfied
        ? null
        : `implicit policy evaluation failed - ${held.length} sub-policies were satisfied, but this policy requires ${this.threshold} of the '${this.#name}' sub-policies to be satisfied`,
    };
  }
}

/** How many subgroups must be satisfied; 0 if there are none. */
function thresholdOf(rule: ImplicitMetaRule | undefined, groups: number): number {
  switch (rule) {
    case 'ANY':
      return Math.min(1, groups);
    case 'ALL':
      return groups;
    case 'MAJORITY':
      return groups === 0 ? 0 : majorityOf(groups);
    default:
      return 0;
  }
}

function because(failed: readonly { readonly group: string; readonly result: PolicyResult }[]): string {
  const told = failed.slice(0, 10).map(({ group, result }) => `${group}: ${result.reason}`);
  return told.length === 0 ? '' : ` (${told.join('; ')})`;
}

/**
 * Parses `ANY Readers`, `ALL Writers`, `MAJORITY Admins` from configuration files (Fabric, `ImplicitMetaFromString`).
 * @throws PolicyError `syntax`
 */
export function parseImplicitMeta(text: string): common.ImplicitMetaPolicy {
  const parts = text.split(' ');
  const [rule, subPolicy] = parts;
  if (parts.length !== 2 || rule === undefined || subPolicy === undefined) {
    throw new PolicyError('syntax', `expected two space separated tokens, but got ${parts.length}`);
  }
  const number = (RULES as readonly string[]).indexOf(rule);
  if (number < 0) {
    throw new PolicyError('syntax', `unknown rule type '${rule}', expected ALL, ANY, or MAJORITY`);
  }
  const message = new common.ImplicitMetaPolicy();
  message.setRule(number as 0 | 1 | 2);
  message.setSubPolicy(subPolicy);
  return message;
}
