import { common } from '@hyperledger/fabric-protos';
import type { BftOptions } from '#localnet/genesis/channelProfile.ts';
import { channelMetric } from '#localnet/nodeMetric.ts';
import { HOST } from '#localnet/ports.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { CHANNEL } from './interopLayout.ts';
import type { InteropNetwork } from './interopNetwork.ts';
import { LoadedOrderers } from './loadedOrderers.ts';
import { until } from './until.ts';

const ASK_MS = 2000;
const MAX_STEPS = 100;

/** With these options a missing leader is detected within seconds. Go's consenters check their timers once a second. */
export const QUICK_BFT: Partial<BftOptions> = {
  requestForwardTimeout: '1s',
  requestComplainTimeout: '4s',
  viewChangeResendInterval: '2s',
  viewChangeTimeout: '10s',
  leaderHeartbeatTimeout: '5s',
  requestPoolSize: 2000,
};

/** Go's log lines with their time, to compare them with ours after a failure. */
export const TIMED_LOG = { FABRIC_LOGGING_FORMAT: '%{time:15:04:05.000} %{level:.4s} %{message}' };

/** As BFT clients do, the load sends each transaction to all consenters. */
export class BftOrderers extends LoadedOrderers {
  constructor(network: InteropNetwork, members: readonly string[]) {
    super(network, members, { receivers: 'all', pauseMs: 300 });
  }

  /** `consensus_BFT_NAME`; 0 if the orderer does not have it. */
  async metric(host: string, name: string): Promise<number> {
    const address = `${HOST}:${this.layout(host).operationsPort}`;
    return (await channelMetric(address, `consensus_BFT_${name}`, CHANNEL, ASK_MS)) ?? 0;
  }

  /** Consenters are numbered from 1, in the order of the layout. */
  hostOf(id: number | null): string {
    return this.network.ordering.orderers[(id ?? 0) - 1]?.host ?? `unknown consenter ${id}`;
  }

  signersOf({ signatures }: BlockView): readonly string[] {
    return signatures.map(({ consenterId }) => this.hostOf(consenterId));
  }

  /** The view of an orderer's newest block. */
  async view(host: string): Promise<number> {
    return (await this.ledger(host)).at(-1)?.viewMetadata?.view ?? 0;
  }

  /** Waits until an orderer has the transaction in a block. */
  async orders(host: string, txId: string): Promise<void> {
    await until(`${host} has transaction ${txId}`, async () => (await this.ordered(host)).includes(txId));
  }

  /**
   * Orders one block at a time, and waits until all members have it before ordering the next. A Go orderer ignores proposals while it pulls
   * blocks, so on a busy machine it never catches up under load.
   */
  async stepUntil(what: string, holds: () => Promise<boolean>): Promise<void> {
    await this.withoutLoad(async () => {
      for (let step = 0; step === 0 || !(await holds()); step++) {
        if (step === MAX_STEPS) {
          throw new Error(`not within ${MAX_STEPS} blocks: ${what}`);
        }
        const txId = await this.submit(this.members);
        for (const host of this.members) {
          await this.orders(host, txId);
        }
      }
    });
  }

  /** Waits until each of these orderers has signed a new block of another kind of orderer, which has therefore accepted its vote. */
  async vote(signers: readonly string[]): Promise<void> {
    const { height } = await this.channel(this.members[0] as string);
    const missing = new Set(signers);
    await this.stepUntil(`${signers.join(', ')} vote`, async () => {
      for (const host of this.members) {
        const seen = (await this.ledger(host)).slice(height).flatMap((block) => this.signersOf(block));
        seen
          .filter((one) => this.network.makerOf(one) !== this.network.makerOf(host))
          .forEach((one) => missing.delete(one));
      }
      return missing.size === 0;
    });
  }

  /** Stops the load, and waits until an orderer has ordered every transaction that at least `quorum` orderers accepted. */
  async ordersAllAccepted(host: string, quorum: number): Promise<void> {
    await this.stopLoad();
    const copies = Map.groupBy([...this.accepted.values()].flat(), (txId) => txId);
    const promised = [...copies].filter(([, { length }]) => length >= quorum).map(([txId]) => txId);
    await until(`${host} has all ${promised.length} accepted transactions`, async () => {
      const ordered = new Set(await this.ordered(host));
      return promised.length > 0 && promised.every((txId) => ordered.has(txId));
    });
  }

  /** Raft's metadata, in the blocks before a migration, may differ between orderers. */
  protected consensusMetadata({ metadata, signatures }: BlockView): readonly Uint8Array[] {
    const signed = common.Metadata.deserializeBinary(metadata[common.BlockMetadataIndex.SIGNATURES] as Uint8Array);
    return signatures.length > 1 ? [signed.getValue_asU8()] : [];
  }
}
