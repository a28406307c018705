import { peer } from '@hyperledger/fabric-protos';
import { majorityOf } from '#base/quorums.ts';
import { catching } from '#base/tryOr.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { ChaincodeDefinition } from '#fabric/definitions/chaincodeDefinition.ts';
import { type ChaincodeDefinitions, findLegacyDefinition } from '#fabric/definitions/chaincodeDefinitions.ts';
import { RESERVED_NAMES } from '#fabric/definitions/definitionRules.ts';
import { LEGACY_NAMESPACE } from '#fabric/definitions/definitionState.ts';
import { signedByAny } from '#fabric/policy/policyDsl.ts';
import { invalidOrRethrow } from '#fabric/validation/transactionForm.ts';
import { Code } from '#fabric/validation/validationResult.ts';
import type { StateReader } from '#fabric/state/stateReader.ts';
import { implicitOwner } from '#base/implicitCollections.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import { decodeSignaturePolicy } from '#fabric/policy/decodePolicy.ts';
import { PolicyError } from '#fabric/policy/policyError.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import type { ValidationPlugin, ValidationPlugins } from './validationPlugins.ts';
import { policyReference, signaturePolicyAsApplicationPolicy } from '#fabric/policy/applicationPolicy.ts';

/** Fabric's own validation plugin, which this code implements. */
export const BUILT_IN_PLUGIN = 'vscc';
const LIFECYCLE_POLICY = '/Channel/Application/LifecycleEndorsement';

/** A serialised policy, or the reason why no endorsements are enough. */
export type StoredPolicy = Uint8Array | { readonly refused: string };

/** The endorsement policies of a chaincode's namespace, in the form that the channel's `PolicyEvaluator` takes. */
export interface EndorsementRules {
  readonly policy: Uint8Array;
  /** Without V2_0: the version that a call of the chaincode must have run. */
  readonly version?: string;
  /** A validation plugin, which replaces the evaluation of these policies. */
  readonly plugin?: ValidationPlugin;
  /** The policy of a collection: its own, or `refused`, or null if the namespace's policy applies. */
  collectionPolicy(collection: string): StoredPolicy | null;
}

/**
 * Rules for a namespace that a transaction wrote to, from the current definitions and configuration. A string result is the reason why the
 * namespace may not be written to (Fabric: code INVALID_CHAINCODE).
 * @throws CommitError `unknown_plugin`; DefinitionError
 */
export async function endorsementRules(
  namespace: string,
  definitions: ChaincodeDefinitions,
  bundle: ChannelBundle,
  plugins: ValidationPlugins = {},
): Promise<EndorsementRules | string> {
  if (namespace === LIFECYCLE_NAMESPACE) {
    return lifecycleRules(bundle);
  }
  return rulesOfDefinition(namespace, await definitions.find(namespace), plugins, (one) => definedRules(one, bundle));
}

/**
 * Like `endorsementRules`, for a channel without V2_0 (Fabric: code INVALID_OTHER_REASON). Only `lscc` defines chaincodes there, and any
 * member may endorse for a system chaincode.
 * @throws CommitError `unknown_plugin`, `beyond_limits`
 */
export async function lsccEndorsementRules(
  namespace: string,
  state: StateReader,
  bundle: ChannelBundle,
  plugins: ValidationPlugins = {},
): Promise<EndorsementRules | string> {
  if (RESERVED_NAMES.has(namespace)) {
    const mspIds = (bundle.application?.organizations ?? []).map(({ mspId }) => mspId);
    return { policy: signedByAny('member', mspIds).serializeBinary(), collectionPolicy: () => null };
  }
  let found: ChaincodeDefinition | null;
  try {
    found = await findLegacyDefinition(
      namespace,
      async (key) => (await state.get(LEGACY_NAMESPACE, key))?.value ?? null,
    );
  } catch (error) {
    // The value is not a definition. The name may be the state key under which another chaincode's collections are stored.
    return `definition of chaincode ${namespace}: ${invalidOrRethrow(error, Code.INVALID_OTHER_REASON).reason}`;
  }
  return rulesOfDefinition(namespace, found, plugins, ({ validationParameter: policy, version }) => {
    return { policy, version, collectionPolicy: () => null };
  });
}

function rulesOfDefinition(
  namespace: string,
  definition: ChaincodeDefinition | null,
  plugins: ValidationPlugins,
  builtIn: (definition: ChaincodeDefinition) => EndorsementRules,
): EndorsementRules | string {
  if (definition === null) {
    return `chaincode ${namespace} is not defined on the channel`;
  }
  if (definition.validationPlugin === '') {
    return `the definition of ${namespace} does not specify a validation plugin`;
  }
  if (definition.validationParameter.length === 0) {
    return `the definition of ${namespace} has no endorsement policy`;
  }
  const rules = builtIn(definition);
  if (definition.validationPlugin === BUILT_IN_PLUGIN) {
    return rules;
  }
  const plugin = Object.hasOwn(plugins, definition.validationPlugin) ? plugins[definition.validationPlugin] : undefined;
  if (plugin === undefined) {
    // As in Fabric: a peer that cannot validate a transaction must stop committing.
    throw new CommitError(
      'unknown_plugin',
      null,
      `chaincode ${namespace} needs validation plugin ${definition.validationPlugin}, which is not configured on this node`,
    );
  }
  return { ...rules, policy: definition.validationParameter, plugin };
}

/** Rules for `_lifecycle`, which needs no definition. */
export function lifecycleRules(bundle: ChannelBundle): EndorsementRules {
  return {
    policy: lifecyclePolicy(bundle),
    collectionPolicy: (collection) =>
      implicitCollection(collection, bundle) ?? {
        refused: `collection ${collection} does not exist in ${LIFECYCLE_NAMESPACE}`,
      },
  };
}

/** Rules of a definition as `protos.ApplicationPolicy`s, without its plugin. */
export function definedRules(definition: ChaincodeDefinition, bundle: ChannelBundle): EndorsementRules {
  if (definition.legacy === true) {
    return legacyRules(definition);
  }
  return {
    policy: definition.validationParameter,
    collectionPolicy(collection) {
      const implicit = implicitCollection(collection, bundle);
      if (implicit !== null) {
        return implicit;
      }
      const config = definition.collections.byName.get(collection);
      if (config === undefined) {
        return { refused: `no such collection '${collection}'` };
      }
      // If a collection has no policy of its own, the chaincode's policy is used as the collection's policy.
      return config.endorsementPolicy ?? definition.validationParameter;
    },
  };
}

/** Definitions from before 2.0 contain a bare signature policy. One that cannot be decoded stays as it is, and is never satisfied. */
function legacyRules({ validationParameter: stored }: ChaincodeDefinition): EndorsementRules {
  const isReadable = catching(PolicyError, () => decodeSignaturePolicy(stored), null) !== null;
  const policy = isReadable ? signaturePolicyAsApplicationPolicy(stored) : stored;
  return { policy, collectionPolicy: () => null };
}

/** Null for a collection that is not an organisation's implicit one. */
function implicitCollection(collection: string, bundle: ChannelBundle): StoredPolicy | null {
  const mspId = implicitOwner(collection);
  if (mspId === null) {
    return null;
  }
  const organization = bundle.application?.organizations.find((one) => one.mspId === mspId);
  if (organization === undefined) {
    return { refused: `no org found in channel with MSPID '${mspId}'` };
  }
  const path = `/Channel/Application/${organization.name}/Endorsement`;
  return bundle.policies.policy(path) === null ? membersPolicy([mspId], 1) : policyReference(path);
}

function lifecyclePolicy(bundle: ChannelBundle): Uint8Array {
  if (bundle.policies.policy(LIFECYCLE_POLICY) !== null) {
    return policyReference(LIFECYCLE_POLICY);
  }
  // A channel from before 2.0 requires a majority of the organisations, each represented by any member.
  const mspIds = (bundle.application?.organizations ?? []).map(({ mspId }) => mspId);
  return membersPolicy(mspIds, majorityOf(mspIds.length));
}

/** A policy that requires signatures from members of `n` of these organisations. */
function membersPolicy(mspIds: readonly string[], n: number): Uint8Array {
  const policy = new peer.ApplicationPolicy();
  policy.setSignaturePolicy(signedByAny('member', mspIds, n));
  return policy.serializeBinary();
}
