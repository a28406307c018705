import { peer } from '@hyperledger/fabric-protos';
import { policyReference, signaturePolicyAsApplicationPolicy } from '#fabric/policy/applicationPolicy.ts';
import { WireWriter } from '#fabric/protos/wireWriter.ts';
import { definitionWrites } from '../blocks/signedBlocks.ts';
import type { KeyOperation } from './keyOperations.ts';
import { MSPS, outOf, type Policy, ruleBytes } from './randomPolicies.ts';

export const LIFECYCLE = '_lifecycle';
export const ANY_MEMBER = outOf(1, ...MSPS.map((msp) => `${msp}.member`));

/** The collections of each chaincode with their `blockToLive`, which a definition cannot change. */
export const COLLECTIONS: Readonly<Record<string, number>> = { plain: 0, guarded: 0, brief: 2, short: 4 };

export interface Definition {
  readonly name: string;
  readonly sequence: number;
  readonly policy: Policy;
  /** The collections that have an endorsement policy. */
  readonly collections: Readonly<Record<string, Policy>>;
}

export const sequenceKey = (name: string) => ({ namespace: LIFECYCLE, key: `namespaces/fields/${name}/Sequence` });

const policyBytes = (policy: Policy): Uint8Array =>
  typeof policy === 'string' ? policyReference(policy) : signaturePolicyAsApplicationPolicy(ruleBytes(policy));

/** A serialised `protos.CollectionConfigPackage`. */
function collectionBytes({ collections }: Definition): Uint8Array {
  const configs = new WireWriter();
  for (const [collection, blockToLive] of Object.entries(COLLECTIONS)) {
    const own = collections[collection];
    const config = new WireWriter()
      .string(1, collection)
      .message(2, (members) => members.bytes(1, ruleBytes(ANY_MEMBER)))
      .number(5, blockToLive)
      .element(8, own === undefined ? null : policyBytes(own));
    configs.message(1, (one) => one.bytes(1, config.finish()));
  }
  return configs.finish();
}

/** The arguments of the call that commits a definition. */
export function definitionArguments(definition: Definition): (string | Uint8Array)[] {
  const { name, sequence, policy } = definition;
  const message = new WireWriter()
    .number(1, sequence)
    .string(2, name)
    .string(3, '1.0')
    .string(4, 'escc')
    .string(5, 'vscc');
  return [
    'CommitChaincodeDefinition',
    message.bytes(6, policyBytes(policy)).bytes(7, collectionBytes(definition)).finish(),
  ];
}

/** The writes that commit a definition. */
export function definitionOperations(definition: Definition): KeyOperation[] {
  const { name, sequence, policy } = definition;
  const data = new peer.lifecycle.StateData();
  data.setBytes(collectionBytes(definition));
  return definitionWrites({ name, sequence, policy: policyBytes(policy) }).writes!.map(({ key, value }) => ({
    name: { namespace: LIFECYCLE, key },
    write: 'value',
    value: key.endsWith('/Collections') ? data.serializeBinary() : (value as Uint8Array),
  }));
}
