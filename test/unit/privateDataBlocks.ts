import { hash } from 'node:crypto';
import { common, ledger, peer as protos, transientstore } from '@hyperledger/fabric-protos';
import { CollectionConfig } from '#fabric/definitions/collectionConfig.ts';
import { CollectionConfigPackage } from '#fabric/definitions/collectionConfigPackage.ts';
import { parsePolicy } from '#fabric/policy/policyDsl.ts';
import { definitionWrites, type NamespaceWrites } from '../kit/blocks/signedBlocks.ts';
import { privateWrites } from '../kit/peer/privateWrites.ts';
import { MAJORITY, transaction } from './commitNetwork.ts';

/** A private data collection of chaincode `basic`. */
export interface TestCollection {
  readonly name: string;
  /** The collection's members, in the policy language. */
  readonly members: string;
  readonly memberOnlyRead?: boolean;
  readonly requiredPeerCount?: number;
  readonly maximumPeerCount?: number;
  readonly blockToLive?: number;
}

export function collectionConfig({ members, ...fields }: TestCollection): CollectionConfig {
  return CollectionConfig.create({ ...fields, memberOrgsPolicy: parsePolicy(members) });
}

function definition(collections: readonly TestCollection[], sequence: number): NamespaceWrites {
  const data = new protos.lifecycle.StateData();
  data.setBytes(CollectionConfigPackage.of(collections.map(collectionConfig)).serialize());
  const { namespace, writes = [] } = definitionWrites({ name: 'basic', policy: MAJORITY, sequence });
  return {
    namespace,
    writes: writes.map(({ key, value }) => ({
      key,
      value: key.endsWith('/Collections') ? data.serializeBinary() : value,
    })),
  };
}

/** A transaction that defines chaincode `basic` with these collections. */
export function defineCollections(collections: readonly TestCollection[], sequence = 1): Uint8Array {
  return transaction([definition(collections, sequence)], { chaincode: '_lifecycle', version: 'syscc' });
}

/** The private write set that writes `value of KEY` to a key. */
export const rwsetOf = (key: string): Uint8Array => privateWrites({ [key]: `value of ${key}` });

/** The hashes in the block for {@link rwsetOf}. */
export const hashed = (name: string, key: string) => ({
  name,
  keys: [key],
  privateHash: hash('sha256', rwsetOf(key), 'buffer'),
});

/** A `rwset.TxPvtReadWriteSet` of chaincode `basic`. @param entries the key that each collection writes */
export function privateRwset(entries: Readonly<Record<string, string>>): ledger.rwset.TxPvtReadWriteSet {
  const namespace = new ledger.rwset.NsPvtReadWriteSet();
  namespace.setNamespace('basic');
  for (const [name, key] of Object.entries(entries)) {
    const one = new ledger.rwset.CollectionPvtReadWriteSet();
    one.setCollectionName(name);
    one.setRwset(rwsetOf(key));
    namespace.addCollectionPvtRwset(one);
  }
  const set = new ledger.rwset.TxPvtReadWriteSet();
  set.addNsPvtRwset(namespace);
  return set;
}

/** Builds the private data that an endorser stores until the transaction is committed. @param members by the endorser's definitions */
export function endorsedData(
  entries: Readonly<Record<string, string>>,
  members = "OR('Org1MSP.member', 'Org2MSP.member')",
): Uint8Array {
  const message = new transientstore.TxPvtReadWriteSetWithConfigInfo();
  message.setEndorsedAt(1);
  message.setPvtRwset(privateRwset(entries));
  const configs = Object.keys(entries).map((name) => collectionConfig({ name, members }));
  message.getCollectionConfigsMap().set('basic', CollectionConfigPackage.of(configs).message);
  return message.serializeBinary();
}

export function txIdOf(envelope: Uint8Array): string {
  const payload = common.Payload.deserializeBinary(common.Envelope.deserializeBinary(envelope).getPayload_asU8());
  const header = payload.getHeader()?.getChannelHeader_asU8() ?? new Uint8Array(0);
  return common.ChannelHeader.deserializeBinary(header).getTxId();
}
