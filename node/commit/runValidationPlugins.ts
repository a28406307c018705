import type { ChannelBundle } from '#node/channel/bundle.ts';
import type { StateReader } from '#node/ledger/state/stateDatabase.ts';
import type { CheckedTransaction } from './checkSignatures.ts';
import { CommitError } from './commitError.ts';
import type { EndorsementRules } from './endorsementRules.ts';
import type { PolicyAnswer, PolicyEvaluator } from './policyEvaluator.ts';
import { reasonOf } from './verdict.ts';

/** Results of the plugins for one transaction, by namespace. */
export type PluginAnswers = ReadonlyMap<string, PolicyAnswer>;

const NO_ANSWERS: PluginAnswers = new Map();

export interface ValidationPluginModules {
  readonly bundle: ChannelBundle;
  readonly evaluator: PolicyEvaluator;
  readonly state: StateReader;
}

/** @throws CommitError `plugin_failed` */
export async function runValidationPlugins(
  { envelope, txId, written, endorsers }: CheckedTransaction,
  rulesOf: ReadonlyMap<string, EndorsementRules | string>,
  { bundle, evaluator, state }: ValidationPluginModules,
): Promise<PluginAnswers> {
  let answers: Map<string, PolicyAnswer> | null = null;
  for (const namespace of written?.namespaces ?? []) {
    const rules = rulesOf.get(namespace);
    if (endorsers === null || rules === undefined || typeof rules === 'string' || rules.plugin === undefined) {
      continue;
    }
    answers ??= new Map();
    try {
      const answer = await rules.plugin.validate({
        bundle,
        state,
        namespace,
        txId,
        envelope,
        view: envelope.transaction.action.readWriteSet.namespace(namespace),
        endorsers: endorsers.identities,
        parameter: rules.policy,
        evaluatePolicy: (policy) => evaluator.evaluate(policy, endorsers),
      });
      answers.set(namespace, answer);
    } catch (cause) {
      const detail = `validation plugin of chaincode ${namespace} failed on transaction ${txId}: ${reasonOf(cause)}`;
      throw new CommitError('plugin_failed', null, detail, { cause });
    }
  }
  return answers ?? NO_ANSWERS;
}
