import { basename } from 'node:path';
import { LRUCache } from 'lru-cache';
import { BlockError } from '#collector/blocks/blockError.ts';
import { blockFileKind } from '#collector/blocks/blockFile.ts';
import { ledgerBlockAt } from '#collector/blocks/ledgerFile.ts';
import { withoutNodeData } from '#collector/sources/ledgerFolders.ts';
import { listFiles } from '#collector/sources/listFiles.ts';
import { type BlockProvider, headersOf } from '#evidence/export/blockProvider.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { BlockFileError, readBlockFile, readBlocks } from './blockFiles.ts';

/** The number of cached blocks, because blocks are often requested again soon. */
const CACHED = 8;

/** Files with one block each, as `peer channel fetch` writes them, and ledger files, in folders or by name. */
export class BlockFolder implements BlockProvider {
  readonly #list: () => Promise<readonly string[]>;
  /** Files that were not read yet. */
  #unread: Set<string> | null = null;
  /** The locations of the blocks in the files read so far. Blocks in ledger files also have an offset. */
  readonly #places = new Map<string, { readonly path: string; readonly offset: number | undefined }>();
  readonly #recent = new LRUCache<string, BlockView>({ max: CACHED });
  /** Searches run one at a time. Otherwise, a search could miss a block that another search is still reading. */
  #lastSearch: Promise<unknown> = Promise.resolve();

  /** @param files files, folders and globs, or a function that lists the files when the first block is needed */
  constructor(files: readonly string[] | (() => Promise<readonly string[]>)) {
    this.#list =
      typeof files === 'function' ? files : async () => withoutNodeData(await listFiles(files, { recursive: true }));
  }

  async block(channel: string, number: number): Promise<BlockView | null> {
    const found = this.#lastSearch.then(() => this.#find(channel, number));
    this.#lastSearch = found.catch(() => {});
    return found;
  }

  async #find(channel: string, number: number): Promise<BlockView | null> {
    const key = keyOf(channel, number);
    this.#unread ??= new Set(await this.#list());
    if (!this.#places.has(key)) {
      // Most tools put the block number in the file name. If no name matches, all files must be read.
      const name = new RegExp(`(?<!\\d)0*${number}(?!\\d)`);
      const likely = [...this.#unread].filter((path) => name.test(basename(path)));
      for (const path of [...likely, ...this.#unread]) {
        if (!this.#places.has(key) && this.#unread.delete(path)) {
          await this.#index(path);
        }
      }
    }
    const place = this.#places.get(key);
    if (place === undefined) {
      return null;
    }
    const { path, offset } = place;
    const block =
      this.#recent.get(key) ??
      (await orNull(() => (offset === undefined ? readBlockFile(path) : ledgerBlockAt(path, offset))));
    if (block !== null) {
      this.#recent.set(key, block);
    }
    return block;
  }

  headers(channel: string, from: number, to: number): ReturnType<BlockProvider['headers']> {
    return headersOf(this, channel, from, to);
  }

  /** Notes the blocks of a file. Other files, and blocks that cannot be read, are ignored. */
  async #index(path: string): Promise<void> {
    await orNull(async () => {
      if ((await blockFileKind(path)) === null) {
        return;
      }
      for await (const { block, offset } of readBlocks(path)) {
        const key = keyOf(block.channel ?? '', block.number);
        if (!this.#places.has(key)) {
          this.#places.set(key, { path, offset });
          this.#recent.set(key, block);
        }
      }
    });
  }
}

/** Null if a file cannot be read. */
async function orNull<T>(read: () => Promise<T>): Promise<T | null> {
  try {
    return await read();
  } catch (error) {
    if (error instanceof BlockFileError || error instanceof BlockError) {
      return null;
    }
    throw error;
  }
}

const keyOf = (channel: string, number: number): string => `${channel}\0${number}`;
