import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { ChaincodeDefinition } from '#fabric/definitions/chaincodeDefinition.ts';
import { DEFINITION_TYPE, NAMESPACES } from '#fabric/definitions/definitionState.ts';
import { policyReference } from '#fabric/policy/applicationPolicy.ts';
import { DEFAULT_ENDORSEMENT_REFERENCE } from '#fabric/protos/policyText.ts';
import {
  approvalName,
  currentSequence,
  definitionStructure,
  parametersStructure,
  readDefinition,
} from './definition.ts';
import { during, LifecycleError, refuse } from '#fabric/definitions/lifecycleError.ts';
import type { OpaqueState, RangeableState, ReadableState, WritableState } from './lifecycleState.ts';
import { mismatches, readAllMetadata, readMetadata, serialize } from './stateSerializer.ts';

/** The organisations' approvals of a definition. */
export interface OrganizationApprovals {
  /** By MSP ID. */
  readonly approvals: ReadonlyMap<string, boolean>;
  /**
   * The fields that an organisation approved differently, or the type's name if it approved nothing. Organisations that agree are omitted.
   */
  readonly mismatches: ReadonlyMap<string, readonly string[]>;
}

/*
 * Each function reads the same keys as Go, because all endorsers of a transaction need the same read set (Fabric, core/chaincode/lifecycle
 * `ExternalFunctions`).
 */

/**
 * Sets the defaults of a definition: `escc`, `vscc`, and the channel's default endorsement policy.
 * @throws LifecycleError
 */
export function withDefaults<T extends ChaincodeDefinition>(definition: T, bundle: ChannelBundle): T {
  let { validationParameter } = definition;
  if (validationParameter.length === 0) {
    if (bundle.policies.policy(DEFAULT_ENDORSEMENT_REFERENCE) === null) {
      refuse(
        `could not set defaults for chaincode definition in channel ${bundle.channelId}: policy '${DEFAULT_ENDORSEMENT_REFERENCE}' must be defined for channel '${bundle.channelId}' before chaincode operations can be attempted`,
      );
    }
    validationParameter = policyReference(DEFAULT_ENDORSEMENT_REFERENCE);
  }
  return {
    ...definition,
    endorsementPlugin: definition.endorsementPlugin || 'escc',
    validationPlugin: definition.validationPlugin || 'vscc',
    validationParameter,
  };
}

/**
 * Checks whether a definition could be committed now, and which organisations approved it.
 * @returns the definition with its defaults, and the approvals
 * @throws LifecycleError
 */
export async function checkReadiness(
  name: string,
  asked: ChaincodeDefinition,
  {
    bundle,
    publicState,
    organizations,
  }: { bundle: ChannelBundle; publicState: ReadableState; organizations: readonly OpaqueState[] },
): Promise<OrganizationApprovals & { readonly definition: ChaincodeDefinition }> {
  const current = await during('could not get current sequence', () => currentSequence(name, publicState));
  if (asked.sequence !== current + 1) {
    refuse(`requested sequence is ${asked.sequence}, but new definition must be sequence ${current + 1}`);
  }
  const definition = withDefaults(asked, bundle);
  return { definition, ...(await organizationApprovals(name, definition, organizations)) };
}

/** Writes a definition to the channel's state. The caller checks whether enough organisations approved it. @throws LifecycleError */
export async function commitDefinition(
  name: string,
  asked: ChaincodeDefinition,
  modules: { bundle: ChannelBundle; publicState: WritableState; organizations: readonly OpaqueState[] },
): Promise<OrganizationApprovals> {
  const ready = await checkReadiness(name, asked, modules);
  await during('could not serialize chaincode definition', () =>
    serialize(NAMESPACES, name, definitionStructure(ready.definition), modules.publicState),
  );
  return ready;
}

/** Determines which organisations approved a definition, from the hashes of their approvals. @throws LifecycleError */
export async function organizationApprovals(
  name: string,
  definition: ChaincodeDefinition,
  organizations: readonly OpaqueState[],
): Promise<OrganizationApprovals> {
  const approvals = new Map<string, boolean>();
  const differing = new Map<string, readonly string[]>();
  const privateName = approvalName(name, definition.sequence);
  for (const organization of organizations) {
    const items = await during(`serialization check failed for key ${privateName}`, () =>
      mismatches(NAMESPACES, privateName, parametersStructure(definition), organization),
    );
    approvals.set(organization.mspId, items.length === 0);
    if (items.length > 0) {
      differing.set(organization.mspId, items);
    }
  }
  return { approvals, mismatches: differing };
}

/** @throws LifecycleError `not_defined` */
export async function queryDefinition(name: string, publicState: ReadableState): Promise<ChaincodeDefinition> {
  const metadata = await during(`could not fetch metadata for namespace ${name}`, () =>
    readMetadata(NAMESPACES, name, publicState),
  );
  if (metadata === null) {
    throw new LifecycleError('not_defined', `namespace ${name} is not defined`);
  }
  return during(`could not deserialize namespace ${name} as chaincode`, () =>
    readDefinition(name, metadata, publicState),
  );
}

/** Names of all chaincodes with a definition, sorted. @throws LifecycleError */
export async function definedNames(publicState: RangeableState): Promise<readonly string[]> {
  const all = await during('could not query namespace metadata', () => readAllMetadata(NAMESPACES, publicState));
  return [...all].filter(([, metadata]) => metadata.getDatatype() === DEFINITION_TYPE).map(([name]) => name);
}
