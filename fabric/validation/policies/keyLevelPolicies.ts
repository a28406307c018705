import { hashedKey, hashedNamespace } from '#fabric/state/namespaces.ts';
import type { StateKey, StateReader } from '#fabric/state/stateReader.ts';
import { decodeMetadata, VALIDATION_PARAMETER } from '#fabric/state/stateMetadata.ts';
import type { NamespaceView } from '#fabric/protos/readWriteSetView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { CommitError } from '#fabric/validation/commitError.ts';
import { signaturePolicyAsApplicationPolicy } from '#fabric/policy/applicationPolicy.ts';

/** A key whose endorsement is checked. */
export interface WrittenKey {
  /** Empty for a public key. */
  readonly collection: string;
  /** Where the state stores it. */
  readonly stateKey: StateKey;
}

/** Yields the keys that a transaction writes in one namespace, in the order in which Fabric checks them. */
export function* writtenKeys(view: NamespaceView): Generator<WrittenKey> {
  for (const { key } of view.writes) {
    yield publicKey(view.namespace, key);
  }
  for (const key of view.metadataWrites) {
    yield publicKey(view.namespace, key);
  }
  for (const { name, writes } of view.collections) {
    for (const { keyHash } of writes) {
      yield privateKey(view.namespace, name, keyHash);
    }
  }
  for (const { name, metadataWrites } of view.collections) {
    for (const { keyHash } of metadataWrites) {
      yield privateKey(view.namespace, name, keyHash);
    }
  }
}

/** Like `writtenKeys`, but with one public key and one key of each collection. That is enough if no key has its own policy. */
export function someWrittenKeys(view: NamespaceView): readonly WrittenKey[] {
  const key = view.writes[0]?.key ?? view.metadataWrites[0];
  const keys = key === undefined ? [] : [publicKey(view.namespace, key)];
  for (const { name, writes } of view.collections) {
    if (writes[0] !== undefined) {
      keys.push(privateKey(view.namespace, name, writes[0].keyHash));
    }
  }
  for (const { name, metadataWrites } of view.collections) {
    if (metadataWrites[0] !== undefined) {
      keys.push(privateKey(view.namespace, name, metadataWrites[0].keyHash));
    }
  }
  return keys;
}

/** Keys whose own policy a transaction sets. */
export function keysWithNewMetadata(view: NamespaceView): readonly WrittenKey[] {
  const keys = view.metadataUpdates.map(({ key }) => publicKey(view.namespace, key));
  for (const { name, metadataWrites } of view.collections) {
    for (const { keyHash } of metadataWrites) {
      keys.push(privateKey(view.namespace, name, keyHash));
    }
  }
  return keys;
}

function publicKey(namespace: string, key: string): WrittenKey {
  return { collection: '', stateKey: { namespace, key } };
}

function privateKey(namespace: string, collection: string, keyHash: Uint8Array): WrittenKey {
  return { collection, stateKey: { namespace: hashedNamespace(namespace, collection), key: hashedKey(keyHash) } };
}

type PolicyConversion = (stored: Uint8Array) => Uint8Array;

const nameOf = ({ namespace, key }: StateKey): string => `${namespace}\u0000${key}`;

/**
 * Key-level endorsement policies during the validation of one block (Fabric, core/common/validation/statebased): the policies after the
 * previous block, and the keys that got a new one from an earlier transaction of this block. Such a key may not be written again in the
 * same block, whatever its endorsements, because it is undefined which of the two policies applies.
 */
export class KeyLevelPolicies {
  readonly #policies = new Map<string, Uint8Array | CommitError>();
  readonly #updated = new Set<string>();

  /**
   * Reads the policies of all keys that a block writes, in one round trip. Namespaces that never had any are skipped.
   * @param convert turns a stored policy into the form that the channel's `PolicyEvaluator` takes
   */
  static async load(
    state: StateReader,
    namespaces: Iterable<NamespaceView>,
    convert: PolicyConversion = signaturePolicyAsApplicationPolicy,
  ): Promise<KeyLevelPolicies> {
    const policies = new KeyLevelPolicies();
    const wanted = new Map<string, StateKey>();
    for (const view of namespaces) {
      if (state.mayHaveMetadata(view.namespace)) {
        for (const { stateKey } of writtenKeys(view)) {
          wanted.set(nameOf(stateKey), stateKey);
        }
      }
    }
    if (wanted.size === 0) {
      return policies;
    }
    const keys = [...wanted.values()];
    const values = await state.getMany(keys);
    for (const [index, value] of values.entries()) {
      if (value !== null && value.metadata !== null) {
        policies.#add(keys[index] as StateKey, value.metadata, convert);
      }
    }
    return policies;
  }

  /**
   * The key's own policy, converted; null if its collection's or chaincode's policy applies. Its bytes may be anything that a
   * chaincode chose, and only fail the transaction.
   * @throws CommitError `state_unreadable` for damaged metadata, which the peer itself encoded
   */
  policyOf(key: WrittenKey): Uint8Array | null {
    const policy = this.isEmpty ? null : (this.#policies.get(nameOf(key.stateKey)) ?? null);
    if (policy instanceof CommitError) {
      throw policy;
    }
    return policy;
  }

  /** Whether no key that this block writes has its own policy so far. */
  get isEmpty(): boolean {
    return this.#policies.size === 0 && this.#updated.size === 0;
  }

  /** Whether an earlier transaction of the block gave the key a new policy. */
  wasUpdated(key: WrittenKey): boolean {
    return !this.isEmpty && this.#updated.has(nameOf(key.stateKey));
  }

  /** Call this when a transaction has satisfied the policies of this namespace. */
  noteUpdates(view: NamespaceView): void {
    for (const { stateKey } of keysWithNewMetadata(view)) {
      this.#updated.add(nameOf(stateKey));
    }
  }

  #add(key: StateKey, metadata: Uint8Array, convert: PolicyConversion): void {
    try {
      const parameter = decodeMetadata(metadata).get(VALIDATION_PARAMETER);
      if (parameter !== undefined && parameter.length > 0) {
        this.#policies.set(nameOf(key), convert(parameter));
      }
    } catch (cause) {
      if (cause instanceof ProtoError) {
        const what = `metadata of key ${JSON.stringify(key.key)} in ${key.namespace}`;
        const error = new CommitError('state_unreadable', null, `${what}: ${cause.message}`, { cause });
        this.#policies.set(nameOf(key), error);
        return;
      }
      throw cause;
    }
  }
}
