import { hex } from '#base/bytes.ts';
import { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { BlockStore } from '#node/ledger/blocks/blockStore.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { ChannelLedger } from '../channelLedger.ts';
import type { ConsensusRelation, ConsenterStatus } from '../consensus/consenter.ts';
import type { OrdererMetrics } from '../ordererMetrics.ts';
import type { Participant } from '../participant.ts';
import { BlockPuller, type PulledChain, type PullerModules } from './blockPuller.ts';
import { PullingTask } from './pullingTask.ts';

export interface OnboardingModules extends PullerModules {
  readonly metrics: OrdererMetrics | null;
  /** Called once, when the ledger ends with the join block and survives a power failure. */
  readonly done: (ledger: ChannelLedger) => void;
  readonly statusChanged: () => void;
}

/** The block that an orderer joins a channel with, and the orderer's role according to it. */
export interface Join {
  readonly block: BlockView;
  readonly relation: ConsensusRelation;
}

/**
 * Pulls a channel's blocks up to the join block, from the orderers that the join block names. It continues from whatever the store has, so
 * a crash costs nothing. Until the last block has matched the join block, nothing vouches for the blocks, and they are not served.
 */
export class Onboarding implements Participant, PulledChain {
  readonly channelId: string;
  readonly #store: BlockStore;
  readonly #join: Join;
  readonly #modules: OnboardingModules;
  readonly #puller: BlockPuller;
  readonly #task: PullingTask;
  #ledger: ChannelLedger | null;
  #mismatch: string | null = null;

  /** @param ledger null if the store is empty */
  constructor(store: BlockStore, ledger: ChannelLedger | null, join: Join, modules: OnboardingModules) {
    this.channelId = store.channelId;
    this.#store = store;
    this.#ledger = ledger;
    this.#join = join;
    this.#modules = modules;
    this.#puller = new BlockPuller(this, modules, ChannelBundle.fromBlock(join.block));
    this.#task = new PullingTask(modules.dialer.replication.retryTimeoutMs, modules.statusChanged);
  }

  get lastBlock(): BlockView | null {
    return this.#ledger?.lastBlock ?? null;
  }

  get bundle(): ChannelBundle | null {
    return this.#ledger?.bundle ?? null;
  }

  get height(): number {
    return this.#store.height;
  }

  get status(): ConsenterStatus {
    return { relation: this.#join.relation, status: this.failure === null ? 'onboarding' : 'failed' };
  }

  get failure(): string | null {
    return this.#mismatch ?? this.#task.failure;
  }

  /** Why the onboarding makes no progress, if the other orderers are the cause. */
  get obstacle(): string | null {
    return this.#puller.problem;
  }

  start(): void {
    this.#task.start((signal) => this.#pull(signal));
  }

  async close(): Promise<void> {
    await this.#task.stop();
    await this.#store.close();
  }

  async #pull(signal: AbortSignal): Promise<void> {
    const joinBlock = this.#join.block;
    if (joinBlock.number === 0 && this.#ledger === null) {
      await this.#append(joinBlock);
    }
    for await (const block of this.#puller.upTo(joinBlock.number, signal)) {
      if (block.number === joinBlock.number && Buffer.compare(block.hash, joinBlock.hash) !== 0) {
        this.#mismatch = `block ${block.number} of the other orderers has the hash ${hex(block.hash)}, but the join block has ${hex(joinBlock.hash)}: they belong to different chains. Remove the channel from this orderer, and join it with a configuration block fetched from one of them`;
        this.#modules.statusChanged();
        return;
      }
      await this.#append(block);
    }
    await this.#store.flush();
    this.#modules.done(this.#ledger as ChannelLedger);
  }

  async #append(block: BlockView): Promise<void> {
    if (this.#ledger === null) {
      this.#ledger = await ChannelLedger.create(this.#store, block, this.#modules.metrics);
    } else {
      // The join block's configuration was accepted, and replaces any earlier one that only older releases accept.
      await this.#ledger.append(block, this.#ledger.recordedBundleOf(block));
    }
    this.#task.progressed();
  }
}
