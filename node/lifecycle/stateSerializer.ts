import { hash } from 'node:crypto';
import { peer } from '@hyperledger/fabric-protos';
import { sameBytes } from '#base/bytes.ts';
import { fieldKey, metadataKey } from '#fabric/definitions/definitionState.ts';
import { readStateData, type StateDataMessage } from '#fabric/protos/stateDataMessage.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { during, failedTo, LifecycleError } from '#fabric/definitions/lifecycleError.ts';
import type { OpaqueState, RangeableState, ReadableState, WritableState } from './lifecycleState.ts';

const { StateData, StateMetadata } = peer.lifecycle;
type StateMetadata = peer.lifecycle.StateMetadata;

const NOTHING = new Uint8Array(0);

/** One stored field of a structure. */
export type FieldValue = StateDataMessage;

/** A structure that is stored under a name, with one key for each field: its type name, and its fields in the order of Go's declaration. */
export interface Structure {
  readonly type: string;
  readonly fields: readonly (readonly [name: string, value: FieldValue])[];
}

/** The stored form of a field: a serialised `lifecycle.StateData`. */
export function fieldBytes(value: FieldValue): Uint8Array {
  const data = new StateData();
  if ('int64' in value) {
    data.setInt64(value.int64);
  } else if ('string' in value) {
    data.setString(value.string);
  } else {
    data.setBytes(value.bytes);
  }
  return data.serializeBinary();
}

function metadataBytes({ type, fields }: Structure): Uint8Array {
  const metadata = new StateMetadata();
  metadata.setDatatype(type);
  metadata.setFieldsList(fields.map(([name]) => name));
  return metadata.serializeBinary();
}

/**
 * Writes a structure. It writes only keys whose values change, and deletes fields that the structure no longer has (Fabric,
 * core/chaincode/lifecycle `Serializer`).
 * @throws LifecycleError
 */
export async function serialize(
  namespace: string,
  name: string,
  structure: Structure,
  state: WritableState,
): Promise<void> {
  const metadata = await during(`could not deserialize metadata for namespace ${namespace}/${name}`, () =>
    readMetadata(namespace, name, state),
  );
  const existing = new Map<string, Uint8Array | null>();
  for (const field of metadata?.getFieldsList() ?? []) {
    const key = fieldKey(namespace, name, field);
    existing.set(key, await during(`could not get value for key ${key}`, () => state.get(key)));
  }
  for (const [field, value] of structure.fields) {
    const key = fieldKey(namespace, name, field);
    const bytes = fieldBytes(value);
    if (!existing.has(key) || !sameBytes(existing.get(key) ?? NOTHING, bytes)) {
      await during('could not write key into state', () => state.put(key, bytes));
    }
    existing.delete(key);
  }
  const sameShape =
    metadata !== null &&
    metadata.getDatatype() === structure.type &&
    metadata.getFieldsList().length === structure.fields.length;
  if (existing.size > 0 || !sameShape) {
    await during(`could not store metadata for namespace ${namespace}/${name}`, () =>
      state.put(metadataKey(namespace, name), metadataBytes(structure)),
    );
  }
  for (const key of existing.keys()) {
    await during(`could not delete unneeded key ${key}`, () => state.delete(key));
  }
}

/**
 * Compares a structure, by hashes, with the one that an organisation stores under this name. Returns the names of the fields that differ,
 * or the type's name if the types differ. Empty if they are equal. It always reads every key, so that all endorsers of a transaction have
 * the same read set.
 * @throws LifecycleError
 */
export async function mismatches(
  namespace: string,
  name: string,
  structure: Structure,
  state: OpaqueState,
): Promise<readonly string[]> {
  const hashOf = (key: string): Promise<Uint8Array | null> =>
    during(`could not get value for key ${key}`, () => state.getHash(key));
  const metadataHash = await hashOf(metadataKey(namespace, name));
  const hashes: (Uint8Array | null)[] = [];
  for (const [field] of structure.fields) {
    hashes.push(await hashOf(fieldKey(namespace, name, field)));
  }
  if (!hashesTo(metadataHash, metadataBytes(structure))) {
    return [structure.type];
  }
  return structure.fields
    .filter(([, value], index) => !hashesTo(hashes[index] ?? null, fieldBytes(value)))
    .map(([field]) => field);
}

/** Whether an organisation stores a structure of this type under this name. @throws LifecycleError */
export async function isMetadataSerialized(
  namespace: string,
  name: string,
  structure: Structure,
  state: OpaqueState,
): Promise<boolean> {
  const key = metadataKey(namespace, name);
  const found = await during(`could not get state hash for metadata key ${key}`, () => state.getHash(key));
  return hashesTo(found, metadataBytes(structure));
}

/** Null if nothing is stored under this name. @throws LifecycleError */
export async function readMetadata(
  namespace: string,
  name: string,
  state: ReadableState,
): Promise<StateMetadata | null> {
  const bytes = await during(`could not query metadata for namespace ${namespace}/${name}`, () =>
    state.get(metadataKey(namespace, name)),
  );
  if (bytes === null) {
    return null;
  }
  return during(`could not unmarshal metadata for namespace ${namespace}/${name}`, () =>
    decodeMessage(StateMetadata, bytes, 'lifecycle.StateMetadata'),
  );
}

/** Metadata of all structures, by name. @throws LifecycleError */
export async function readAllMetadata(
  namespace: string,
  state: RangeableState,
): Promise<ReadonlyMap<string, StateMetadata>> {
  const prefix = `${namespace}/metadata/`;
  const found = await during(`could not get state range for namespace ${namespace}`, () => state.range(prefix));
  const all = new Map<string, StateMetadata>();
  for (const [key, bytes] of found) {
    const metadata = await during(`error unmarshalling metadata for key ${key}`, () =>
      decodeMessage(StateMetadata, bytes, 'lifecycle.StateMetadata'),
    );
    all.set(key.slice(prefix.length), metadata);
  }
  return all;
}

/** Checks that the stored type is the expected one. @throws LifecycleError */
export function requireType(type: string, metadata: StateMetadata): void {
  if (metadata.getDatatype() !== type) {
    throw new LifecycleError('state', `type name mismatch '${type}' != '${metadata.getDatatype()}'`);
  }
}

/** 0 if the field does not exist. @throws LifecycleError */
export async function readInt64(key: string, state: ReadableState): Promise<number> {
  const data = await readField(key, state);
  return data === null ? 0 : 'int64' in data ? data.int64 : wrongType(key, 'Int64', data);
}

/** Empty if the field does not exist. @throws LifecycleError */
export async function readString(key: string, state: ReadableState): Promise<string> {
  const data = await readField(key, state);
  return data === null ? '' : 'string' in data ? data.string : wrongType(key, 'String', data);
}

/** Decodes a field of bytes, or empty bytes if it does not exist. @throws LifecycleError */
export async function readBytes<T>(decode: (bytes: Uint8Array) => T, key: string, state: ReadableState): Promise<T> {
  const data = await readField(key, state);
  const bytes = data === null ? NOTHING : 'bytes' in data ? data.bytes : wrongType(key, '[]byte', data);
  return during(`could not unmarshal key ${key}`, () => decode(bytes));
}

async function readField(key: string, state: ReadableState): Promise<StateDataMessage | null> {
  // Avoids the overhead of `during`, because every proposal reads its chaincode's sequence.
  let step = 'get';
  try {
    const bytes = (await state.get(key)) ?? NOTHING;
    step = 'unmarshal';
    return readStateData(bytes);
  } catch (cause) {
    throw failedTo(`could not ${step} state for key ${key}`, cause);
  }
}

function wrongType(key: string, type: string, data: StateDataMessage): never {
  const was = 'int64' in data ? 'Int64' : 'string' in data ? 'String' : '[]byte';
  throw new LifecycleError('state', `expected key ${key} to encode a value of type ${type}, but was ${was}`);
}

function hashesTo(found: Uint8Array | null, bytes: Uint8Array): boolean {
  return found !== null && Buffer.compare(found, hash('sha256', bytes, 'buffer')) === 0;
}
