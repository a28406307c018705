import { getOrMake } from '#base/getOrMake.ts';
import type { MspManager } from '#fabric/msp/mspManager.ts';
import type { BlockSource } from '#node/ledger/history/keyHistory.ts';
import type { TxSimulator } from '#node/ledger/simulator/txSimulator.ts';
import { ChaincodeError } from '../chaincodeError.ts';
import type { ChaincodeCaller } from '../chaincodeSupport.ts';
import { type CollectionPermission, collectionPermission } from './collectionAccess.ts';
import { simulationText } from './simulationTexts.ts';
import type { TransactionContext } from './transactionContext.ts';

export const NO_CONTEXT = 'no ledger context';

/** The part of a channel's configuration that requests need. */
interface RequestBundle {
  readonly application: {
    readonly capabilities: { readonly keyLevelEndorsement: boolean; readonly purgePvtData: boolean };
  } | null;
  readonly mspManager: MspManager;
}

/** The channels, as requests need them. `PeerChannels` implements it. */
export interface ChaincodeChannels {
  channel(
    channelId: string,
  ): { readonly bundle: RequestBundle; readonly ledger: { readonly blocks: BlockSource } } | null;
}

export interface RequestModules {
  readonly channels: ChaincodeChannels;
  readonly caller: ChaincodeCaller;
  /** Maximum number of results of one query (`ledger.state.totalQueryLimit`). */
  readonly totalQueryLimit: number;
}

/** Returns the payload of a RESPONSE. An error that it throws is sent as an ERROR. */
export type Request = (
  payload: Uint8Array,
  context: TransactionContext,
  modules: RequestModules,
) => Promise<Uint8Array>;

/** Ledger access of one request, with Fabric's error messages. */
export async function withSimulator<T>(
  context: TransactionContext,
  collection: string,
  use: (simulator: TxSimulator) => Promise<T>,
): Promise<T> {
  const simulator = context.simulator(NO_CONTEXT);
  try {
    return await use(simulator);
  } catch (cause) {
    const { txId } = context.invocation;
    throw new Error(simulationText(cause, { txId, namespace: context.namespace, collection }), { cause });
  }
}

/** Like `withSimulator`, after checking the access to private data. @param collection empty for public state */
export function withAccess<T>(
  context: TransactionContext,
  collection: string,
  access: keyof CollectionPermission,
  modules: RequestModules,
  use: (simulator: TxSimulator) => Promise<T>,
): Promise<T> {
  return collection === ''
    ? withSimulator(context, collection, use)
    : checkPrivateAccess(context, collection, access, modules).then(() => withSimulator(context, collection, use));
}

/** @throws ChaincodeError `protocol` if private data are not available (in Init), or the proposal's creator has no access to them */
async function checkPrivateAccess(
  context: TransactionContext,
  collection: string,
  access: keyof CollectionPermission,
  { channels }: RequestModules,
): Promise<void> {
  checkNotInit(context);
  const permission = getOrMake(context.permissions, collection, () =>
    collectionPermission(
      context.invocation,
      context.simulator(NO_CONTEXT),
      collection,
      bundleOf(context, channels).mspManager,
    ),
  );
  if (!(await permission)[access]) {
    throw new ChaincodeError(
      'protocol',
      `tx creator does not have ${access} access permission on privatedata in chaincodeName:${context.namespace} collectionName: ${collection}`,
    );
  }
}

export function checkNotInit(context: TransactionContext): void {
  if (context.isInit) {
    throw new ChaincodeError('protocol', 'private data APIs are not allowed in chaincode Init()');
  }
}

export function bundleOf(context: TransactionContext, channels: ChaincodeChannels): RequestBundle {
  const channel = channels.channel(context.invocation.channelId);
  if (channel === null) {
    throw new ChaincodeError('protocol', `application config does not exist for ${context.invocation.channelId}`);
  }
  return channel.bundle;
}

/** @throws ChaincodeError `protocol` if the channel's capabilities allow peers that do not support key-level endorsement */
export function checkMetadataCapability(context: TransactionContext, { channels }: RequestModules): void {
  if (bundleOf(context, channels).application?.capabilities.keyLevelEndorsement !== true) {
    throw new ChaincodeError(
      'protocol',
      'key level endorsement is not enabled, channel application capability of V1_3 or later is required',
    );
  }
}
