import { type common, msp } from '@hyperledger/fabric-protos';
import type { CollectionConfig } from './collectionConfig.ts';
import type { CollectionConfigPackage } from './collectionConfigPackage.ts';
import { CHAINCODE_NAME, CHAINCODE_VERSION, firstOtherThanOr, RESERVED_NAMES } from './definitionRules.ts';
import { MspError } from '#fabric/msp/mspError.ts';
import type { MspManager } from '#fabric/msp/mspManager.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import type { MessageType } from '#fabric/protos/messageType.ts';
import { refuse } from './lifecycleError.ts';

const { MSPPrincipal } = msp;

/** Accepts the same names as Fabric's regular expression, but avoids its nested repetition. */
const COLLECTION_NAME = /^[A-Za-z0-9-][A-Za-z0-9_-]*$/;

/** @throws LifecycleError `refused` */
export function checkNameAndVersion(name: string, version: string): void {
  if (!CHAINCODE_NAME.test(name)) {
    refuse(
      `invalid chaincode name '${name}'. Names can only consist of alphanumerics, '_', and '-' and can only begin with alphanumerics`,
    );
  }
  if (RESERVED_NAMES.has(name)) {
    refuse(`chaincode name '${name}' is the name of a system chaincode`);
  }
  if (!CHAINCODE_VERSION.test(version)) {
    refuse(
      `invalid chaincode version '${version}'. Versions can only consist of alphanumerics, '_', '-', '+', and '.'`,
    );
  }
}

/** @throws LifecycleError `refused` */
export function staticCollections({ list }: CollectionConfigPackage): readonly CollectionConfig[] {
  return list.map((config) => config ?? refuse('collection config contains unexpected payload type: <nil>'));
}

/**
 * Rejects collections that are invalid by themselves or for the channel's organisations. This only catches mistakes early, because the
 * configuration may change before the definition is committed.
 * @throws LifecycleError `refused`
 */
export function checkCollections(configs: readonly CollectionConfig[], msps: MspManager): void {
  const names = new Set<string>();
  for (const config of configs) {
    const { name } = config;
    if (!COLLECTION_NAME.test(name)) {
      refuse(
        `invalid collection name '${name}'. Names can only consist of alphanumerics, '_', and '-' and cannot begin with '_'`,
      );
    }
    if (names.has(name)) {
      refuse(`collection-name: ${name} -- found duplicate in collection configuration`);
    }
    names.add(name);
    const [required, maximum] = [config.requiredPeerCount, config.maximumPeerCount];
    if (maximum < required) {
      refuse(
        `collection-name: ${name} -- maximum peer count (${maximum}) cannot be less than the required peer count (${required})`,
      );
    }
    if (required < 0) {
      refuse(`collection-name: ${name} -- requiredPeerCount (${required}) cannot be less than zero`);
    }
    checkMembers(config, msps);
  }
}

/** Checks that a definition keeps the previous definition's collections, and how long their data live. @throws LifecycleError `refused` */
export function checkCollectionsKept(proposed: readonly CollectionConfig[], committed: CollectionConfigPackage): void {
  if (committed.list.length === 0) {
    return;
  }
  if (proposed.length === 0) {
    refuse('the proposed collection config does not contain previously defined collections');
  }
  const byName = new Map(proposed.map((config) => [config.name, config]));
  for (const one of committed.list) {
    const old = one ?? refuse('unknown collection configuration type');
    const config =
      byName.get(old.name) ??
      refuse(`existing collection [${old.name}] missing in the proposed collection configuration`);
    if (config.blockToLive !== old.blockToLive) {
      refuse(`the BlockToLive in an existing collection [${old.name}] modified. Existing value [${old.blockToLive}]`);
    }
  }
}

function checkMembers({ name, message }: CollectionConfig, msps: MspManager): void {
  const members =
    message.getMemberOrgsPolicy() ?? refuse(`collection member policy is not set for collection '${name}'`);
  const policy =
    members.getSignaturePolicy() ?? refuse(`collection member org policy is empty for collection '${name}'`);
  const problem = ruleProblem(policy.getRule(), policy.getIdentitiesList().length);
  if (problem !== null) {
    refuse(`invalid member org policy for collection '${name}': ${problem}`);
  }
  const n = firstOtherThanOr(policy.getRule());
  if (n !== null) {
    refuse(
      `collection-name: ${name} -- error in member org policy: signature policy is not an OR concatenation, NOutOf ${n}`,
    );
  }
  for (const principal of policy.getIdentitiesList()) {
    checkMember(name, principal, msps);
  }
}

function checkMember(collection: string, principal: msp.MSPPrincipal, msps: MspManager): void {
  const { Classification } = MSPPrincipal;
  const classification = principal.getPrincipalClassification();
  const bytes = principal.getPrincipal_asU8();
  switch (classification) {
    case Classification.ROLE:
      checkOrganization(collection, readPrincipal(collection, msp.MSPRole, bytes, 'MSPRole').getMspIdentifier(), msps);
      return;
    case Classification.ORGANIZATION_UNIT: {
      const unit = readPrincipal(collection, msp.OrganizationUnit, bytes, 'OrganizationUnit');
      checkOrganization(collection, unit.getMspIdentifier(), msps);
      return;
    }
    case Classification.IDENTITY:
      try {
        msps.deserializeIdentity(bytes);
      } catch (cause) {
        if (cause instanceof MspError || cause instanceof ProtoError) {
          refuse(`collection-name: ${collection} -- contains an identity that is not part of the channel`, cause);
        }
        throw cause;
      }
      return;
    default: {
      const named = Object.entries(Classification).find(([, value]) => value === classification)?.[0];
      refuse(`collection-name: ${collection} -- principal type ${named ?? classification} is not supported`);
    }
  }
}

function checkOrganization(collection: string, mspId: string, msps: MspManager): void {
  if (!msps.has(mspId)) {
    refuse(`collection-name: ${collection} -- collection member '${mspId}' is not part of the channel`);
  }
}

function readPrincipal<T extends object>(collection: string, type: MessageType<T>, bytes: Uint8Array, what: string): T {
  try {
    return decodeMessage(type, bytes, `common.${what}`);
  } catch (cause) {
    return refuse(
      `collection-name: ${collection} -- cannot unmarshal identity bytes into ${what}: ${(cause as Error).message}`,
      cause,
    );
  }
}

/** Why a rule is invalid in a signature policy; null if it is valid. */
function ruleProblem(rule: common.SignaturePolicy | undefined, principals: number): string | null {
  if (rule === undefined) {
    return 'Empty policy element';
  }
  const outOf = rule.getNOutOf();
  if (outOf !== undefined) {
    for (const one of outOf.getRulesList()) {
      const problem = ruleProblem(one, principals);
      if (problem !== null) {
        return problem;
      }
    }
    return null;
  }
  if (!rule.hasSignedBy()) {
    return 'Unknown type: <nil>:<nil>';
  }
  const index = rule.getSignedBy();
  return index >= 0 && index < principals
    ? null
    : `identity index out of range, requested ${index}, but identities length is ${principals}`;
}
