import { BoundedMap } from '#base/boundedMap.ts';
import {
  BLOCKS_BEFORE,
  BlockWindow,
  isBefore,
  MAX_WANTED_BLOCKS,
  type WantedBlocks,
} from '#trace/assemble/evidence/blocksWanted.ts';
import type { BlockSummary } from '#trace/block.ts';
import type { ReadMark } from '#trace/checkpoints/readMarks.ts';
import type { Network } from '#trace/topology/network.ts';
import type { BareTrace } from '#trace/trace.ts';
import { type NeedingBlocks, type Outlines, outlinesAt, traceAt } from './assembleAt.ts';
import type { Evidence } from './evidence.ts';
import { summariseBlock } from './listings/summariseBlock.ts';
import type { BlockRows } from './rows.ts';
import { load, type Task } from './task.ts';

/** Number of block numbers that are read at once. */
const PAGE = 50;

/**
 * Runs the computations of assembleAt.ts, and loads the blocks that they ask for. A transaction that is in no block needs the later blocks
 * of its channel, which show whether it is lost. The assembler caches these blocks, so use it for only one query or one step of refresh.
 * Times are in microseconds.
 */
export class TraceAssembler {
  readonly #rows: BlockRows;
  readonly #read: ReadMark | null;
  /** Pages of block numbers, by their first number and their channel. */
  readonly #pages = new Map<string, readonly number[]>();
  readonly #summaries = new BoundedMap<string, BlockSummary>(MAX_WANTED_BLOCKS);

  constructor(rows: BlockRows, read: ReadMark | null) {
    this.#rows = rows;
    this.#read = read;
  }

  at(now: number, evidence: Evidence): Task<BareTrace> {
    return this.#withBlocks(traceAt(evidence, now, this.#read), evidence);
  }

  outlinesAt(now: number, evidence: Evidence): Task<Outlines> {
    return this.#withBlocks(outlinesAt(evidence, now, this.#read), evidence);
  }

  /** Returns the wanted blocks in ascending order. */
  *laterBlocks(channel: string, wanted: WantedBlocks, network: Network): Task<BlockSummary[]> {
    const first = yield* load(this.#rows.firstBlockSince(channel, wanted.from));
    if (first === null) {
      return [];
    }
    // Blocks are found by the times of their requests. If they reached the peers much later, the start lies further back.
    for (let back = BLOCKS_BEFORE; ; back *= 4) {
      const blocks = yield* this.#blocksFrom(first - back, channel, wanted, network);
      const [start] = blocks;
      if (
        start?.number !== first - back ||
        start.number === 0 ||
        isBefore(start, wanted.from) ||
        back > MAX_WANTED_BLOCKS / 8
      ) {
        return blocks;
      }
    }
  }

  *#blocksFrom(start: number, channel: string, wanted: WantedBlocks, network: Network): Task<BlockSummary[]> {
    const rows = this.#rows;
    const window = new BlockWindow(wanted);
    let next: number | null = start;
    for (let count = 0; next !== null && count < MAX_WANTED_BLOCKS; count += PAGE) {
      const page: readonly number[] =
        this.#pages.get(`${next} ${channel}`) ?? (yield* load(rows.blockNumbers(channel, next, PAGE)));
      this.#pages.set(`${next} ${channel}`, page);
      for (const [at, number] of page.entries()) {
        const known = this.#summaries.get(`${number} ${channel}`);
        if (window.add(known ?? (yield* this.#summarise(channel, page.slice(at, at + rows.blocksAtOnce), network)))) {
          return window.found;
        }
      }
      next = page.length < PAGE ? null : page.at(-1)! + 1;
    }
    return window.found;
  }

  *#withBlocks<T>(work: NeedingBlocks<T>, { context }: Evidence): Task<T> {
    let step = work.next();
    while (step.done !== true) {
      // The network is not null here, because only a trace with a known network asks for later blocks.
      step = work.next(yield* this.laterBlocks(context.channel, step.value, context.network!));
    }
    return step.value;
  }

  /** Keeps the summaries of all these blocks, and returns the first. */
  *#summarise(channel: string, numbers: readonly number[], network: Network): Task<BlockSummary> {
    const records = yield* load(this.#rows.blockRecords(channel, numbers));
    const summaries = numbers.map((number) => summariseBlock(channel, number, records.get(number) ?? [], network));
    for (const summary of summaries) {
      this.#summaries.set(`${summary.number} ${channel}`, summary);
    }
    return summaries[0]!;
  }
}
