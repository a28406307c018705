import { peer } from '@hyperledger/fabric-protos';
import { describe, expect, it } from 'vitest';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import { definitionWrites, type DefinitionParts } from '#test/kit/blocks/signedBlocks.ts';
import { ChaincodeDefinitions, type DefinitionState } from './chaincodeDefinitions.ts';
import { CollectionConfigPackage } from './collectionConfigPackage.ts';
import { LEGACY_NAMESPACE } from './definitionState.ts';

type Values = Map<string, Uint8Array>;

/** A state with these values, keyed by `namespace/key`. Counts the reads of definitions. */
function stateOf(values: ReadonlyMap<string, Uint8Array>) {
  const counted = { reads: 0 };
  const valueOf = (namespace: string, key: string) => {
    const value = values.get(`${namespace}/${key}`);
    return value === undefined ? null : { value };
  };
  const state: DefinitionState = {
    getMany: async (keys) => {
      counted.reads++;
      return keys.map(({ namespace, key }) => valueOf(namespace, key));
    },
    get: async (namespace, key) => valueOf(namespace, key),
  };
  return { counted, state: state };
}

const written = (parts: DefinitionParts): Values => {
  const { namespace, writes = [] } = definitionWrites(parts);
  return new Map(writes.map(({ key, value }) => [`${namespace}/${key}`, new Uint8Array(Buffer.from(value ?? ''))]));
};
const bytesOf = (parts: readonly Uint8Array[]): Uint8Array => new Uint8Array(Buffer.concat(parts));
const policy = Uint8Array.of(0x12, 1, 0x2f);
const parts = { name: 'basic', sequence: 3, policy, plugin: 'mine', initRequired: true };
const definitionsIn = (values: Values) => new ChaincodeDefinitions(stateOf(values).state);

/** A `ccprovider.ChaincodeData`: texts and bytes by their field numbers. */
const legacy = (fields: Readonly<Record<number, string>>): Values =>
  new Map([
    [
      `${LEGACY_NAMESPACE}/old`,
      bytesOf(
        Object.entries(fields).map(([number, text]) =>
          Buffer.concat([Uint8Array.of((Number(number) << 3) | 2, text.length), Buffer.from(text)]),
        ),
      ),
    ],
  ]);

describe('a definition', () => {
  // The layout follows Fabric's core/chaincode/lifecycle/serializer.go and lifecycle.go.
  it('reads a definition from the keys that the lifecycle chaincode writes', async () => {
    const own = peer.ApplicationPolicy.deserializeBinary(Uint8Array.of(0x12, 1, 0x41));
    const collections = [{ name: 'open' }, { name: 'closed', policy: own }, { name: 'open', policy: own }];
    const found = await definitionsIn(written({ ...parts, collections })).find('basic');
    expect(found).toMatchObject({
      sequence: 3,
      version: '1.0',
      initRequired: true,
      validationPlugin: 'mine',
      validationParameter: policy,
      endorsementPlugin: 'escc',
    });
    expect(found!.legacy).toBeUndefined();
    expect([...found!.collections.byName.keys()]).toEqual(['open', 'closed']);
    const policies = [...found!.collections.byName.values()].map(({ endorsementPolicy }) => endorsementPolicy);
    expect(policies).toEqual([null, own.serializeBinary()]);
  });

  it('accepts a definition with fields that were never written', async () => {
    const values = written(parts);
    for (const field of ['Sequence', 'EndorsementInfo', 'ValidationInfo', 'Collections']) {
      values.delete(`${LIFECYCLE_NAMESPACE}/namespaces/fields/basic/${field}`);
    }
    expect(await definitionsIn(values).find('basic')).toMatchObject({
      sequence: 0,
      version: '',
      validationPlugin: '',
      validationParameter: new Uint8Array(0),
      collections: CollectionConfigPackage.EMPTY,
    });
  });

  it('returns the legacy definition, unless the 2.0 lifecycle has redefined the chaincode', async () => {
    const old = legacy({ 1: 'old', 2: '0.9', 3: 'escc', 4: 'vscc', 5: 'policy' });
    expect(await definitionsIn(old).find('old')).toEqual({
      sequence: 0,
      version: '0.9',
      endorsementPlugin: 'escc',
      initRequired: false,
      validationPlugin: 'vscc',
      validationParameter: new Uint8Array(Buffer.from('policy')),
      collections: CollectionConfigPackage.EMPTY,
      legacy: true,
    });
    const both = new Map([...old, ...written({ ...parts, name: 'old' })]);
    expect(await definitionsIn(both).find('old')).toMatchObject({ sequence: 3 });
  });

  const number = new peer.lifecycle.StateData();
  number.setInt64(1);
  const bytes = new peer.lifecycle.StateData();
  bytes.setBytes(policy);
  const other = new peer.lifecycle.StateMetadata();
  other.setDatatype('ChaincodeParameters');
  it.each([
    ['a number where bytes must be', 'fields/basic/ValidationInfo', number.serializeBinary()],
    ['bytes where a number must be', 'fields/basic/Sequence', bytes.serializeBinary()],
    ['another type', 'metadata/basic', other.serializeBinary()],
    ['bytes that are no message', 'fields/basic/Collections', Uint8Array.of(255)],
  ])('reports corrupt state for a definition with %s', async (_what, key, value) => {
    const values = written(parts).set(`${LIFECYCLE_NAMESPACE}/namespaces/${key}`, value);
    await expect(definitionsIn(values).find('basic')).rejects.toMatchObject({ code: 'state_unreadable' });
    const broken = new Map([[`${LEGACY_NAMESPACE}/old`, Uint8Array.of(255)]]);
    await expect(definitionsIn(broken).find('old')).rejects.toMatchObject({ code: 'state_unreadable' });
  });

  // Go refuses a proto3 string that is not UTF-8 (Fabric, core/common/ccprovider/ccprovider.pb.go).
  it.each([1, 2, 3, 4])('reports corrupt state if field %i of a legacy definition is not UTF-8', async (field) => {
    const broken = new Map([[`${LEGACY_NAMESPACE}/old`, Uint8Array.of(field * 8 + 2, 1, 255)]]);
    await expect(definitionsIn(broken).find('old')).rejects.toMatchObject({ code: 'state_unreadable' });
  });
});

describe('definitions', () => {
  it('caches definitions until a block writes to either lifecycle namespace', async () => {
    const { state, counted } = stateOf(written(parts));
    const definitions = new ChaincodeDefinitions(state);
    const readsAfter = async (...namespaces: string[]): Promise<number> => {
      definitions.changed(namespaces);
      expect(await definitions.find('basic')).toMatchObject({ sequence: 3 });
      return counted.reads;
    };
    expect(await readsAfter()).toBe(1);
    expect(await readsAfter('basic', 'other')).toBe(1);
    expect(await readsAfter('basic', LIFECYCLE_NAMESPACE)).toBe(2);
    expect(await readsAfter(LEGACY_NAMESPACE)).toBe(3);
  });

  it('does not cache lookups of undefined chaincode names', async () => {
    const { state, counted } = stateOf(new Map());
    const definitions = new ChaincodeDefinitions(state);
    // Concurrent lookups share one read.
    expect(await Promise.all([definitions.find('nobody'), definitions.find('nobody')])).toEqual([null, null]);
    expect(counted.reads).toBe(1);
    expect(await definitions.find('nobody')).toBeNull();
    expect(counted.reads).toBe(2);
  });

  it('reads a definition again after a failed read', async () => {
    const { state } = stateOf(written(parts));
    let isDown = true;
    const getMany: DefinitionState['getMany'] = (keys) =>
      isDown ? Promise.reject(new Error('the disk is gone')) : state.getMany(keys);
    const definitions = new ChaincodeDefinitions({ ...state, getMany });
    await expect(definitions.find('basic')).rejects.toThrow('the disk is gone');
    isDown = false;
    expect(await definitions.find('basic')).toMatchObject({ sequence: 3 });
  });
});
