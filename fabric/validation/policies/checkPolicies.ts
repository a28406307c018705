import type { ChaincodeDefinitions } from '#fabric/definitions/chaincodeDefinitions.ts';
import { LEGACY_NAMESPACE } from '#fabric/definitions/definitionState.ts';
import type { NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import type { CheckedEndorsers } from '#fabric/validation/checkEndorsers.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { invalidChaincodeCode } from '#fabric/validation/namespaceRules.ts';
import { choosePolicies, type ChosenPolicy } from '#base/policyChoice.ts';
import { checkLscc } from './checkLscc.ts';
import {
  type EndorsementRules,
  endorsementRules,
  lsccEndorsementRules,
  type StoredPolicy,
} from './endorsementRules.ts';
import { KeyLevelPolicies, someWrittenKeys, type WrittenKey, writtenKeys } from './keyLevelPolicies.ts';
import type { PolicyAnswer } from './policyEvaluator.ts';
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
    const hasKeys = view !== null && capabilities.keyLevelEndorsement;
    const written = hasKeys ? (keyLevel.isEmpty ? someWrittenKeys(view) : writtenKeys(view)) : [];
    const policies = {
      ofChaincode: rules.policy,
      ofCollection: (collection: string) => unlessEmpty(rules.collectionPolicy(collection)),
      ofKey: (key: WrittenKey) => (keyLevel.wasUpdated(key) ? changedInBlock(key) : keyLevel.policyOf(key)),
    };
    for (const chosen of choosePolicies<WrittenKey, StoredPolicy>(written, policies)) {
      const { policy } = chosen;
      if ('refused' in policy) {
        return policy.refused;
      }
      const unmet = evaluator.evaluate(policy, endorsers);
      if (unmet !== null) {
        return `endorsement policy of ${ownerOf(chosen, name)}: ${unmet}`;
      }
    }
    return null;
  }
}

const unlessEmpty = (policy: StoredPolicy | null): StoredPolicy | null =>
  policy instanceof Uint8Array && policy.length === 0 ? null : policy;

const changedInBlock = ({ stateKey }: WrittenKey): StoredPolicy => ({
  refused: `the endorsement policy of key ${JSON.stringify(stateKey.key)} was changed earlier in the block`,
});

function ownerOf({ level, key }: ChosenPolicy<WrittenKey, StoredPolicy>, namespace: string): string {
  if (level === 'chaincode') {
    return `chaincode ${namespace}`;
  }
  return level === 'key'
    ? `key ${JSON.stringify(key.stateKey.key)} in ${namespace}`
    : `collection ${key.collection} of ${namespace}`;
}

function policyFailure(unmet: string, { rejected }: CheckedEndorsers): ValidationResult {
  const dropped = rejected.length === 0 ? '' : `; rejected endorsements: ${rejected.join(', ')}`;
  return invalid(Code.ENDORSEMENT_POLICY_FAILURE, `${unmet}${dropped}`);
}
