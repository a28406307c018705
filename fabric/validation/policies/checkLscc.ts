import { peer } from '@hyperledger/fabric-protos';
import { type ChaincodeData, readChaincodeData } from '#fabric/definitions/chaincodeData.ts';
import { CHAINCODE_NAME, CHAINCODE_VERSION, RESERVED_NAMES } from '#fabric/definitions/definitionRules.ts';
import { LEGACY_NAMESPACE, legacyCollectionsKey } from '#fabric/definitions/definitionState.ts';
import type { EnvelopeView } from '#fabric/protos/envelopeView.ts';
import type { ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { endorsersOf } from '#fabric/validation/checkEndorsers.ts';
import { invalidOrRethrow } from '#fabric/validation/transactionForm.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import { type LsccCall, readLsccCall } from './lsccCall.ts';
import { collectionsProblem } from './lsccCollections.ts';
import type { PolicyAnswer } from './policyEvaluator.ts';
import type { ValidationPluginModules } from './runValidationPlugins.ts';

const { GOLANG, NODE, JAVA, CAR } = peer.ChaincodeSpec.Type;
const LANGUAGES: ReadonlySet<number> = new Set([GOLANG, NODE, JAVA, CAR]);

/** A call of `lscc`, with the definition that it writes and the definition that is currently in the state. */
interface Change {
  readonly call: LsccCall;
  readonly next: ChaincodeData;
  readonly current: ChaincodeData | null;
}

/**
 * Checks a transaction that instantiates or upgrades a chaincode on a channel without V2_0. Any member can endorse it, so the committer
 * checks again that it writes what its call asks for, and that its creator satisfies the instantiation policy.
 * @returns null, or the reason for ENDORSEMENT_POLICY_FAILURE
 * @throws CommitError `beyond_limits`
 */
export async function checkLscc(envelope: EnvelopeView, modules: ValidationPluginModules): Promise<PolicyAnswer> {
  const { action } = envelope.transaction;
  const stored = async (key: string) => (await modules.state.get(LEGACY_NAMESPACE, key))?.value ?? null;
  try {
    const call = readLsccCall(action);
    if (typeof call === 'string') {
      return call;
    }
    const [first, ...further] = action.readWriteSet.namespace(LEGACY_NAMESPACE)?.writes ?? [];
    const wrong = specProblem(call) ?? foreignWrite(call, action.readWriteSet);
    if (wrong !== null || first?.key !== call.name) {
      return wrong ?? `the first write to lscc is not the definition of ${call.name}`;
    }
    const data = await stored(call.name);
    const change = {
      call,
      next: readChaincodeData(first.value),
      current: data === null ? null : readChaincodeData(data),
    };
    const collections = await stored(legacyCollectionsKey(call.name));
    return (
      definitionProblem(change) ??
      collectionsProblem(call, further, collections, modules.bundle.applicationCapabilities) ??
      instantiationProblem(change, envelope, modules)
    );
  } catch (error) {
    return invalidOrRethrow(error, Code.ENDORSEMENT_POLICY_FAILURE).reason;
  }
}

function specProblem({ name, version, language }: LsccCall): string | null {
  if (!LANGUAGES.has(language)) {
    return `unknown chaincode type ${language}`;
  }
  if (!CHAINCODE_NAME.test(name) || RESERVED_NAMES.has(name)) {
    return `invalid chaincode name ${JSON.stringify(name.slice(0, 256))}`;
  }
  return CHAINCODE_VERSION.test(version) ? null : `invalid chaincode version ${JSON.stringify(version.slice(0, 256))}`;
}

/** Finds a write of a public value outside the namespace of the chaincode, whose `Init` runs in the same transaction. */
function foreignWrite({ name }: LsccCall, { namespaces }: ReadWriteSetView): string | null {
  const other = namespaces.find(
    ({ namespace, writes }) => namespace !== LEGACY_NAMESPACE && namespace !== name && writes.length > 0,
  );
  return other === undefined ? null : `the definition of ${name} writes to namespace ${other.namespace}`;
}

function definitionProblem({ call, next, current }: Change): string | null {
  const { name, version } = call;
  if (next.name !== name || next.version !== version) {
    return `the call defines ${name}:${version}, but the transaction writes ${next.name}:${next.version}`;
  }
  if (!call.isUpgrade) {
    return current === null ? null : `chaincode ${name} is already instantiated`;
  }
  if (current === null) {
    return `chaincode ${name} cannot be upgraded, because it is not instantiated`;
  }
  return current.version === version ? `chaincode ${name} already has version ${version}` : null;
}

/** The creator of an upgrade must satisfy the current policy, and from V1_1 on also the new one. */
function instantiationProblem(
  { next, current }: Change,
  envelope: EnvelopeView,
  { bundle, evaluator }: ValidationPluginModules,
): string | null {
  // The creator's signature was verified before.
  const creator = endorsersOf([bundle.mspManager.deserializeIdentity(envelope.signatureHeader.creator)]);
  const both = current === null ? [next] : [current, next];
  for (const data of bundle.applicationCapabilities.v11Validation ? both : both.slice(0, 1)) {
    const unmet = evaluator.evaluate(data.instantiationPolicy, creator);
    if (unmet !== null) {
      return `instantiation policy of ${data.name}:${data.version}: ${unmet}`;
    }
  }
  return null;
}
