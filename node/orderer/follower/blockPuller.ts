import type { ChannelBundle } from '#node/channel/bundle.ts';
import { isConfigBlock } from '#node/commit/envelopeForm.ts';
import { verifyBlockSignatures, verifyChain } from '#node/commit/verifyBlock.ts';
import { type OrdererEndpoint, ordererEndpoints, shuffled } from '#node/deliver/ordererEndpoints.ts';
import type { SeekRequest } from '#node/deliver/seekEnvelope.ts';
import { sleep } from '#node/deliver/sleep.ts';
import type { BlockView } from '#node/protos/blockView.ts';
import { lastConfigOf } from '../blockWriter.ts';
import { OrdererError, textOfError } from '../ordererError.ts';
import { blocksFrom, SilenceError, type SourceModules } from './ordererSources.ts';

/** The chain that pulled blocks must continue. The puller reads it again after each block. */
export interface PulledChain {
  readonly channelId: string;
  /** Null while the chain is empty. */
  readonly lastBlock: BlockView | null;
  /** The configuration in force, which names the orderers and verifies the next block; null while the chain is empty. */
  readonly bundle: ChannelBundle | null;
}

export interface PullerModules extends SourceModules {
  /** Called when no orderer gave a block that is needed, once for each different reason. */
  readonly warn: (message: string, error: unknown) => void;
}

type Seek = Omit<SeekRequest, 'channelId'>;

/** An orderer, and the last block that it claims to have. */
interface Source {
  readonly endpoint: OrdererEndpoint;
  readonly newest: BlockView;
}

/** What went wrong in one attempt, by the address of the orderer. */
type Problems = Map<string, string>;

const MIN_PAUSE_MS = 50;

/**
 * Pulls verified blocks from a channel's orderers over Deliver (Fabric, `cluster.BlockPuller`). The caller appends each block before it
 * asks for the next one. An orderer that fails, stalls or sends an invalid block is replaced by another.
 *
 * It does not need to know which orderer is its own: that one never has a later block, and does not stream while it follows.
 */
export class BlockPuller {
  readonly #chain: PulledChain;
  readonly #modules: PullerModules;
  readonly #joinBundle: ChannelBundle | null;
  #problem: string | null = null;
  #pauseMs = 0;

  /** @param joinBundle names the orderers instead of the chain's configuration, whose orderers may be long gone */
  constructor(chain: PulledChain, modules: PullerModules, joinBundle: ChannelBundle | null = null) {
    this.#chain = chain;
    this.#modules = modules;
    this.#joinBundle = joinBundle;
  }

  /** Why no orderer gave a block in the last attempt, with the way out; null if one did. */
  get problem(): string | null {
    return this.#problem;
  }

  /** Yields the blocks up to and including `last`, and retries until it has them. @throws the signal's reason */
  async *upTo(last: number, signal: AbortSignal): AsyncGenerator<BlockView, void> {
    while (this.#height <= last) {
      const problems: Problems = new Map();
      if (!(yield* this.#fromOneAhead(last, problems, signal))) {
        await this.#pause(problems, signal);
      }
    }
  }

  /**
   * Yields the blocks that one of the orderers has beyond the chain now, without retries.
   * @param more are asked beside those of the configuration
   * @throws the signal's reason
   */
  async *available(signal: AbortSignal, more: readonly OrdererEndpoint[] = []): AsyncGenerator<BlockView, void> {
    yield* this.#fromOneAhead(Number.POSITIVE_INFINITY, new Map(), signal, more);
  }

  /**
   * Yields blocks as they are ordered. Ends after a configuration block, after a silence, which may be that of a frozen orderer, or after
   * a pause if no orderer delivers.
   * @throws the signal's reason
   */
  async *live(signal: AbortSignal): AsyncGenerator<BlockView, void> {
    const problems: Problems = new Map();
    const silenceMs = 2 * this.#modules.dialer.replication.pullTimeoutMs;
    for (const endpoint of this.#endpoints()) {
      try {
        for await (const block of this.#verified(endpoint, { from: this.#height }, signal, silenceMs)) {
          yield block;
          if (isConfigBlock(block)) {
            return;
          }
        }
      } catch (error) {
        signal.throwIfAborted();
        if (error instanceof SilenceError) {
          this.#succeeded();
          return;
        }
        problems.set(endpoint.address, textOfError(error));
      }
    }
    await this.#pause(problems, signal);
  }

  /** See `ConsenterSupport.pullLastConfig`. */
  async lastConfig(signal: AbortSignal): Promise<BlockView | null> {
    const problems: Problems = new Map();
    const answers = await Promise.all(this.#endpoints().map((endpoint) => this.#probe(endpoint, problems, signal)));
    signal.throwIfAborted();
    const sources = answers.filter((source) => source !== null);
    for (const source of sources.toSorted((one, other) => other.newest.number - one.newest.number)) {
      try {
        return await this.#configOf(source, signal);
      } catch (error) {
        signal.throwIfAborted();
        problems.set(source.endpoint.address, textOfError(error));
      }
    }
    throw new OrdererError('unavailable', this.#explain('the last configuration block', problems));
  }

  get #height(): number {
    return (this.#chain.lastBlock?.number ?? -1) + 1;
  }

  #endpoints(): readonly OrdererEndpoint[] {
    const bundle = this.#joinBundle ?? this.#chain.bundle;
    return bundle === null ? [] : shuffled(ordererEndpoints(bundle), Math.random);
  }

  /** @returns whether an orderer gave all that it has, up to `last` */
  async *#fromOneAhead(
    last: number,
    problems: Problems,
    signal: AbortSignal,
    more: readonly OrdererEndpoint[] = [],
  ): AsyncGenerator<BlockView, boolean> {
    for (;;) {
      const source = await this.#firstAhead([...this.#endpoints(), ...more], problems, signal);
      if (source === null) {
        return false;
      }
      // Best effort, because an orderer without a leader may be waiting for this one to catch up.
      const seek = { from: this.#height, to: Math.min(last, source.newest.number), bestEffort: true };
      try {
        yield* this.#verified(source.endpoint, seek, signal);
        if (this.#height > seek.to) {
          return true;
        }
        problems.set(source.endpoint.address, `ended the stream before block ${this.#height}`);
      } catch (error) {
        signal.throwIfAborted();
        problems.set(source.endpoint.address, textOfError(error));
      }
    }
  }

  /** Of the orderers without a problem, the first to answer that it has the next block. A frozen one therefore delays nothing. */
  async #firstAhead(
    endpoints: readonly OrdererEndpoint[],
    problems: Problems,
    signal: AbortSignal,
  ): Promise<Source | null> {
    signal.throwIfAborted();
    const asking = new AbortController();
    const stop = (): void => asking.abort();
    signal.addEventListener('abort', stop, { once: true });
    const found = Promise.withResolvers<Source | null>();
    const ask = async (endpoint: OrdererEndpoint): Promise<void> => {
      const source = await this.#probe(endpoint, problems, asking.signal);
      if (source !== null && source.newest.number >= this.#height) {
        found.resolve(source);
      } else if (source !== null) {
        problems.set(endpoint.address, `its last block is ${source.newest.number}`);
      }
    };
    const candidates = endpoints.filter(({ address }) => !problems.has(address));
    const all = Promise.all(candidates.map(ask)).then(() => found.resolve(null));
    const first = await found.promise;
    stop();
    await all;
    signal.removeEventListener('abort', stop);
    signal.throwIfAborted();
    return first;
  }

  async #probe(endpoint: OrdererEndpoint, problems: Problems, signal: AbortSignal): Promise<Source | null> {
    try {
      const seek = { from: 'newest', to: 'newest', headersOnly: true } as const;
      return { endpoint, newest: await this.#one(endpoint, seek, signal) };
    } catch (error) {
      if (!signal.aborted) {
        problems.set(endpoint.address, textOfError(error));
      }
      return null;
    }
  }

  async #configOf({ endpoint, newest }: Source, signal: AbortSignal): Promise<BlockView | null> {
    const { bundle, channelId } = this.#chain;
    const number = lastConfigOf(newest);
    if (number < this.#height || bundle === null) {
      return null;
    }
    const block = await this.#one(endpoint, { from: number, to: number }, signal);
    verifyChain(block, { height: number, hash: null }, channelId);
    await verifyBlockSignatures(block, bundle);
    if (!isConfigBlock(block)) {
      throw new OrdererError('malformed', `block ${number} is not a configuration block`);
    }
    return block;
  }

  async #one(endpoint: OrdererEndpoint, seek: Seek, signal: AbortSignal): Promise<BlockView> {
    for await (const block of this.#blocks(endpoint, { ...seek, bestEffort: true }, signal)) {
      return block;
    }
    throw new OrdererError('malformed', 'ended the stream without a block');
  }

  async *#verified(
    endpoint: OrdererEndpoint,
    seek: Seek,
    signal: AbortSignal,
    silenceMs?: number,
  ): AsyncGenerator<BlockView, void> {
    for await (const block of this.#blocks(endpoint, seek, signal, silenceMs)) {
      signal.throwIfAborted();
      const { lastBlock, bundle, channelId } = this.#chain;
      verifyChain(block, { height: this.#height, hash: lastBlock?.hash ?? new Uint8Array(0) }, channelId);
      // Nobody signs a genesis block. The join block vouches for it, through the hashes of the blocks between them.
      if (bundle !== null) {
        await verifyBlockSignatures(block, bundle);
      }
      this.#succeeded();
      yield block;
      if (block.number === seek.to) {
        return;
      }
    }
  }

  #blocks(
    endpoint: OrdererEndpoint,
    seek: Seek,
    signal: AbortSignal,
    silenceMs = this.#modules.dialer.replication.pullTimeoutMs,
  ): AsyncGenerator<BlockView, void> {
    return blocksFrom(endpoint, { ...seek, channelId: this.#chain.channelId }, this.#modules, { silenceMs, signal });
  }

  #succeeded(): void {
    this.#problem = null;
    this.#pauseMs = 0;
  }

  async #pause(problems: Problems, signal: AbortSignal): Promise<void> {
    const problem = this.#explain(`block ${this.#height}`, problems);
    if (problem !== this.#problem) {
      this.#problem = problem;
      this.#modules.warn(`channel ${this.#chain.channelId}: ${problem}`, null);
    }
    const { retryTimeoutMs } = this.#modules.dialer.replication;
    this.#pauseMs = Math.min(Math.max(2 * this.#pauseMs, MIN_PAUSE_MS), retryTimeoutMs);
    await sleep(this.#pauseMs, signal);
    signal.throwIfAborted();
  }

  #explain(what: string, problems: Problems): string {
    if (problems.size === 0) {
      return `cannot pull ${what}: the channel's configuration has no orderer endpoints. Join the channel with a configuration block that has them`;
    }
    const each = Array.from(problems, ([address, problem]) => `${address}: ${problem}`).toSorted();
    return `cannot pull ${what} from any orderer, retrying (${each.join('; ')}). Check that they run, and that this orderer's certificates belong to an organisation of the channel`;
  }
}
