import { getOrMake } from '#base/getOrMake.ts';
import { inBatches } from '#base/inBatches.ts';
import { RecentCache } from '#base/recentCache.ts';
import { MINUTE_MS } from '#base/timeUnits.ts';
import type { NodeSummary } from '#trace/topology/summaries.ts';
import type { WholeReader } from '#trace/reader.ts';
import { type BlockWork, blockWorkOf } from '../../signals/blockWork.ts';
import { isoOf } from '../../signals/time.ts';

/** If a channel has at most this many blocks, all of them are read. */
const ALL_BLOCKS = 2000;
/** Otherwise FTL reads this many of the latest blocks, and the blocks from a minute before to a minute after each problem. */
const LATEST_BLOCKS = 200;
const MAX_BLOCKS = 20_000;
/** If a minute has more blocks, this many are read at each of its ends. */
const MAX_OF_MINUTE = 1200;
const MAX_MINUTES = 200_000;
const READ_AT_ONCE = 50;
/** A search by time finds blocks only approximately, so a few more are read. */
const MARGIN = 3;

/** Reads the nodes' work on the blocks that can show when a problem began and ended. */
export class NearbyBlocks {
  readonly #store: WholeReader;
  /** By channel and number. Null if the store has no record of the block. */
  readonly #works = new Map<string, Map<number, BlockWork | null>>();
  /** Caches the first block of each past minute. */
  readonly #firsts = new RecentCache<string, number>(MAX_MINUTES);
  /** The height of each channel. Listing the channels each time would count all their transactions. */
  #heights = new Map<string, number>();

  constructor(store: WholeReader) {
    this.#store = store;
  }

  async load(): Promise<void> {
    this.#works.clear();
    this.#firsts.clear();
    this.#heights = new Map((await this.#store.channels()).map(({ channel, height }) => [channel, height]));
  }

  /** Forgets blocks that have new records. */
  update(blocks: readonly { readonly channel: string; readonly number: number }[]): void {
    for (const { channel, number } of blocks) {
      this.#works.get(channel)?.delete(number);
      this.#heights.set(channel, Math.max(number + 1, this.#heights.get(channel) ?? 0));
    }
  }

  /** Forgets the blocks that retention has deleted. */
  dropBefore(at: number): void {
    for (const works of this.#works.values()) {
      const deleted = works.keys().filter((number) => works.get(number)?.steps.some((step) => step.at < at));
      deleted.forEach((number) => works.delete(number));
    }
  }

  /**
   * @param problems the times of the problems
   * @param needed blocks that are read however old they are
   */
  async read(
    nodes: readonly NodeSummary[],
    problems: readonly number[],
    needed: readonly { readonly channel: string; readonly number: number }[],
  ): Promise<Map<string, BlockWork[]>> {
    const minutes = [...new Set(problems.map((at) => Math.floor(at / MINUTE_MS)))].toSorted((a, b) => b - a);
    const found = new Map<string, BlockWork[]>();
    for (const [channel, height] of this.#channels()) {
      const numbers = latestNumbers(nodes, channel, height);
      const add = (first: number, last: number) => addRange(numbers, first, Math.min(last, height - 1));
      const readsAll = height <= ALL_BLOCKS;
      if (readsAll) {
        add(0, height - 1);
      }
      for (const { number } of needed.filter((one) => one.channel === channel).slice(0, MAX_BLOCKS / 2)) {
        add(number, number);
      }
      for (const minute of readsAll ? [] : minutes) {
        if (numbers.size >= MAX_BLOCKS) {
          break;
        }
        const first = (await this.#firstOf(channel, minute - 1)) ?? height;
        const last = (await this.#firstOf(channel, minute + 2)) ?? height;
        add(first - MARGIN, Math.min(last, first + 3 * MAX_OF_MINUTE) + MARGIN);
      }
      found.set(channel, await this.#read(channel, numbers));
      const known = this.#works.get(channel)!;
      known.keys().forEach((number) => numbers.has(number) || known.delete(number));
    }
    return found;
  }

  /** Reads only the blocks that show the present. The others stay in memory for the next `read`. */
  async readLatest(nodes: readonly NodeSummary[]): Promise<Map<string, BlockWork[]>> {
    const found = new Map<string, BlockWork[]>();
    for (const [channel, height] of this.#channels()) {
      found.set(channel, await this.#read(channel, latestNumbers(nodes, channel, height)));
    }
    return found;
  }

  #channels(): [string, number][] {
    return [...this.#heights].filter(([name]) => name !== '');
  }

  async #firstOf(channel: string, minute: number): Promise<number | null> {
    const key = `${minute} ${channel}`;
    const number = this.#firsts.get(key) ?? (await this.#store.blockSince(channel, isoOf(minute * MINUTE_MS)));
    if (number !== null) {
      this.#firsts.set(key, number);
    }
    return number;
  }

  async #read(channel: string, wanted: ReadonlySet<number>): Promise<BlockWork[]> {
    const numbers = [...wanted].toSorted((a, b) => a - b);
    const known = getOrMake(this.#works, channel, () => new Map<number, BlockWork | null>());
    const missing = numbers.filter((number) => !known.has(number));
    for await (const part of inBatches(missing, READ_AT_ONCE)) {
      const records = await this.#store.blockRecords(channel, part);
      for (const number of part) {
        const own = records.get(number);
        known.set(number, own === undefined ? null : blockWorkOf(number, own));
      }
    }
    return numbers.flatMap((number) => known.get(number) ?? []);
  }
}

function addRange(numbers: Set<number>, first: number, last: number): void {
  for (let number = Math.max(0, first); number <= last; number++) {
    numbers.add(number);
  }
}

function latestNumbers(nodes: readonly NodeSummary[], channel: string, height: number): Set<number> {
  const numbers = new Set<number>();
  addRange(numbers, height - LATEST_BLOCKS, height - 1);
  // Read the last block of a peer that is behind, and the first block that it lacks.
  for (const own of nodes.flatMap((node) => node.channels.filter((one) => one.channel === channel))) {
    addRange(numbers, own.height - MARGIN, Math.min(own.height + 1, height - 1));
  }
  return numbers;
}
