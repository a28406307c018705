import { peer } from '@hyperledger/fabric-protos';
import { textOfError } from '#base/errorText.ts';
import { VALIDATION_PARAMETER } from '#fabric/policy/applicationPolicy.ts';
import { decodeSignaturePolicy } from '#fabric/policy/decodePolicy.ts';
import { type KeyMessage, readDelState, readPutState } from '#fabric/protos/shimMessages.ts';
import { decodeMessage } from '#fabric/protos/decodeMessage.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import { bundleOf, checkMetadataCapability, type Request, type RequestModules, withAccess } from './requestContext.ts';
import type { TransactionContext } from './transactionContext.ts';

const NOTHING = new Uint8Array(0);

export const putState: Request = async (payload, context, modules) => {
  const request = readPutState(payload);
  await write(request, request.value, context, modules);
  return NOTHING;
};

export const deleteState: Request = async (payload, context, modules) => {
  await write(readDelState(payload), null, context, modules);
  return NOTHING;
};

export const purge: Request = async (payload, context, modules) => {
  const request = decodeMessage(peer.PurgePrivateState, payload, 'protos.PurgePrivateState');
  await purgeKey({ key: request.getKey(), collection: request.getCollection() }, context, modules);
  return NOTHING;
};

export const putMetadata: Request = async (payload, context, modules) => {
  const request = decodeMessage(peer.PutStateMetadata, payload, 'protos.PutStateMetadata');
  const target = { key: request.getKey(), collection: request.getCollection() };
  await writeMetadata(target, request.getMetadata(), context, modules);
  return NOTHING;
};

/** Applies a batch of writes in order. The first failure ends the batch and fails the transaction. */
export const writeBatch: Request = async (payload, context, modules) => {
  const { Type } = peer.WriteRecord;
  for (const record of decodeMessage(peer.WriteBatchState, payload, 'protos.WriteBatchState').getRecList()) {
    const target = { key: record.getKey(), collection: record.getCollection() };
    switch (record.getType()) {
      case Type.PUT_STATE:
        await write(target, record.getValue_asU8(), context, modules);
        break;
      case Type.DEL_STATE:
        await write(target, null, context, modules);
        break;
      case Type.PURGE_PRIVATE_DATA:
        await purgeKey(target, context, modules);
        break;
      case Type.PUT_STATE_METADATA:
        await writeMetadata(target, record.getMetadata(), context, modules);
        break;
      default:
        throw new ChaincodeError('protocol', 'unknown operation type');
    }
  }
  return NOTHING;
};

async function write(
  { key, collection }: KeyMessage,
  value: Uint8Array | null,
  context: TransactionContext,
  modules: RequestModules,
): Promise<void> {
  await withAccess(context, collection, 'write', modules, (simulator) =>
    collection === ''
      ? simulator.setState(context.namespace, key, value)
      : simulator.setPrivateData(context.namespace, collection, key, value),
  );
}

async function purgeKey(
  { key, collection }: KeyMessage,
  context: TransactionContext,
  modules: RequestModules,
): Promise<void> {
  if (bundleOf(context, modules.channels).application?.capabilities.purgePvtData !== true) {
    throw new ChaincodeError(
      'protocol',
      'purge private data is not enabled, channel application capability of V2_5 or later is required',
    );
  }
  if (collection === '') {
    throw new ChaincodeError('protocol', 'only applicable for private data');
  }
  await withAccess(context, collection, 'write', modules, (simulator) =>
    simulator.purgePrivateData(context.namespace, collection, key),
  );
}

async function writeMetadata(
  { key, collection }: KeyMessage,
  entry: peer.StateMetadata | undefined,
  context: TransactionContext,
  modules: RequestModules,
): Promise<void> {
  checkMetadataCapability(context, modules);
  const metadata = new Map([[entry?.getMetakey() ?? '', entry?.getValue_asU8() ?? NOTHING]]);
  checkKeyPolicy(key, metadata.get(VALIDATION_PARAMETER) ?? NOTHING);
  await withAccess(context, collection, 'write', modules, (simulator) =>
    collection === ''
      ? simulator.setStateMetadata(context.namespace, key, metadata)
      : simulator.setPrivateDataMetadata(context.namespace, collection, key, metadata),
  );
}

/** Nobody could write a key again whose policy cannot be decoded, and peers before Fabric 3.1.6 would stop the channel at the attempt. */
function checkKeyPolicy(key: string, policy: Uint8Array): void {
  try {
    decodeSignaturePolicy(policy);
  } catch (cause) {
    const reason = `error unmarshalling SignaturePolicyEnvelope: ${textOfError(cause)}`;
    throw new ChaincodeError('protocol', `invalid validation parameter for key [${key}]: ${reason}`, { cause });
  }
}
