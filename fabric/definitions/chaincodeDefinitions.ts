import { peer } from '@hyperledger/fabric-protos';
import { getOrMake } from '#base/getOrMake.ts';
import { readEndorsementInfo, readValidationInfo } from '#fabric/protos/definitionMessages.ts';
import { LIFECYCLE_NAMESPACE } from '#fabric/protos/lifecycleView.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { readStateData } from '#fabric/protos/stateDataMessage.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { readChaincodeData } from './chaincodeData.ts';
import type { ChaincodeDefinition } from './chaincodeDefinition.ts';
import { CollectionConfigPackage } from './collectionConfigPackage.ts';
import { DefinitionError } from './definitionError.ts';
import {
  DEFINITION_FIELDS,
  DEFINITION_TYPE,
  fieldKey,
  LEGACY_NAMESPACE,
  legacyCollectionsKey,
  metadataKey,
  NAMESPACES,
} from './definitionState.ts';

const NOTHING = new Uint8Array(0);

interface Key {
  readonly namespace: string;
  readonly key: string;
}

/** The part of the channel's state that reading definitions needs. */
export interface DefinitionState {
  get(namespace: string, key: string): Promise<{ readonly value: Uint8Array } | null>;
  getMany(keys: readonly Key[]): Promise<readonly ({ readonly value: Uint8Array } | null)[]>;
}

/** Reads chaincode definitions from the state, and caches them until a block changes them. */
export class ChaincodeDefinitions {
  readonly #state: DefinitionState;
  readonly #known = new Map<string, Promise<ChaincodeDefinition | null>>();

  constructor(state: DefinitionState) {
    this.#state = state;
  }

  /** Null if the chaincode is not defined on the channel. @throws DefinitionError */
  find(name: string): Promise<ChaincodeDefinition | null> {
    return cachedDefinition(this.#known, name, () => this.#read(name));
  }

  /** Call this with the namespaces that a committed block wrote to. */
  changed(namespaces: Iterable<string>): void {
    for (const namespace of namespaces) {
      if (namespace === LIFECYCLE_NAMESPACE || namespace === LEGACY_NAMESPACE) {
        this.#known.clear();
        return;
      }
    }
  }

  async #read(name: string): Promise<ChaincodeDefinition | null> {
    const keys = [
      metadataKey(NAMESPACES, name),
      ...DEFINITION_FIELDS.map((field) => fieldKey(NAMESPACES, name, field)),
    ];
    const [metadata, ...fields] = await this.#state.getMany(
      keys.map((key) => ({ namespace: LIFECYCLE_NAMESPACE, key })),
    );
    try {
      return metadata == null
        ? await findLegacyDefinition(name, async (key) => (await this.#state.get(LEGACY_NAMESPACE, key))?.value ?? null)
        : readDefinition(
            metadata.value,
            fields.map((field) => field?.value ?? NOTHING),
          );
    } catch (cause) {
      if (cause instanceof ProtoError) {
        throw new DefinitionError('state_unreadable', `definition of chaincode ${name}: ${cause.message}`, { cause });
      }
      throw cause;
    }
  }
}

/** Reads a name once. A failed read is not cached, and neither is an undefined name, because clients can send any number of them. */
export function cachedDefinition<T>(
  known: Map<string, Promise<T | null>>,
  name: string,
  read: () => Promise<T | null>,
): Promise<T | null> {
  return getOrMake(known, name, () => {
    const found = read();
    const forget = (): boolean => known.get(name) === found && known.delete(name);
    found.then((one) => one === null && forget(), forget);
    return found;
  });
}

/**
 * A chaincode's definition in `lscc`, or null. It reads the keys that a Go peer reads, because read sets must be equal.
 * @param read gives the value of a key of `lscc`
 * @throws ProtoError
 */
export async function findLegacyDefinition(
  name: string,
  read: (key: string) => Promise<Uint8Array | null>,
): Promise<ChaincodeDefinition | null> {
  const bytes = await read(name);
  if (bytes === null) {
    return null;
  }
  const { version, endorsementPlugin, validationPlugin, endorsementPolicy } = readChaincodeData(bytes);
  return {
    sequence: 0,
    version,
    endorsementPlugin,
    initRequired: false,
    validationPlugin,
    validationParameter: endorsementPolicy,
    collections: CollectionConfigPackage.fromBytes((await read(legacyCollectionsKey(name))) ?? NOTHING),
    legacy: true,
  };
}

/** @param fields serialised `lifecycle.StateData`, as `DEFINITION_FIELDS` lists them; empty for a missing field */
function readDefinition(metadata: Uint8Array, fields: readonly Uint8Array[]): ChaincodeDefinition {
  const type = decodeMessage(peer.lifecycle.StateMetadata, metadata, 'lifecycle.StateMetadata').getDatatype();
  if (type !== DEFINITION_TYPE) {
    throw new ProtoError('wrong_type', 'lifecycle.StateMetadata', `a ${type}, not a ${DEFINITION_TYPE}`);
  }
  const [sequence = null, endorsementInfo = null, validationInfo = null, collections = null] =
    fields.map(readStateData);
  return {
    sequence: numberIn(sequence),
    ...readEndorsementInfo(bytesIn(endorsementInfo)),
    ...readValidationInfo(bytesIn(validationInfo)),
    collections: CollectionConfigPackage.fromBytes(bytesIn(collections)),
  };
}

type Data = ReturnType<typeof readStateData>;

/** The bytes of a definition's field; empty if it was never written. @throws ProtoError for another field type */
function bytesIn(data: Data): Uint8Array {
  if (data !== null && !('bytes' in data)) {
    throw new ProtoError('wrong_type', 'lifecycle.StateData', 'is not of type bytes');
  }
  return data?.bytes ?? NOTHING;
}

function numberIn(data: Data): number {
  if (data !== null && !('int64' in data)) {
    throw new ProtoError('wrong_type', 'lifecycle.StateData', 'is not a number');
  }
  return data?.int64 ?? 0;
}
