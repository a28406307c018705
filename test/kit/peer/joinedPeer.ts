import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BlockSource, FedChain } from '#node/deliver/blockSource.ts';
import { BlockView } from '#fabric/protos/blockView.ts';
import { NO_TRACER, type Tracer } from '#node/tracing/tracer.ts';
import { JoinedChannels, type JoinedChannelsModules, type JoinedChannelsOptions } from '#node/peer/joinedChannels.ts';
import { LedgerFolders } from '#node/peer/ledgerFolders.ts';

/** A block source that delivers the blocks of a list, including blocks that are added later. */
export class ListSource implements BlockSource {
  readonly rejected: { readonly block: number; readonly reason: string }[] = [];
  configChanges = 0;
  readonly #chain: FedChain;
  readonly #blocks: Uint8Array[];
  #wake: () => void = () => {};

  constructor(chain: FedChain, blocks: readonly Uint8Array[]) {
    this.#chain = chain;
    this.#blocks = [...blocks];
  }

  add(...blocks: readonly Uint8Array[]): void {
    this.#blocks.push(...blocks);
    this.#wake();
  }

  /** Replaces the block with this number. */
  put(number: number, block: Uint8Array): void {
    this.#blocks[number] = block;
  }

  async *blocks(signal: AbortSignal) {
    let number = this.#chain.height;
    signal.addEventListener('abort', () => this.#wake(), { once: true });
    while (!signal.aborted) {
      const bytes = this.#blocks[number];
      if (bytes === undefined) {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      } else {
        yield { view: BlockView.fromBytes(bytes), sender: { kind: 'orderer' as const, address: 'orderer:7050' } };
        number++;
      }
    }
  }

  reject(block: number, reason: string): void {
    this.rejected.push({ block, reason });
  }

  configChanged(): void {
    this.configChanges++;
  }
}

export interface JoinedPeer extends AsyncDisposable {
  readonly folder: string;
  readonly channels: JoinedChannels;
  readonly sources: Map<string, ListSource>;
  readonly failures: unknown[];
  /** Stops the peer, and starts it again from its data on disk. */
  restart(): Promise<JoinedChannels>;
}

/** Creates a peer's channels without its services, in a temporary folder that is deleted with them. */
export async function joinedPeer(
  blocks: readonly Uint8Array[],
  options: Partial<Omit<JoinedChannelsOptions, 'folders'>> & { readonly tracer?: Partial<Tracer> } = {},
  modules: Partial<JoinedChannelsModules> = {},
): Promise<JoinedPeer> {
  const folder = await mkdtemp(join(tmpdir(), 'ftl-peer-'));
  const { tracer = {}, ...rest } = options;
  const sources = new Map<string, ListSource>();
  const failures: unknown[] = [];
  const start = async (): Promise<JoinedChannels> => {
    const channels = await JoinedChannels.open(
      { mspId: 'Org1MSP', ...rest, folders: new LedgerFolders(folder) },
      {
        tracer: { ...NO_TRACER, ...tracer },
        sources: (chain) => {
          const source = new ListSource(chain, blocks);
          sources.set(chain.channelId, source);
          return source;
        },
        onFailure: (_, error) => failures.push(error),
        ...modules,
      },
    );
    channels.start();
    return channels;
  };
  let channels = await start();
  return {
    folder,
    sources,
    failures,
    get channels() {
      return channels;
    },
    async restart() {
      await channels.close();
      channels = await start();
      return channels;
    },
    async [Symbol.asyncDispose]() {
      await channels.close();
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** Resolves when a chain holds a block. */
export function reached(
  chain: { waitForBlock(number: number, signal: AbortSignal): Promise<void> } | null,
  number: number,
): Promise<void> {
  return chain === null
    ? Promise.reject(new Error('no such channel'))
    : chain.waitForBlock(number, new AbortController().signal);
}
