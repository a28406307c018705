import pLimit from 'p-limit';
import { textOfError } from '#base/errorText.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { verifySignature } from '#fabric/crypto/verify.ts';
import { X509Identity } from '#fabric/msp/x509Identity.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import type { CheckedTransaction } from '#fabric/validation/checkSignatures.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import type { EndorsementRules } from './endorsementRules.ts';
import type { PolicyAnswer, PolicyEvaluator } from './policyEvaluator.ts';
import type { ValidationContext, ValidationPlugin } from './validationPlugins.ts';

/** Results of the plugins for one transaction, by namespace. */
export type PluginAnswers = ReadonlyMap<string, PolicyAnswer>;

export interface ValidationPluginModules {
  readonly bundle: ChannelBundle;
  readonly evaluator: PolicyEvaluator;
  /** The state after the previous block. */
  readonly state: StateReader;
  /** How many calls of plugins may be pending at a time. Default 1. */
  readonly inFlight?: number;
}

type RulesByNamespace = ReadonlyMap<string, EndorsementRules | string>;

interface PluginCall {
  readonly index: number;
  readonly plugin: ValidationPlugin;
  readonly context: ValidationContext;
}

/**
 * Calls the plugins of a block's transactions. Calls start in block order and overlap. The result does not depend on the order in which
 * they end, and none is pending afterwards.
 * @param transactions null for those that were already found invalid
 * @returns the answers by index of the transaction
 * @throws CommitError `plugin_failed`, for the first call in block order that failed
 */
export async function runValidationPlugins(
  transactions: readonly (CheckedTransaction | null)[],
  rulesOf: RulesByNamespace,
  modules: ValidationPluginModules,
): Promise<ReadonlyMap<number, PluginAnswers>> {
  const answers = new Map<number, Map<string, PolicyAnswer>>();
  if (!rulesOf.values().some((rules) => typeof rules !== 'string' && rules.plugin !== undefined)) {
    return answers;
  }
  const calls = transactions.flatMap((one, index) => (one === null ? [] : callsOf(one, index, rulesOf, modules)));
  const limit = pLimit(modules.inFlight ?? 1);
  const results = await Promise.allSettled(calls.map(({ plugin, context }) => limit(() => plugin.validate(context))));
  for (const [n, result] of results.entries()) {
    const { index, context } = calls[n] as PluginCall;
    const { namespace, txId } = context;
    if (result.status === 'rejected') {
      const cause: unknown = result.reason;
      const detail = `validation plugin of chaincode ${namespace} failed on transaction ${txId}: ${textOfError(cause)}`;
      throw new CommitError('plugin_failed', null, detail, { cause });
    }
    answers.set(index, (answers.get(index) ?? new Map<string, PolicyAnswer>()).set(namespace, result.value));
  }
  return answers;
}

function callsOf(
  { envelope, txId, written, endorsers }: CheckedTransaction,
  index: number,
  rulesOf: RulesByNamespace,
  { bundle, evaluator, state }: ValidationPluginModules,
): PluginCall[] {
  return (written?.namespaces ?? []).flatMap((namespace) => {
    const rules = rulesOf.get(namespace);
    if (endorsers === null || rules === undefined || typeof rules === 'string' || rules.plugin === undefined) {
      return [];
    }
    const context: ValidationContext = {
      bundle,
      state,
      namespace,
      txId,
      envelope,
      view: envelope.transaction.action.readWriteSet.namespace(namespace),
      endorsers: endorsers.identities.filter((identity) => identity instanceof X509Identity),
      parameter: rules.policy,
      evaluatePolicy: (policy) => evaluator.evaluate(policy, endorsers),
      verifySignature,
    };
    return [{ index, plugin: rules.plugin, context }];
  });
}
