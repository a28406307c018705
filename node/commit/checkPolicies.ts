import type { ChaincodeDefinitions } from '#fabric/definitions/chaincodeDefinitions.ts';
import { LEGACY_NAMESPACE } from '#fabric/definitions/definitionState.ts';
import type { NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import type { CheckedEndorsers } from '#fabric/validation/checkEndorsers.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { invalidChaincodeCode } from '#fabric/validation/namespaceRules.ts';
import { checkLscc } from './checkLscc.ts';
import { type EndorsementRules, endorsementRules, lsccEndorsementRules } from './endorsementRules.ts';
import { KeyLevelPolicies, someWrittenKeys, writtenKeys } from './keyLevelPolicies.ts';
import type { PolicyAnswer, PolicyEvaluator } from './policyEvaluator.ts';
import { type PluginAnswers, runValidationPlugins, type ValidationPluginModules } from './runValidationPlugins.ts';
import type { ValidationPlugins } from './validationPlugins.ts';
import { Code, invalid, VALID, type ValidationResult } from '#fabric/validation/validationResult.ts';

export interface PolicyModules extends ValidationPluginModules {
  readonly definitions: ChaincodeDefinitions;
  /** In addition to Fabric's own. */
  readonly plugins?: ValidationPlugins;
}

/**
 * Evaluates the endorsement policies for the transactions of a block, in block order. For each namespace that a transaction wrote to, these
 * are the policies of the keys, the collections and the chaincode (Fabric, core/handlers/validation/builtin). Keys have policies from V1_3
 * on, and collections from V2_0 on.
 *
 * @param transactions null for those that were already found invalid
 * @returns a result for each, VALID if no policy was evaluated
 * @throws CommitError `unknown_plugin`, `plugin_failed`, `state_unreadable`; DefinitionError
 */
export async function checkPolicies(
  transactions: readonly (CheckedTransaction | null)[],
  modules: PolicyModules,
): Promise<ValidationResult[]> {
  const { definitions, state, bundle, plugins } = modules;
  const { v20Validation } = bundle.applicationCapabilities;
  const rules = new Map<string, EndorsementRules | string>();
  const lsccAnswers = new Map<CheckedTransaction, PolicyAnswer>();
  const views: NamespaceView[] = [];
  for (const transaction of transactions) {
    if (transaction?.written == null) {
      continue;
    }
    const { written, envelope } = transaction;
    for (const namespace of written.namespaces) {
      if (!rules.has(namespace)) {
        const found = v20Validation
          ? endorsementRules(namespace, definitions, bundle, plugins)
          : lsccEndorsementRules(namespace, state, bundle, plugins);
        rules.set(namespace, await found);
      }
    }
    if (!v20Validation && written.chaincode === LEGACY_NAMESPACE) {
      lsccAnswers.set(transaction, await checkLscc(envelope, modules));
    }
    views.push(...envelope.transaction.action.readWriteSet.namespaces);
  }
  const keyLevel = await KeyLevelPolicies.load(state, views, v20Validation ? undefined : (policy) => policy);
  const answers = await runValidationPlugins(transactions, rules, modules);
  const block = { rules, keyLevel, lsccAnswers };
  return transactions.map((one, index) =>
    one === null || one.written === null ? VALID : checkTransactionPolicies(one, block, modules, answers.get(index)),
  );
}

/** The policies that were read from the state for the transactions of a block. */
interface BlockPolicies {
  readonly rules: ReadonlyMap<string, EndorsementRules | string>;
  readonly keyLevel: KeyLevelPolicies;
  readonly lsccAnswers: ReadonlyMap<CheckedTransaction, PolicyAnswer>;
}

function checkTransactionPolicies(
  transaction: CheckedTransaction,
  { rules: rulesOf, keyLevel, lsccAnswers }: BlockPolicies,
  { evaluator, bundle: { applicationCapabilities: capabilities } }: PolicyModules,
  pluginAnswers: PluginAnswers | undefined,
): ValidationResult {
  const { namespaces } = transaction.written ?? { namespaces: [] };
  const endorsers = transaction.endorsers as CheckedEndorsers;
  const { readWriteSet, chaincode: ran } = transaction.envelope.transaction.action;
  let result = VALID;
  // All namespaces are evaluated, although the first failure decides, because a key's new policy takes effect if its own namespace's
  // policies were satisfied. (Fabric evaluates them in no particular order.)
  for (const namespace of namespaces) {
    const own = resultFor(namespace, rulesOf.get(namespace) as EndorsementRules | string);
    if (result.code === Code.VALID) {
      result = own;
    }
  }
  return result;

  function resultFor(namespace: string, rules: EndorsementRules | string): ValidationResult {
    if (typeof rules === 'string') {
      return invalid(invalidChaincodeCode(capabilities), rules);
    }
    if (rules.version !== undefined && namespace === ran.name && rules.version !== ran.version) {
      const reason = `version ${ran.version} of chaincode ${namespace} ran, but the channel has ${rules.version}`;
      return invalid(Code.EXPIRED_CHAINCODE, reason);
    }
    const view = readWriteSet.namespace(namespace);
    const unmet = checkNamespace(namespace, view, rules) ?? lsccAnswers.get(transaction) ?? null;
    if (unmet !== null) {
      return policyFailure(unmet, endorsers);
    }
    if (view !== null) {
      keyLevel.noteUpdates(view);
    }
    return VALID;
  }

  function checkNamespace(name: string, view: NamespaceView | null, rules: EndorsementRules): PolicyAnswer {
    if (rules.plugin !== undefined) {
      const answer = pluginAnswers?.get(name);
      return answer === undefined ? `the validation plugin of ${name} was not called` : answer;
    }
    const asked = new PolicyChecks(name, rules, endorsers, evaluator);
    if (view !== null && capabilities.keyLevelEndorsement) {
      for (const key of keyLevel.isEmpty ? someWrittenKeys(view) : writtenKeys(view)) {
        const unmet = keyLevel.wasUpdated(key)
          ? `the endorsement policy of key ${JSON.stringify(key.stateKey.key)} was changed earlier in the block`
          : asked.ask(keyLevel.policyOf(key), key.collection, key.stateKey.key);
        if (unmet !== null) {
          return unmet;
        }
      }
    }
    return asked.askAtLeastChaincode();
  }
}

function policyFailure(unmet: string, { rejected }: CheckedEndorsers): ValidationResult {
  const dropped = rejected.length === 0 ? '' : `; rejected endorsements: ${rejected.join(', ')}`;
  return invalid(Code.ENDORSEMENT_POLICY_FAILURE, `${unmet}${dropped}`);
}

/** Tracks which policies of a namespace were evaluated for one transaction. Each is evaluated at most once, and at least one must be. */
class PolicyChecks {
  readonly #namespace: string;
  readonly #rules: EndorsementRules;
  readonly #endorsers: CheckedEndorsers;
  readonly #evaluator: PolicyEvaluator;
  /** Names of the collections whose policy was satisfied. The empty name stands for the chaincode's policy. */
  readonly #met = new Set<string>();
  #any = false;

  constructor(namespace: string, rules: EndorsementRules, endorsers: CheckedEndorsers, evaluator: PolicyEvaluator) {
    this.#namespace = namespace;
    this.#rules = rules;
    this.#endorsers = endorsers;
    this.#evaluator = evaluator;
  }

  /** Evaluates the key's own policy if it has one, else the collection's policy, else the chaincode's policy. */
  ask(keyPolicy: Uint8Array | null, collection: string, key: string): PolicyAnswer {
    if (keyPolicy !== null) {
      const unmet = this.#evaluator.evaluate(keyPolicy, this.#endorsers);
      if (unmet !== null) {
        return `endorsement policy of key ${JSON.stringify(key)} in ${this.#namespace}: ${unmet}`;
      }
      this.#any = true;
      return null;
    }
    if (collection !== '') {
      if (this.#met.has(collection)) {
        return null;
      }
      const policy = this.#rules.collectionPolicy(collection);
      if (policy !== null && 'refused' in policy) {
        return policy.refused;
      }
      if (policy !== null && policy.length > 0) {
        return this.#evaluate(policy, collection, `collection ${collection} of ${this.#namespace}`);
      }
    }
    return this.#met.has('') ? null : this.#evaluate(this.#rules.policy, '', `chaincode ${this.#namespace}`);
  }

  /** Evaluates the chaincode's policy if no other policy applied, because a transaction that writes nothing must still be endorsed. */
  askAtLeastChaincode(): PolicyAnswer {
    return this.#any ? null : this.#evaluate(this.#rules.policy, '', `chaincode ${this.#namespace}`);
  }

  #evaluate(policy: Uint8Array, name: string, whose: string): PolicyAnswer {
    const unmet = this.#evaluator.evaluate(policy, this.#endorsers);
    if (unmet !== null) {
      return `endorsement policy of ${whose}: ${unmet}`;
    }
    this.#met.add(name);
    this.#any = true;
    return null;
  }
}
