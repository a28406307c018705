import { channelMetric } from '#localnet/nodeMetric.ts';
import type { BftOptions } from '#localnet/genesis/channelProfile.ts';
import { HOST } from '#localnet/ports.ts';
import { decodeViewMetadata } from '#node/orderer/consensus/bft/core/wire.ts';
import type { ViewMetadata } from '#node/orderer/consensus/bft/core/messages.ts';
import type { BlockView } from '#node/protos/blockView.ts';
import { common } from '@hyperledger/fabric-protos';
import { CHANNEL } from './interopLayout.ts';
import type { InteropNetwork } from './interopNetwork.ts';
import { LoadedOrderers } from './loadedOrderers.ts';
import { until } from './until.ts';

const ASK_MS = 2000;

/** A leader that is gone is found out within seconds. Go's consenters look at their timers once a second. */
export const QUICK_BFT: Partial<BftOptions> = {
  requestForwardTimeout: '1s',
  requestComplainTimeout: '4s',
  viewChangeResendInterval: '2s',
  viewChangeTimeout: '10s',
  leaderHeartbeatTimeout: '5s',
  requestPoolSize: 2000,
};

/** As BFT clients do, the load sends each transaction to all consenters. */
export class BftOrderers extends LoadedOrderers {
  constructor(network: InteropNetwork, members: readonly string[]) {
    super(network, members, 'all');
  }

  /** `consensus_BFT_NAME`; 0 if the orderer does not have it. */
  async metric(host: string, name: string): Promise<number> {
    const address = `${HOST}:${this.layout(host).operationsPort}`;
    return (await channelMetric(address, `consensus_BFT_${name}`, CHANNEL, ASK_MS)) ?? 0;
  }

  /** Consenters are numbered from 1, in the order of the layout. */
  idOf(host: string): number {
    return this.network.ordering.orderers.findIndex((one) => one.host === host) + 1;
  }

  /** The metadata of an orderer's newest block. */
  async position(host: string): Promise<ViewMetadata> {
    return viewMetadataOf((await this.ledger(host)).at(-1) as BlockView);
  }

  /** Waits until an orderer has the transaction in a block. */
  async orders(host: string, txId: string): Promise<void> {
    await until(`${host} has transaction ${txId}`, async () => (await this.ordered(host)).includes(txId));
  }

  protected consensusMetadata(block: BlockView): readonly Uint8Array[] {
    return [signedMetadataOf(block)];
  }
}

export function viewMetadataOf(block: BlockView): ViewMetadata {
  return decodeViewMetadata(signedMetadataOf(block));
}

/** IDs of the consenters that have signed this copy of a block. */
export function signersOf(block: BlockView): readonly number[] {
  return signaturesOf(block)
    .getSignaturesList()
    .map((one) => common.IdentifierHeader.deserializeBinary(one.getIdentifierHeader_asU8()).getIdentifier());
}

function signedMetadataOf(block: BlockView): Uint8Array {
  return common.OrdererBlockMetadata.deserializeBinary(signaturesOf(block).getValue_asU8()).getConsenterMetadata_asU8();
}

function signaturesOf({ metadata }: BlockView): common.Metadata {
  return common.Metadata.deserializeBinary(metadata[common.BlockMetadataIndex.SIGNATURES] as Uint8Array);
}
