import type { ChannelBundle } from '#fabric/channel/bundle.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import type { Tracer } from '#node/tracing/tracer.ts';
import type { ChannelLedger } from '../channelLedger.ts';
import { microsecondsSince } from '../consensus/chainLog.ts';
import { InactiveConsenter } from '../consensus/inactiveConsenter.ts';
import { BlockPuller, type PullerModules } from './blockPuller.ts';
import { PullingTask } from './pullingTask.ts';

export interface FollowerModules extends PullerModules {
  readonly tracer: Tracer;
  readonly info: (message: string) => void;
  readonly isMember: (bundle: ChannelBundle) => boolean;
  /** Called once, when the follower has stopped because the configuration in force names this orderer. */
  readonly added: () => void;
  readonly statusChanged: () => void;
}

/** Keeps the ledger of a channel current whose configuration does not name this orderer (Fabric, `follower.Chain`). It orders nothing. */
export class Follower extends InactiveConsenter {
  readonly #ledger: ChannelLedger;
  readonly #modules: FollowerModules;
  readonly #puller: BlockPuller;
  readonly #task: PullingTask;
  readonly #unexpected: string | null;

  /** @param unexpected a failure that lasts as long as the orderer follows, because it should be a consenter */
  constructor(ledger: ChannelLedger, modules: FollowerModules, unexpected: string | null) {
    super(`channel ${ledger.channelId} is not serviced by me`, { relation: 'follower', status: 'active' });
    this.#ledger = ledger;
    this.#modules = modules;
    this.#unexpected = unexpected;
    this.#puller = new BlockPuller(ledger, modules);
    this.#task = new PullingTask(modules.dialer.replication.retryTimeoutMs, modules.statusChanged);
  }

  override get failure(): string | null {
    return this.#task.failure ?? this.#unexpected;
  }

  override start(): void {
    this.#task.start((signal) => this.#follow(signal));
    this.#modules.info(`Started to follow channel ${this.#ledger.channelId}`);
  }

  override halt(): Promise<void> {
    return this.#task.stop();
  }

  async #follow(signal: AbortSignal): Promise<void> {
    for (;;) {
      // Membership counts only after catching up, because a later configuration may have removed the orderer again.
      await this.#append(this.#puller.available(signal));
      if (this.#modules.isMember(this.#ledger.bundle)) {
        await this.#ledger.flush();
        this.#modules.added();
        return;
      }
      await this.#append(this.#puller.live(signal));
    }
  }

  async #append(blocks: AsyncIterable<BlockView>): Promise<void> {
    for await (const block of blocks) {
      const started = performance.now();
      await this.#ledger.append(block);
      this.#modules.tracer.orderBlock(this.#ledger.channelId, block, 'written', microsecondsSince(started));
      this.#task.progressed();
    }
  }
}
