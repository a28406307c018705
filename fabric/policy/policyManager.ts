import { common } from '@hyperledger/fabric-protos';
import type { IdentityDeserializer } from '#fabric/msp/mspIdentity.ts';
import type { ConfigGroupNode } from '#fabric/protos/configTree.ts';
import { CURRENT_RULES, type RuleSet } from '#fabric/validation/ruleSets.ts';
import { ImplicitMetaPolicy } from './implicitMeta.ts';
import type { Policy } from './policy.ts';
import { PolicyError } from './policyError.ts';
import { RejectPolicy } from './rejectPolicy.ts';
import { SignaturePolicy } from './signaturePolicy.ts';

const { PolicyType } = common.Policy;

/** Paths of policies that every channel has. */
export const POLICY_PATHS = {
  channelReaders: '/Channel/Readers',
  channelWriters: '/Channel/Writers',
  applicationReaders: '/Channel/Application/Readers',
  applicationWriters: '/Channel/Application/Writers',
  applicationAdmins: '/Channel/Application/Admins',
  endorsement: '/Channel/Application/Endorsement',
  lifecycleEndorsement: '/Channel/Application/LifecycleEndorsement',
  blockValidation: '/Channel/Orderer/BlockValidation',
  ordererAdmins: '/Channel/Orderer/Admins',
  ordererReaders: '/Channel/Orderer/Readers',
  ordererWriters: '/Channel/Orderer/Writers',
} as const;

/** The parts of a configuration group that the manager reads. */
export type PolicyGroup = Pick<ConfigGroupNode, 'policies'> & { readonly groups: ReadonlyMap<string, PolicyGroup> };

/** The policies of a channel's configuration, by path. Immutable: a new configuration gets a new manager. */
export class PolicyManager {
  /** The group's path, e.g. `Channel/Application`. */
  readonly path: string;
  readonly #policies: ReadonlyMap<string, Policy>;
  readonly #managers: ReadonlyMap<string, PolicyManager>;

  private constructor(
    path: string,
    policies: ReadonlyMap<string, Policy>,
    managers: ReadonlyMap<string, PolicyManager>,
  ) {
    this.path = path;
    this.#policies = policies;
    this.#managers = managers;
  }

  /**
   * Compiles every policy of a group and its subgroups.
   * @param path of the group; `Channel` for the root
   * @throws PolicyError for a policy that cannot be used, which makes the whole configuration unusable
   */
  static fromGroup(
    group: PolicyGroup,
    msps: IdentityDeserializer,
    path = 'Channel',
    rules: RuleSet = CURRENT_RULES,
  ): PolicyManager {
    const managers = new Map<string, PolicyManager>();
    for (const [name, below] of group.groups) {
      managers.set(name, PolicyManager.fromGroup(below, msps, `${path}/${name}`, rules));
    }
    const policies = new Map<string, Policy>();
    for (const [name, configPolicy] of group.policies) {
      const policy = configPolicy.getPolicy();
      if (policy === undefined) {
        throw new PolicyError('malformed', `policy ${name} at path ${path} was nil`);
      }
      policies.set(name, compile(policy, { name, path, managers, msps, rules }));
    }
    for (const [groupName, manager] of managers) {
      for (const [name, policy] of manager.#policies) {
        policies.set(`${groupName}/${name}`, policy);
      }
    }
    return new PolicyManager(path, policies, managers);
  }

  /**
   * A policy by its path: absolute (`/Channel/Application/Endorsement`) or relative to this group (`Application/Endorsement`). Null if it
   * does not exist.
   */
  policy(id: string): Policy | null {
    if (!id.startsWith('/')) {
      return this.#policies.get(id) ?? null;
    }
    const prefix = `/${this.path}`;
    // As in Go, the character after the prefix is not checked.
    return id.startsWith(prefix) ? (this.#policies.get(id.slice(prefix.length + 1)) ?? null) : null;
  }

  /** Like `policy`, but replaces a missing policy by one that is never satisfied. */
  policyOrReject(id: string): Policy {
    return this.policy(id) ?? new RejectPolicy(id);
  }

  /** The manager of a subgroup, by the names on its path; this manager if there are no names. Null if the subgroup does not exist. */
  manager(names: readonly string[]): PolicyManager | null {
    const [first, ...rest] = names;
    return first === undefined ? this : (this.#managers.get(first)?.manager(rest) ?? null);
  }

  /** Paths of all policies here and in subgroups, relative to this group. */
  get names(): readonly string[] {
    return [...this.#policies.keys()];
  }
}

function compile(
  policy: common.Policy,
  where: {
    readonly name: string;
    readonly path: string;
    readonly managers: ReadonlyMap<string, PolicyManager>;
    readonly msps: IdentityDeserializer;
    readonly rules: RuleSet;
  },
): Policy {
  const bytes = policy.getValue_asU8();
  const { name, path, managers, msps, rules } = where;
  try {
    switch (policy.getType()) {
      case PolicyType.SIGNATURE:
        return SignaturePolicy.fromBytes(bytes, msps, rules);
      case PolicyType.IMPLICIT_META: {
        const groups = [...managers].toSorted(([one], [other]) => (one < other ? -1 : 1));
        const below = (subPolicy: string) =>
          groups.map(([group, manager]) => ({ group, policy: manager.policyOrReject(subPolicy) }));
        return new ImplicitMetaPolicy(bytes, below, msps);
      }
      default:
        throw new PolicyError('unsupported', `unknown policy type: ${policy.getType()}`);
    }
  } catch (cause) {
    if (cause instanceof PolicyError) {
      const context = `policy ${name} at path ${path} did not compile`;
      const words = cause.words && `${context}: ${cause.words}`;
      throw new PolicyError(cause.code, `${context}: ${cause.message}`, { cause, words });
    }
    throw cause;
  }
}
