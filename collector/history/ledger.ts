import { bisect } from '#base/bisect.ts';
import type { BlockView } from '#fabric/protos/blockView.ts';
import { configurationNumber } from '#fabric/protos/configurationNumber.ts';
import { decodeTransaction } from '../blocks/transactionRecord.ts';

/** The blocks of a channel at one source, by their numbers. */
export interface Ledger {
  /** Distinguishes this ledger from other copies of the channel, also after a restart. */
  readonly name: string;
  /** What users call it, if not `name`: the node, or the folder. */
  readonly copy?: string;
  readonly channel: string;
  /** The metric that counts its blocks. */
  readonly counter: 'blockFiles' | 'deliveredBlocks';
  readonly first: number;
  /** The newest block at the time when the ledger was opened. */
  readonly newest: number;
  /** Yields the blocks of the range that the ledger has, in order. Rejects if the ledger cannot be read now. */
  blocks(from: number, to: number, signal: AbortSignal): AsyncIterable<BlockView>;
}

/** Clients set the times, so a block counts as old only if this many blocks before it are old too. */
const WITNESSES = 4;

/** The latest time of its transactions in milliseconds; 0 if they have none. */
export const timeOf = (block: BlockView): number =>
  block.data.reduce((at, _, index) => Math.max(at, Date.parse(decodeTransaction(block, index).time ?? '') || 0), 0);

/**
 * The time of a boundary between read and unread blocks. A single wrong client clock cannot move it back or beyond `limit`.
 * @param near the blocks up to the first one after the boundary
 */
export function seamTime(near: readonly BlockView[], limit: number): number {
  return Math.max(0, ...near.map(timeOf).filter((time) => time <= limit)) || limit;
}

/** Queries a ledger. No method leaves a request open, because that would lock a container or time out while the store is busy. */
export class LedgerReader {
  readonly ledger: Ledger;
  readonly #signal: AbortSignal;

  constructor(ledger: Ledger, signal: AbortSignal) {
    this.ledger = ledger;
    this.#signal = signal;
  }

  /** Ends with the block that exceeds `maxBytes`. */
  async read(from: number, to: number, maxBytes = Infinity): Promise<BlockView[]> {
    const start = Math.max(from, this.ledger.first);
    const blocks: BlockView[] = [];
    let bytes = 0;
    for await (const block of start > to ? [] : this.ledger.blocks(start, to, this.#signal)) {
      blocks.push(block);
      bytes += block.data.reduce((sum, { length }) => sum + length, 0);
      if (bytes > maxBytes) {
        break;
      }
    }
    return blocks;
  }

  /** Returns a block together with the preceding blocks, whose times confirm its time. */
  upTo(number: number): Promise<BlockView[]> {
    return this.read(number - WITNESSES, number);
  }

  async block(number: number): Promise<BlockView | undefined> {
    return (await this.read(number, number))[0];
  }

  /** Returns the blocks that a decoder needs to continue after a block: the genesis block, its configuration, and the block itself. */
  async contextOf(block: BlockView): Promise<BlockView[]> {
    const earlier: BlockView[] = [];
    for (const number of new Set([0, configurationNumber(block)])) {
      earlier.push(...(number < block.number ? await this.read(number, number) : []));
    }
    return [...earlier, block];
  }

  /** The first block of a range that is not older than a time; `to + 1` if all blocks are older. */
  async firstSince(time: number, from: number, to: number): Promise<number> {
    const isRecent = async (number: number) => {
      const near = await this.upTo(number);
      const blocks = near.length > 0 ? near : await this.read(number, to, 0);
      const latest = Math.max(0, ...blocks.map(timeOf));
      return latest === 0 || latest >= time;
    };
    if (from > to || (await isRecent(from))) {
      return from;
    }
    return (await isRecent(to)) ? bisect(from + 1, to - 1, isRecent) : to + 1;
  }
}
