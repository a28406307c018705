import { peer } from '@hyperledger/fabric-protos';
import { readGetState } from '#fabric/protos/shimMessages.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { readDefinition } from './collectionAccess.ts';
import { checkMetadataCapability, checkNotInit, type Request, withAccess, withSimulator } from './requestContext.ts';

const NOTHING = new Uint8Array(0);

export const getState: Request = async (payload, context, modules) => {
  const { key, collection } = readGetState(payload);
  const value = await withAccess(context, collection, 'read', modules, (simulator) =>
    collection === ''
      ? simulator.getState(context.namespace, key)
      : simulator.getPrivateData(context.namespace, collection, key),
  );
  return value ?? NOTHING;
};

export const getStateMultiple: Request = async (payload, context, modules) => {
  const request = decodeMessage(peer.GetStateMultiple, payload, 'protos.GetStateMultiple');
  const collection = request.getCollection();
  const keys = request.getKeysList();
  const values = await withAccess(context, collection, 'read', modules, (simulator) =>
    collection === ''
      ? simulator.getStateMultipleKeys(context.namespace, keys)
      : simulator.getPrivateDataMultipleKeys(context.namespace, collection, keys),
  );
  const result = new peer.GetStateMultipleResult();
  result.setValuesList(values.map((value) => value ?? NOTHING));
  return result.serializeBinary();
};

export const getPrivateDataHash: Request = async (payload, context) => {
  const { key, collection } = readGetState(payload);
  checkNotInit(context);
  const found = await withSimulator(context, collection, async (simulator) => {
    // Anybody may read a hash, but Go looks the collection up, and the read sets of all endorsers must be equal.
    await readDefinition(context.namespace, simulator);
    return simulator.getPrivateDataHash(context.namespace, collection, key);
  });
  return found ?? NOTHING;
};

export const getStateMetadata: Request = async (payload, context, modules) => {
  checkMetadataCapability(context, modules);
  const request = decodeMessage(peer.GetStateMetadata, payload, 'protos.GetStateMetadata');
  const collection = request.getCollection();
  const metadata = await withAccess(context, collection, 'read', modules, (simulator) =>
    collection === ''
      ? simulator.getStateMetadata(context.namespace, request.getKey())
      : simulator.getPrivateDataMetadata(context.namespace, collection, request.getKey()),
  );
  const result = new peer.StateMetadataResult();
  result.setEntriesList(
    Array.from(metadata, ([name, value]) => {
      const entry = new peer.StateMetadata();
      entry.setMetakey(name);
      entry.setValue(value);
      return entry;
    }),
  );
  return result.serializeBinary();
};
