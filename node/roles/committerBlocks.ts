import { backoffDelay } from '#base/backoff.ts';
import type { ReceivedBlock } from '#node/commit/blockStages.ts';
import type { BlockSource } from '#node/deliver/blockSource.ts';
import type { Chain } from '#node/deliver/chain.ts';
import { RpcError } from '#fabric/grpc/rpcError.ts';
import type { LogSink } from '#base/logSink.ts';
import type { NodeProblems } from '#node/tracing/nodeProblems.ts';
import type { NodeProblem, Tracer } from '#node/tracing/tracer.ts';
import { type Clock, sleep } from '#base/clock.ts';
import { connectionErrorText } from '#base/errorText.ts';
import type { NodeEventKind } from '#trace/record/nodeEvents.ts';
import type { CommitterClient } from './committerClient.ts';
import { COMMITTER_RETRY, CommitterWatch, type CommitterWatchOptions } from './committerWatch.ts';
import { RoleError } from './roleError.ts';

export interface CommitterBlocksModules {
  readonly chain: Pick<Chain, 'channelId' | 'height' | 'waitForBlock'>;
  readonly client: Pick<CommitterClient, 'blocks' | 'heights' | 'party'>;
  readonly clock: Clock;
  readonly tracer: Pick<Tracer, 'gossipReceive'>;
  readonly problems: Pick<NodeProblems, 'works' | 'failed'>;
  readonly log: LogSink;
  /** The channel's configuration has changed. */
  readonly onConfig: () => void;
}

/** An endorser's only source of blocks. While blocks are wanted, it also watches the committer's height. */
export class CommitterBlocks implements BlockSource {
  readonly watch: CommitterWatch;
  readonly #address: string;
  readonly #modules: CommitterBlocksModules;
  /** The last message of each subject, which is not logged again. */
  readonly #logged = new Map<string, string>();
  #call: AbortController | null = null;
  /** Consecutive failures at one height. */
  #failures = { height: -1, count: 0 };

  constructor(options: CommitterWatchOptions, modules: CommitterBlocksModules) {
    const { chain, clock, client } = modules;
    this.#address = options.address;
    this.#modules = modules;
    this.watch = new CommitterWatch(options, {
      chain,
      clock,
      heights: (signal) => client.heights(signal),
      onAnswer: (behind) => {
        this.#report('peer_unreachable', null);
        this.#report('configuration', null);
        this.#report('behind', behind);
        if (chain.height > this.#failures.height) {
          this.#report('block_refused', null);
        }
      },
      onFailure: (reason, kind) => {
        if (kind === 'refused') {
          this.#report('peer_unreachable', null);
          this.#report('configuration', `cannot follow the committer ${options.address}: ${reason}`);
          return;
        }
        this.#report('peer_unreachable', `no answer from the committer ${options.address}: ${reason}`);
        if (kind === 'timeout') {
          // Abort the call for blocks too. If the committer's machine is gone, that call would wait for its keep-alive timeout.
          this.#call?.abort(new Error(reason));
        }
      },
    });
  }

  async *blocks(signal: AbortSignal): AsyncGenerator<ReceivedBlock, void> {
    const { chain, client, clock, tracer } = this.#modules;
    const end = (): void => this.#call?.abort();
    signal.addEventListener('abort', end, { once: true });
    void this.watch.run(signal);
    let next = chain.height;
    while (!signal.aborted) {
      if (this.#failures.height === chain.height) {
        await sleep(backoffDelay(this.#failures.count, COMMITTER_RETRY), signal, clock);
      }
      this.#call = new AbortController();
      try {
        signal.throwIfAborted();
        for await (const block of client.blocks(next, this.#call.signal)) {
          tracer.gossipReceive(chain.channelId, block.view, client.party, 'committer');
          next = block.view.number + 1;
          yield block;
        }
      } catch (error) {
        if (!signal.aborted) {
          this.#failed(next, error);
        }
      }
    }
  }

  reject(block: number, reason: string): void {
    this.#count();
    this.#report('block_refused', `refused block ${block} of the committer ${this.#address}: ${reason}`);
  }

  configChanged(): void {
    this.#modules.onConfig();
  }

  #failed(block: number, error: unknown): void {
    const reason = connectionErrorText(error);
    const isNotServed = error instanceof RoleError && error.code === 'not_served';
    if (isNotServed || error instanceof RpcError || this.#call?.signal.aborted === true) {
      this.#count();
      this.#log('delivery', `no blocks from the committer ${this.#address}: ${reason}`);
    } else {
      this.reject(block, reason);
    }
  }

  #count(): void {
    const { height } = this.#modules.chain;
    this.#failures = { height, count: this.#failures.height === height ? this.#failures.count + 1 : 0 };
  }

  /** @param error null if it works */
  #report(event: NodeEventKind, error: string | null): void {
    const { chain, client, problems, log } = this.#modules;
    const { channelId } = chain;
    const key = `committer ${event} ${channelId}`;
    const problem = (): NodeProblem => ({ event, channelId, other: client.party });
    if (error !== null) {
      problems.failed(key, problem(), error);
      // Deduplicate by the event, because the heights in this message change all the time.
      this.#log(event, error, event === 'behind' ? event : error);
      return;
    }
    problems.works(key, problem);
    if (this.#logged.delete(event)) {
      this.#logged.delete('delivery');
      log.info(
        { channel: channelId, committer: this.#address, after: event },
        'a problem with the committer has ended',
      );
    }
  }

  #log(subject: string, message: string, key = message): void {
    if (this.#logged.get(subject) !== key) {
      this.#logged.set(subject, key);
      this.#modules.log.warn({ channel: this.#modules.chain.channelId }, message);
    }
  }
}
