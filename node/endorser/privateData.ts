import { ledger } from '@hyperledger/fabric-protos';
import type { CollectionConfig } from '#fabric/definitions/collectionConfig.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { implicitCollectionConfig } from '#fabric/definitions/collectionMembers.ts';
import { fieldKey, LEGACY_NAMESPACE, legacyCollectionsKey, NAMESPACES } from '#fabric/definitions/definitionState.ts';
import type { QueryExecutor } from '#node/ledger/simulator/queryExecutor.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import type { PeerChannel } from '#node/peer/peerChannel.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import { stateDataBytes } from '#fabric/protos/stateDataMessage.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { EndorserError, prefixed } from './endorserError.ts';

/**
 * Number of peers that receive private data of the organisation's implicit collection
 * (`peer.gossip.pvtData.implicitCollectionDisseminationPolicy`).
 */
export interface ImplicitCollectionOptions {
  readonly mspId: string;
  /** Default 0. */
  readonly requiredPeerCount?: number;
  /** Default 1. */
  readonly maxPeerCount?: number;
}

export interface EndorsedCollection {
  readonly namespace: string;
  readonly config: CollectionConfig;
  /** A serialised `kvrwset.KVRWSet`. */
  readonly rwset: Uint8Array;
}

/** Private data of a transaction that is about to be endorsed. */
export interface EndorsedPrivateData {
  readonly channelId: string;
  readonly txId: string;
  /** Height of the ledger, which the collections' members receive with the data. */
  readonly endorsedAt: number;
  readonly collections: readonly EndorsedCollection[];
  /** All private data as a serialised `transientstore.TxPvtReadWriteSetWithConfigInfo`. Each other peer receives its part of it. */
  readonly bytes: Uint8Array;
}

/** Distributes private data to other peers that may have it. */
export interface PrivateDataDistributor {
  /** @throws if fewer peers received the data than the collection requires; the proposal is then not endorsed */
  distribute(data: EndorsedPrivateData, channel: PeerChannel): Promise<void>;
}

/** Keeps private data on this peer; the others fetch it when they receive the block. */
export const NO_DISTRIBUTION: PrivateDataDistributor = { distribute: () => Promise.resolve() };

/**
 * Combines a simulation's private writes with the configurations of their collections, as a Go peer does.
 *
 * @param privateBytes a serialised `rwset.TxPvtReadWriteSet`
 * @param query the simulation's query, because the definitions must be those that it ran with
 * @throws EndorserError `private_data`
 */
export async function assemblePrivateData(
  privateBytes: Uint8Array,
  parts: { readonly channel: PeerChannel; readonly txId: string; readonly query: QueryExecutor },
  implicit: ImplicitCollectionOptions,
): Promise<EndorsedPrivateData> {
  const { channel, txId, query } = parts;
  const what = 'rwset.TxPvtReadWriteSet';
  const written = decodeMessage(ledger.rwset.TxPvtReadWriteSet, privateBytes, what).getNsPvtRwsetList();
  const endorsedAt = channel.height;
  const collections: EndorsedCollection[] = [];
  const writer = new WireWriter(privateBytes.length + 1024).number(1, endorsedAt).bytes(2, privateBytes);
  for (const one of written) {
    const namespace = one.getNamespace();
    const configs = await collectionConfigs(namespace, query, channel, implicit);
    const kept: CollectionConfig[] = [];
    const rwsets = new Map(one.getCollectionPvtRwsetList().map((each) => [each.getCollectionName(), each]));
    for (const config of configs) {
      const rwset = rwsets.get(config.name)?.getRwset_asU8();
      if (rwset !== undefined) {
        collections.push({ namespace, config, rwset });
        kept.push(config);
      }
    }
    writer.message(3, (entry) => entry.string(1, namespace).element(2, CollectionConfigPackage.of(kept).serialize()));
  }
  return { channelId: channel.channelId, txId, endorsedAt, collections, bytes: writer.finish() };
}

/** The collections of the definition, and each organisation's implicit collection. */
async function collectionConfigs(
  chaincode: string,
  query: QueryExecutor,
  { bundle }: PeerChannel,
  implicit: ImplicitCollectionOptions,
): Promise<readonly CollectionConfig[]> {
  try {
    const explicit = chaincode === LIFECYCLE_NAMESPACE ? NO_COLLECTIONS : await definedCollections(chaincode, query);
    if (explicit.legacy) {
      return explicit.configs;
    }
    const implicitConfigs = (bundle.application?.organizations ?? []).map(({ mspId }) =>
      mspId === implicit.mspId
        ? implicitCollectionConfig(mspId, {
            requiredPeerCount: implicit.requiredPeerCount ?? 0,
            maximumPeerCount: implicit.maxPeerCount ?? 1,
          })
        : implicitCollectionConfig(mspId),
    );
    return [...explicit.configs, ...implicitConfigs];
  } catch (error) {
    const prefix = 'failed to obtain collections config: error while retrieving collection config for chaincode';
    throw prefixed(`${prefix} "${chaincode}"`, error, 'private_data');
  }
}

interface DefinedCollections {
  readonly configs: readonly CollectionConfig[];
  /** Whether the definition predates 2.0: implicit collections do not exist then. */
  readonly legacy: boolean;
}

const NO_COLLECTIONS: DefinedCollections = { configs: [], legacy: false };

async function definedCollections(chaincode: string, query: QueryExecutor): Promise<DefinedCollections> {
  const field = await query.getState(LIFECYCLE_NAMESPACE, fieldKey(NAMESPACES, chaincode, 'Collections'));
  if (field !== null) {
    return { configs: configsIn(stateDataBytes(field)), legacy: false };
  }
  const legacy = await query.getState(LEGACY_NAMESPACE, legacyCollectionsKey(chaincode));
  if (legacy === null) {
    throw new EndorserError('private_data', `no collection config for chaincode "${chaincode}"`);
  }
  return { configs: configsIn(legacy), legacy: true };
}

function configsIn(bytes: Uint8Array): readonly CollectionConfig[] {
  return [...CollectionConfigPackage.fromBytes(bytes).byName.values()];
}
