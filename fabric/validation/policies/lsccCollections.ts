import type { ApplicationCapabilities } from '#fabric/channel/capabilities.ts';
import type { CollectionConfig } from '#fabric/definitions/collectionConfig.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { firstOtherThanOr } from '#fabric/definitions/definitionRules.ts';
import { legacyCollectionsKey } from '#fabric/definitions/definitionState.ts';
import type { WriteView } from '#fabric/protos/readWriteSetView.ts';
import type { LsccCall } from './lsccCall.ts';

/** Unlike the lifecycle of 2.0, `lscc` allows an underscore at the start. */
const COLLECTION_NAME = /^[A-Za-z0-9_-]+$/;
const NOTHING = new Uint8Array(0);

/**
 * Checks the collections of a call of `lscc`.
 * @param writes the transaction's writes to `lscc` after the definition
 * @param stored the chaincode's collections in the state, or null
 * @returns null, or what is wrong
 * @throws ProtoError
 */
export function collectionsProblem(
  { name, isUpgrade, collections }: LsccCall,
  writes: readonly WriteView[],
  stored: Uint8Array | null,
  capabilities: ApplicationCapabilities,
): string | null {
  if (collections !== null && !capabilities.privateChannelData) {
    return 'collections need application capability V1_2';
  }
  const mayWrite = isUpgrade ? capabilities.collectionUpgrade : capabilities.privateChannelData;
  const [write] = writes;
  if (writes.length > (mayWrite ? 1 : 0) || (write !== undefined && write.key !== legacyCollectionsKey(name))) {
    return `the definition of ${name} writes further keys of lscc`;
  }
  if (!mayWrite) {
    return null;
  }
  if (Buffer.compare(collections ?? NOTHING, write?.value ?? NOTHING) !== 0) {
    return `the transaction does not write the collections that the call gives ${name}`;
  }
  if (!isUpgrade && stored !== null) {
    return `chaincode ${name} already has collections`;
  }
  if (collections === null) {
    return null;
  }
  const proposed = CollectionConfigPackage.fromBytes(collections);
  if (!capabilities.v12Validation) {
    return null;
  }
  return formProblem(proposed) ?? changeProblem(proposed, CollectionConfigPackage.fromBytes(stored ?? NOTHING));
}

function formProblem({ list, byName }: CollectionConfigPackage): string | null {
  for (const config of list) {
    if (config === null) {
      return 'a collection has an unknown type';
    }
    const problem = byName.get(config.name) === config ? configProblem(config) : 'is defined twice';
    if (problem !== null) {
      return `collection ${JSON.stringify(config.name.slice(0, 256))} ${problem}`;
    }
  }
  return null;
}

function configProblem(config: CollectionConfig): string | null {
  const { name, requiredPeerCount: required, maximumPeerCount: maximum, memberOrgsPolicy } = config;
  if (!COLLECTION_NAME.test(name)) {
    return 'has an invalid name';
  }
  if (required < 0 || maximum < required) {
    return `requires ${required} of at most ${maximum} peers`;
  }
  if (memberOrgsPolicy === null) {
    return 'has no member policy';
  }
  return firstOtherThanOr(memberOrgsPolicy.getRule()) === null ? null : 'has a member policy that is not an OR';
}

/** An upgrade must keep every collection and its `blockToLive`. */
function changeProblem(proposed: CollectionConfigPackage, current: CollectionConfigPackage): string | null {
  for (const old of current.list) {
    if (old === null) {
      return 'an existing collection has an unknown type';
    }
    const kept = proposed.byName.get(old.name);
    if (kept?.blockToLive !== old.blockToLive) {
      return `the upgrade ${kept === undefined ? 'removes' : 'changes blockToLive of'} collection ${old.name}`;
    }
  }
  return null;
}
