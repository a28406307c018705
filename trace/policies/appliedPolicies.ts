import { implicitOwner } from '#base/implicitCollections.ts';
import type { Position } from '../keys/keyHistory.ts';
import { type KeyPolicy, NO_KEY_POLICY, NOT_LOOKED_UP, type PolicyGap } from '../keys/keyPolicy.ts';
import { isSameKey, type KeyInChannel } from '../keys/keySet.ts';
import { DEFINITIONS, hasFullList, recordedKeys } from '../keys/recordedKeys.ts';
import { choosePolicies } from '#base/policyChoice.ts';
import type { ChaincodeDefinition, ChannelConfig } from '../record/recordedNetwork.ts';
import type { BareAppliedPolicy } from '../trace.ts';
import { configInForce, definitionInForce, type PolicyQuestion } from './definitionInForce.ts';
import { isSatisfied } from './evaluate.ts';
import {
  implicitRequirement,
  keyRequirement,
  LIFECYCLE_POLICY,
  type Requirement,
  requirementOf,
} from './requirement.ts';

/** What the history of a channel says about the policies that a transaction's keys have of their own. */
export interface OwnPolicies {
  /** The position for which the keys were looked up. Null if no block with the transaction was collected. */
  readonly at: Position | null;
  readonly keys: readonly (KeyInChannel & { readonly policy: KeyPolicy })[];
  /** The chaincodes in which certainly no key has a policy of its own. */
  readonly withoutKeyPolicies: readonly string[];
  /** The chaincodes in which transactions are known to have set the policy of a key, or to have written to an implicit collection. */
  readonly withOwnPolicies: readonly string[];
  /** A block that was not collected may have redefined a chaincode between the transaction's endorsement and its commit. */
  readonly mayLackDefinition?: boolean;
}

/** A policy that applies, before it is evaluated. `requirement` is null if the policy is unknown. */
export type Applying = Omit<BareAppliedPolicy, 'expression' | 'satisfied' | 'satisfiedBy' | 'missing' | 'parts'> & {
  readonly requirement: Requirement | null;
};

export interface Applied {
  readonly policies: readonly Applying[];
  readonly config: ChannelConfig | null;
  /** The transaction's writes are unknown, so the chaincode's policy is only assumed. */
  readonly lacksWrites: boolean;
}

export type Question = PolicyQuestion & { readonly ownPolicies?: OwnPolicies | undefined };

/** The policies that apply to a transaction when a block is validated. Null if the definition of the called chaincode is unknown. */
export function appliedPolicies(question: Question, called: string, block: number): Applied | null {
  const { readWriteSets: sets = [], writeDetails: details } = question;
  const config = configInForce(question, block);
  const { writes } = recordedKeys({ rw_sets: sets, write_details: details });
  const policies: Applying[] = [];
  // An earlier release did not list the private keys of which a transaction set only the policy.
  const unrecorded = details === undefined ? sets.filter((set) => set['collections'] !== undefined) : [];
  for (const name of new Set([called, ...[...writes, ...unrecorded].map(({ namespace }) => namespace)])) {
    const chaincode = new ChaincodeRules(question, name, block, config);
    if (name === called && chaincode.own.requirement === null) {
      return null;
    }
    const written = writes.filter(({ namespace }) => namespace === name);
    const isCut =
      sets.some((set) => set.namespace === name && hasFullList(set, 'writes', details)) &&
      question.ownPolicies?.withoutKeyPolicies.includes(name) !== true;
    const unlisted: PolicyGap | null = unrecorded.some(({ namespace }) => namespace === name)
      ? { kind: 'earlier_release', lastBlock: block }
      : isCut
        ? { kind: 'limit' }
        : null;
    policies.push(
      ...(sets.length === 0
        ? [assumed(chaincode.own, chaincode.mayHaveOthers)]
        : chaincode.applyingTo(written, unlisted)),
    );
  }
  return { policies, config, lacksWrites: sets.length === 0 };
}

const assumed = (policy: Applying, isAssumed: boolean): Applying => (isAssumed ? { ...policy, isAssumed } : policy);

/** The policies of one chaincode, of its collections and of its keys. */
class ChaincodeRules {
  readonly own: Applying;
  readonly #question: Question;
  readonly #name: string;
  readonly #block: number;
  readonly #config: ChannelConfig | null;
  readonly #definition: ChaincodeDefinition | null;

  constructor(question: Question, name: string, block: number, config: ChannelConfig | null) {
    this.#question = question;
    this.#name = name;
    this.#block = block;
    this.#config = config;
    this.#definition = name === DEFINITIONS ? null : definitionInForce(question, name, block);
    const isLifecycle = name === DEFINITIONS && config?.application_policies !== undefined;
    const policy = isLifecycle ? { expression: LIFECYCLE_POLICY, reference: LIFECYCLE_POLICY } : this.#definition;
    const plugin = this.#definition?.validation_plugin;
    this.own = {
      kind: 'chaincode',
      chaincode: name,
      ...this.#defined((at) => policy && requirementOf(policy, at)),
      ...(plugin !== undefined && { plugin }),
    };
  }

  /** Whether anything shows that another policy, with another result for these endorsers, can take the place of the chaincode's. */
  get mayHaveOthers(): boolean {
    const { ownPolicies, endorsers } = this.#question;
    const ofCollections =
      this.#definition?.collections?.flatMap(({ name }) => this.#ofCollection(name)?.requirement ?? []) ?? [];
    const results = [this.own.requirement!, ...ofCollections].map((one) => isSatisfied(one, endorsers, this.#config));
    return ownPolicies?.withOwnPolicies.includes(this.#name) === true || new Set(results).size > 1;
  }

  /** @param unlisted why the record may lack written keys that have a policy; null if it lacks none */
  applyingTo(written: readonly KeyInChannel[], unlisted: PolicyGap | null): Applying[] {
    if (this.own.plugin !== undefined) {
      return [this.own];
    }
    const known = new Map(written.map((key) => [key, this.#ofKey(key)]));
    const choose = (isOwn: (policy: KeyPolicy) => boolean) => [
      ...choosePolicies(written, {
        ofChaincode: this.own,
        ofCollection: (collection) => this.#ofCollection(collection),
        ofKey: (key) => (isOwn(known.get(key)!) ? this.#keyEntry(key, known.get(key)!) : null),
      }),
    ];
    const certain = choose((policy) => hasOwn(policy) || policy.gap !== undefined || policy.changedBy !== undefined);
    // The last known policy of a key is the best assumption, and otherwise that it has none.
    const isListed = ({ kind, collection }: Applying) =>
      certain.some(({ policy }) => policy.kind === kind && policy.collection === collection);
    const others = choose(hasOwn).flatMap(({ level, policy }) =>
      level === 'key' || isListed(policy) ? [] : assumed(policy, true),
    );
    // The chaincode's policy applies to a transaction without writes, so it is in doubt if there may be unlisted writes.
    const listed = certain.map(({ policy, key }) => assumed(policy, key === null && unlisted !== null));
    const more = unlisted && this.#keyEntry({ namespace: this.#name, key: '' }, { expression: null, gap: unlisted });
    return [...joinKeys(listed), ...(more ? [{ ...more, keys: [] }] : []), ...others];
  }

  #ofKey(key: KeyInChannel): KeyPolicy {
    const { ownPolicies, block, index } = this.#question;
    if (ownPolicies?.at?.block !== block || ownPolicies.at.index !== index) {
      return { expression: null, gap: earlierBlocks(this.#block) };
    }
    return ownPolicies.withoutKeyPolicies.includes(key.namespace)
      ? NO_KEY_POLICY
      : (ownPolicies.keys.find((one) => isSameKey(one, key))?.policy ?? NOT_LOOKED_UP);
  }

  #keyEntry({ collection, key }: KeyInChannel, policy: KeyPolicy): Applying {
    const { setBy, gap, changedBy } = policy;
    return {
      kind: 'key',
      chaincode: this.#name,
      ...(collection !== undefined && { collection }),
      keys: [key],
      requirement: keyRequirement(policy),
      setBy: setBy ? { txId: setBy.txId, block: setBy.block } : null,
      ...(changedBy && { changedBy: { txId: changedBy.txId, isCertain: changedBy.isCertain } }),
      ...(gap && changedBy?.isCertain !== true && { gap }),
    };
  }

  #ofCollection(collection: string): Applying | null {
    const names = { chaincode: this.#name, collection };
    const owner = implicitOwner(collection);
    if (owner !== null) {
      const requirement = implicitRequirement(owner, this.#config);
      const block = this.#configuredIn((config) => implicitRequirement(owner, config));
      return {
        kind: 'implicit_collection',
        ...names,
        requirement,
        setBy: block === null ? null : { txId: null, block },
      };
    }
    const policies = this.#definition?.collections?.find(({ name }) => name === collection)?.policies;
    if (policies === undefined) {
      return { kind: 'collection', ...names, requirement: null, setBy: null };
    }
    const { endorsement } = policies;
    return endorsement
      ? { kind: 'collection', ...names, ...this.#defined((at) => requirementOf(endorsement, at)) }
      : null;
  }

  /** A policy of the definition. If it refers to the channel's configuration, a later update of that may have set it. */
  #defined(resolve: (config: ChannelConfig | null) => Requirement | null): Pick<Applying, 'requirement' | 'setBy'> {
    const { network, channel } = this.#question;
    const defined = network.definitions(channel).find(({ value }) => value === this.#definition)?.block ?? -1;
    const [requirement, block] = [resolve(this.#config), Math.max(defined, this.#configuredIn(resolve) ?? -1)];
    return { requirement, setBy: requirement === null || block < 0 ? null : { txId: null, block } };
  }

  /** The block since which the channel's configurations give the same policy. Null if an earlier configuration was not collected. */
  #configuredIn(resolve: (config: ChannelConfig) => Requirement | null): number | null {
    const { network, channel } = this.#question;
    const configs = network.configs(channel).filter(({ block }) => block <= this.#block);
    const now = JSON.stringify(this.#config && resolve(this.#config));
    const other = configs.findLastIndex(({ value }) => JSON.stringify(resolve(value)) !== now);
    const first = configs[other + 1];
    const followsOther = other >= 0 && first?.value.sequence === configs[other]!.value.sequence + 1;
    return first !== undefined && (first.block === 0 || followsOther) ? first.block : null;
  }
}

const hasOwn = ({ expression, setBy, changedBy }: KeyPolicy): boolean =>
  expression !== null || setBy !== undefined || changedBy?.isCertain === true;

const earlierBlocks = (block: number): PolicyGap => ({
  kind: 'blocks',
  firstBlock: 0,
  lastBlock: Math.max(0, block - 1),
});

/** Gives the keys with the same policy and the same history one entry. */
function joinKeys(policies: readonly Applying[]): Applying[] {
  const same = Map.groupBy(policies, (policy) => JSON.stringify({ ...policy, keys: undefined }));
  return [...same.values()].map((all) =>
    all[0]!.keys === undefined ? all[0]! : Object.assign({}, all[0]!, { keys: all.flatMap(({ keys = [] }) => keys) }),
  );
}
