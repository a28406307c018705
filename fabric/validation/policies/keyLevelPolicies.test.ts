import { hash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { hashedKey } from '#fabric/state/namespaces.ts';
import type { StateKey, StateReader } from '#fabric/state/stateReader.ts';
import { encodeMetadata, VALIDATION_PARAMETER } from '#fabric/state/stateMetadata.ts';
import { signaturePolicyAsApplicationPolicy } from '#fabric/policy/applicationPolicy.ts';
import { type NamespaceView, ReadWriteSetView } from '#fabric/protos/readWriteSetView.ts';
import { type NamespaceWrites, readWriteSet } from '#test/kit/blocks/signedBlocks.ts';
import { signaturePolicyBytes } from '#test/kit/channel/signedChannel.ts';
import {
  KeyLevelPolicies,
  keysWithNewMetadata,
  someWrittenKeys,
  type WrittenKey,
  writtenKeys,
} from './keyLevelPolicies.ts';

const policy = signaturePolicyBytes("OR('Org1MSP.peer')");
const viewOf = (writes: Omit<NamespaceWrites, 'namespace'>): NamespaceView =>
  ReadWriteSetView.fromBytes(readWriteSet([{ namespace: 'ns', ...writes }])).namespace('ns')!;

const PLAIN = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
const plain = new Map(PLAIN.map((key) => [hashedKey(hash('sha256', key, 'buffer')), key]));
/** Formats a key as `collection: namespace/key`, and shows a hashed key by its plain name. */
const nameOf = ({ collection, stateKey: { namespace, key } }: WrittenKey): string =>
  `${collection}: ${namespace}/${plain.get(key) ?? key}`;

const everything = viewOf({
  writes: ['a', 'b'].map((key) => ({ key, value: '1' })),
  policies: ['c', 'd'].map((key) => ({ key, policy })),
  collections: [
    { name: 'one', keys: ['a', 'b'], metadataOf: ['e', 'f'] },
    { name: 'none', keys: [] },
    { name: 'two', keys: ['c'], metadataOf: ['g'] },
  ],
});

// Fabric, core/common/validation/statebased/v20.go.
describe('keys whose policies are evaluated', () => {
  it('lists all keys that get a value or metadata, in this order: public keys, private values, private metadata', () => {
    expect([...writtenKeys(everything)].map(nameOf)).toEqual([
      ': ns/a',
      ': ns/b',
      ': ns/c',
      ': ns/d',
      'one: ns$$hone/a',
      'one: ns$$hone/b',
      'two: ns$$htwo/c',
      'one: ns$$hone/e',
      'one: ns$$hone/f',
      'two: ns$$htwo/g',
    ]);
  });

  it('evaluates only the first written key of each kind if no key has its own policy', () => {
    expect([...someWrittenKeys(everything)].map(nameOf)).toEqual([
      ': ns/a',
      'one: ns$$hone/a',
      'two: ns$$htwo/c',
      'one: ns$$hone/e',
      'two: ns$$htwo/g',
    ]);
    expect([...someWrittenKeys(viewOf({ policies: [{ key: 'c', policy }] }))].map(nameOf)).toEqual([': ns/c']);
    expect([...someWrittenKeys(viewOf({}))]).toEqual([]);
  });

  it('lists a key as having a new policy only if its metadata is written', () => {
    expect([...keysWithNewMetadata(everything)].map(nameOf)).toEqual([
      ': ns/c',
      ': ns/d',
      'one: ns$$hone/e',
      'one: ns$$hone/f',
      'two: ns$$htwo/g',
    ]);
  });
});

const publicKey = (key: string, namespace = 'ns'): WrittenKey => ({ collection: '', stateKey: { namespace, key } });
const entry = (value: Uint8Array, name = VALIDATION_PARAMETER) => encodeMetadata([{ name, value }]);

/** A state in which some public keys have metadata. */
function stateOf(metadata: Readonly<Record<string, Uint8Array | null>>, asked: StateKey[] = []): StateReader {
  const state: Partial<StateReader> = {
    mayHaveMetadata: (namespace) => namespace === 'ns',
    getMany: async (keys) => {
      asked.push(...keys);
      const version = { block: 1, tx: 0 };
      return keys.map(({ key }) =>
        Object.hasOwn(metadata, key) ? { value: new Uint8Array(1), metadata: metadata[key]!, version } : null,
      );
    },
  };
  return state as StateReader;
}

describe('policies of keys', () => {
  const written = viewOf({ writes: PLAIN.map((key) => ({ key, value: '1' })) });

  it('reads key-level policies from the state, and ignores empty values and metadata with other names', async () => {
    const policies = await KeyLevelPolicies.load(
      stateOf({ a: entry(policy), b: null, c: entry(policy, 'OTHER'), d: entry(new Uint8Array(0)) }),
      [written],
    );
    expect(policies.isEmpty).toBe(false);
    expect(PLAIN.map((key) => policies.policyOf(publicKey(key)))).toEqual([
      signaturePolicyAsApplicationPolicy(policy),
      ...PLAIN.slice(1).map(() => null),
    ]);
    expect(policies.policyOf(publicKey('a', 'other'))).toBeNull();
  });

  it('fails only the lookup of the affected key if its metadata is damaged, and leaves an unreadable policy to its evaluation', async () => {
    const policies = await KeyLevelPolicies.load(stateOf({ a: entry(Uint8Array.of(255)), b: Uint8Array.of(255) }), [
      written,
    ]);
    expect(policies.policyOf(publicKey('a'))).toEqual(Uint8Array.of(10, 1, 255));
    expect(() => policies.policyOf(publicKey('b'))).toThrow(expect.objectContaining({ code: 'state_unreadable' }));
    expect(policies.policyOf(publicKey('c'))).toBeNull();
  });

  it("looks up each key's policy once, and skips namespaces that never had a key-level policy", async () => {
    const asked: StateKey[] = [];
    const elsewhere = ReadWriteSetView.fromBytes(
      readWriteSet([{ namespace: 'other', writes: [{ key: 'a', value: '1' }] }]),
    );
    const none = await KeyLevelPolicies.load(stateOf({ a: entry(policy) }, asked), elsewhere.namespaces);
    expect([none.isEmpty, asked]).toEqual([true, []]);
    await KeyLevelPolicies.load(stateOf({}, asked), [written, written]);
    expect(asked.map(({ key }) => key)).toEqual(PLAIN);
  });

  it("blocks further writes to a key once a transaction in the block has set the key's policy", async () => {
    const policies = await KeyLevelPolicies.load(stateOf({}), []);
    policies.noteUpdates(viewOf({ writes: [{ key: 'a', value: '1' }] }));
    expect([policies.isEmpty, policies.wasUpdated(publicKey('a'))]).toEqual([true, false]);
    const [changed] = [...keysWithNewMetadata(viewOf({ collections: [{ name: 'one', keys: [], metadataOf: ['e'] }] }))];
    policies.noteUpdates(viewOf({ policies: [{ key: 'c', policy }] }));
    expect([policies.isEmpty, policies.wasUpdated(publicKey('c')), policies.wasUpdated(changed!)]).toEqual([
      false,
      true,
      false,
    ]);
    policies.noteUpdates(everything);
    expect([publicKey('a'), publicKey('d'), changed!].map((key) => policies.wasUpdated(key))).toEqual([
      false,
      true,
      true,
    ]);
  });
});
