import type { OrdererEndpoint } from '#node/deliver/ordererEndpoints.ts';
import type { SeekRequest } from '#fabric/client/seekEnvelope.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { OrdererError, textOfError } from '#fabric/ordering/ordererError.ts';
import { blocksFrom, type SourceModules } from './ordererSources.ts';

export type Seek = Omit<SeekRequest, 'channelId'>;

/** An orderer, and the last block that it claims to have. */
export interface Source {
  readonly endpoint: OrdererEndpoint;
  readonly newest: BlockView;
}

/** What went wrong in one attempt, by the address of the orderer. */
export type Problems = Map<string, string>;

/** How long to wait for the other orderers once enough have answered. */
const STRAGGLER_MS = 200;

/** Asks a channel's orderers for their blocks. Nothing that they answer is verified. */
export class OrdererProbes {
  readonly #channelId: string;
  readonly #modules: SourceModules;

  constructor(channelId: string, modules: SourceModules) {
    this.#channelId = channelId;
    this.#modules = modules;
  }

  /** Returns the first orderer that reports having the next block and has had no problem. A frozen orderer therefore delays nothing. */
  async firstAhead(
    endpoints: readonly OrdererEndpoint[],
    height: number,
    problems: Problems,
    signal: AbortSignal,
  ): Promise<Source | null> {
    let first: Source | null = null;
    const candidates = endpoints.filter(({ address }) => !problems.has(address));
    await this.#askAll(candidates, problems, signal, (source, stop) => {
      if (source.newest.number >= height) {
        first ??= source;
        stop();
      } else {
        problems.set(source.endpoint.address, `its last block is ${source.newest.number}`);
      }
    });
    return first;
  }

  /** The orderers that answer, highest block first. Once `enough` have answered, a frozen orderer is not waited for. */
  async most(
    endpoints: readonly OrdererEndpoint[],
    enough: number,
    problems: Problems,
    signal: AbortSignal,
  ): Promise<readonly Source[]> {
    const sources: Source[] = [];
    let timer: NodeJS.Timeout | undefined;
    await this.#askAll(endpoints, problems, signal, (source, stop) => {
      if (sources.push(source) === enough) {
        timer = setTimeout(stop, STRAGGLER_MS);
      }
    }).finally(() => clearTimeout(timer));
    return sources.toSorted((one, other) => other.newest.number - one.newest.number);
  }

  async newest(endpoint: OrdererEndpoint, problems: Problems, signal: AbortSignal): Promise<Source | null> {
    try {
      const seek = { from: 'newest', to: 'newest', headersOnly: true } as const;
      return { endpoint, newest: await this.one(endpoint, seek, signal) };
    } catch (error) {
      if (!signal.aborted) {
        problems.set(endpoint.address, textOfError(error));
      }
      return null;
    }
  }

  async one(endpoint: OrdererEndpoint, seek: Seek, signal: AbortSignal): Promise<BlockView> {
    for await (const block of this.blocks(endpoint, { ...seek, bestEffort: true }, signal)) {
      return block;
    }
    throw new OrdererError('malformed', 'ended the stream without a block');
  }

  blocks(
    endpoint: OrdererEndpoint,
    seek: Seek,
    signal: AbortSignal,
    silenceMs = this.#modules.dialer.replication.pullTimeoutMs,
  ): AsyncGenerator<BlockView, void> {
    return blocksFrom(endpoint, { ...seek, channelId: this.#channelId }, this.#modules, { silenceMs, signal });
  }

  /** Resolves when all have answered or failed, or after `stop`. @throws the signal's reason */
  async #askAll(
    endpoints: readonly OrdererEndpoint[],
    problems: Problems,
    signal: AbortSignal,
    onAnswer: (source: Source, stop: () => void) => void,
  ): Promise<void> {
    signal.throwIfAborted();
    const asking = new AbortController();
    const stop = (): void => asking.abort();
    signal.addEventListener('abort', stop, { once: true });
    const ask = async (endpoint: OrdererEndpoint): Promise<void> => {
      const source = await this.newest(endpoint, problems, asking.signal);
      if (source !== null) {
        onAnswer(source, stop);
      }
    };
    await Promise.all(endpoints.map(ask));
    signal.removeEventListener('abort', stop);
    signal.throwIfAborted();
  }
}
