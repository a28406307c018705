import { dirname } from 'node:path';
import { bisect } from '#base/bisect.ts';
import { BoundedMap } from '#base/boundedMap.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { type LedgerBlock, ledgerBlocks } from '../blocks/ledgerFile.ts';
import { codeOf } from '../errors.ts';
import { byBlockNumber } from '../sources/blockOrder.ts';
import { hasLedgerFileName } from '../sources/ledgerFolders.ts';
import type { Ledger } from './ledger.ts';

type ReadFile = (path: string, from: number) => AsyncIterable<LedgerBlock>;

export interface PlacedBlock extends LedgerBlock {
  /** Index of the block's file among the ledger's files. */
  readonly file: number;
}

const MAX_INDEXED_FILES = 16;

/** The ledger files among these paths by their folder, oldest first. */
export const ledgersAmong = (paths: readonly string[]): Map<string, string[]> =>
  Map.groupBy(paths.filter(hasLedgerFileName).toSorted(byBlockNumber), (path) => dirname(path));

/** Finds blocks in ledger files without the node's index, which is locked while it runs. */
export class FileLedger implements Ledger {
  readonly name: string;
  copy?: string;
  readonly counter = 'blockFiles';
  channel = '';
  first = 0;
  newest = -1;
  readonly #paths: readonly string[];
  readonly #readFile: ReadFile;
  /** The number of each file's first block; null if it has none. */
  readonly #heads = new Map<number, number | null>();
  /** The offsets of each file's blocks, as far as it has been read. */
  readonly #offsets = new BoundedMap<number, number[]>(MAX_INDEXED_FILES);

  private constructor(name: string, paths: readonly string[], readFile: ReadFile) {
    this.name = name;
    this.#paths = paths;
    this.#readFile = readFile;
  }

  /** Reads the first block and the last file. Null if there is no block of a channel. */
  static async open(
    name: string,
    paths: readonly string[],
    readFile: ReadFile = ledgerBlocks,
  ): Promise<FileLedger | null> {
    const ledger = new FileLedger(name, paths, readFile);
    for (let file = paths.length - 1; file >= 0 && ledger.channel === ''; file--) {
      for await (const { block } of ledger.#scan(file, 0)) {
        ledger.channel ||= block.channel ?? '';
        ledger.newest = Math.max(ledger.newest, block.number);
      }
    }
    ledger.first = await ledger.#headFrom(0);
    return ledger.channel === '' ? null : ledger;
  }

  async *blocks(from: number, to: number, signal: AbortSignal): AsyncGenerator<BlockView, void> {
    for await (const { block } of this.#places(from, to)) {
      signal.throwIfAborted();
      yield block;
    }
  }

  /** @param number the number of a block that this ledger has returned */
  async placeOf(number: number): Promise<PlacedBlock> {
    const [place] = await Array.fromAsync(this.#places(number, number));
    if (place === undefined) {
      throw new Error(`block ${number} has disappeared from ${this.name}`);
    }
    return place;
  }

  async *#places(from: number, to: number): AsyncGenerator<PlacedBlock, void> {
    const after = await bisect(0, this.#paths.length - 1, async (file) => (await this.#headFrom(file)) > from);
    let next = from;
    for (let file = Math.max(0, after - 1); (await this.#headFrom(file)) <= to; file++) {
      for await (const place of this.#scan(file, next)) {
        const { number } = place.block;
        if (number >= next && number <= to) {
          yield place;
          next = number + 1;
        }
        if (number >= to) {
          return;
        }
      }
    }
  }

  /** The number of the first block in this file or a later one. */
  async #headFrom(first: number): Promise<number> {
    for (let file = first; file < this.#paths.length; file++) {
      if (!this.#heads.has(file)) {
        const scan = this.#scan(file, 0);
        this.#heads.set(file, (await scan.next()).value?.block.number ?? null);
        await scan.return();
      }
      const head = this.#heads.get(file);
      if (typeof head === 'number') {
        return head;
      }
    }
    return Infinity;
  }

  /** The readable blocks of a file, from the nearest known block at or before a number. */
  async *#scan(file: number, from: number): AsyncGenerator<PlacedBlock, void> {
    const offsets = this.#offsets.get(file) ?? [0];
    let head = this.#heads.get(file);
    let index = Math.max(0, Math.min(from - (head ?? from), offsets.length - 1));
    try {
      for await (const place of this.#readFile(this.#paths[file]!, offsets[index]!)) {
        head ??= place.block.number;
        this.#heads.set(file, head);
        offsets[index] = place.offset;
        if (index === 1) {
          this.#offsets.set(file, offsets);
        }
        // Skip a block whose number is damaged, and continue with the blocks after it.
        if (place.block.number === head + index++) {
          yield { ...place, file };
        }
      }
    } catch (error) {
      const isGone = error instanceof Error && codeOf(error.cause) === 'ENOENT';
      if (!isGone && !/^(?:torn_|undecodable)/.test(codeOf(error) ?? '')) {
        throw error;
      }
    }
  }
}
