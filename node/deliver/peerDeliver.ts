import { common } from '@hyperledger/fabric-protos';
import { getOrMake } from '#base/getOrMake.ts';
import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import { isMember } from '#fabric/definitions/collectionMembers.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { GrpcService, Method } from '#fabric/grpc/service.ts';
import type { CollectionHistory } from '#node/ledger/privateData/collectionHistory.ts';
import type { CollectionData, TxPrivateData } from '#fabric/privateData/privateData.ts';
import type { PrivateDataStore } from '#node/ledger/privateData/privateDataStore.ts';
import type { SignedData } from '#fabric/policy/policy.ts';
import { PolicyError } from '#fabric/policy/policyError.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { implicitCollection } from '#base/implicitCollections.ts';
import { ProtoError } from '#fabric/protos/protoError.ts';
import { recordedText } from '#base/errorText.ts';
import type { Chain } from './chain.ts';
import {
  blockResponse,
  filteredResponse,
  privateDataResponse,
  statusResponse,
} from '#fabric/client/deliverResponse.ts';
import type { Delivery, DeliverService } from './deliverService.ts';
import type { Authorize } from './sessionAccess.ts';

/** Source of a channel's private data. */
export interface PrivateDataLedger {
  readonly privateData: Pick<PrivateDataStore, 'ofBlock'>;
  readonly collections: Pick<CollectionHistory, 'collectionBefore'>;
}

export interface PeerDeliverModules {
  /** The peer's access control. Rejects if access is denied. */
  readonly access: { check(resource: string, channel: Chain, signed: SignedData): Promise<void> };
  readonly ledger: (channelId: string) => PrivateDataLedger | null;
}

/** `protos.Deliver`: blocks, filtered blocks, and blocks with private data. */
export function peerDeliver(service: DeliverService, modules: PeerDeliverModules): GrpcService {
  const authorize =
    (resource: string): Authorize =>
    (chain, signed) =>
      modules.access.check(resource, chain, signed).then(
        () => null,
        (error: unknown) => (error instanceof RpcError ? Promise.reject(error) : recordedText(error)),
      );
  const method = (delivery: Delivery): Method => ({
    kind: 'stream',
    handle: (requests, context) => service.handle(delivery, requests, context),
  });
  return {
    name: 'protos.Deliver',
    methods: {
      Deliver: method({ dataType: 'block', authorize: authorize('event/Block'), respond: blockResponse }),
      DeliverFiltered: method({
        dataType: 'filtered_block',
        authorize: authorize('event/FilteredBlock'),
        respond: filtered,
      }),
      DeliverWithPrivateData: method({
        dataType: 'block_and_pvtdata',
        authorize: authorize('event/Block'),
        respond: (block, chain, signed) => withPrivateData(block, chain, signed, modules.ledger(chain.channelId)),
      }),
    },
  };
}

/** If a transaction in the block cannot be read, the client receives a status instead, and then the next block, as in Fabric. */
function filtered(block: BlockView): Uint8Array {
  try {
    return filteredResponse(block);
  } catch (error) {
    if (error instanceof ProtoError) {
      return statusResponse(common.Status.BAD_REQUEST);
    }
    throw error;
  }
}

async function withPrivateData(
  block: BlockView,
  { channelId, bundle }: Chain,
  signed: SignedData,
  ledger: PrivateDataLedger | null,
): Promise<Uint8Array> {
  if (ledger === null) {
    throw new Error(`error getting private data by block number ${block.number}: channel ${channelId} not found`);
  }
  const visible: TxPrivateData[] = [];
  const known = new Map<string, Promise<boolean>>();
  const mayRead = ({ namespace, collection }: CollectionData): Promise<boolean> => {
    const name = JSON.stringify([namespace, collection]);
    return getOrMake(known, name, () =>
      mayReadCollection({ namespace, collection, block: block.number }, { bundle, ledger, signed }),
    );
  };
  for (const { tx, collections } of await ledger.privateData.ofBlock(block.number)) {
    const shown: CollectionData[] = [];
    for (const one of collections) {
      if (await mayRead(one)) {
        shown.push(one);
      }
    }
    if (shown.length > 0) {
      visible.push({ tx, collections: shown });
    }
  }
  return privateDataResponse(block, visible);
}

/**
 * Anyone who may read the channel's blocks may read the collection, unless it is restricted to its members (core/peer `collPolicyChecker`).
 */
async function mayReadCollection(
  place: { readonly namespace: string; readonly collection: string; readonly block: number },
  { bundle, ledger, signed }: { bundle: ChannelBundle; ledger: PrivateDataLedger; signed: SignedData },
): Promise<boolean> {
  const { namespace, collection, block } = place;
  const config = await ledger.collections.collectionBefore(block, namespace, collection);
  if (config === null) {
    if (bundle.application?.organizations.some(({ mspId }) => collection === implicitCollection(mspId)) === true) {
      return true;
    }
    throw new Error(`no collection config was found for collection ${collection} for chaincode ${namespace}`);
  }
  if (!config.memberOnlyRead) {
    return true;
  }
  if (config.memberOrgsPolicy === null) {
    throw new Error(`error setting up collection ${collection}: Collection config policy is nil`);
  }
  try {
    return await isMember(config, signed, bundle.mspManager);
  } catch (cause) {
    if (cause instanceof PolicyError) {
      throw new Error(`error setting up collection ${collection}: ${cause.message}`, { cause });
    }
    throw cause;
  }
}
