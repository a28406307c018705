import { hasHeaderHash } from '#fabric/protos/blockDialect.ts';
import type { TraceStore } from '#store/traceStore.ts';
import { type BlockTransaction, transactionsOf } from '../blockTransaction.ts';
import { keyOf, type Missing } from '../format.ts';
import { CONFIRMING_BLOCKS, type Selection } from '../selection.ts';
import type { BlockProvider } from './blockProvider.ts';
import type { PlacedTransaction } from './findTransactions.ts';

/** The transactions and block ranges that a search of the blocks adds to the store's answer. */
export interface BlockSearch {
  /** These transactions belong to the subject according to their blocks, but the store missed them because it selects by node times. */
  readonly transactions: PlacedTransaction[];
  /** By channel: the blocks of a period, from the one before it to the one after it. */
  readonly ranges: Map<string, { first: number; last: number }>;
  readonly missing: Missing[];
}

interface SearchModules {
  readonly store: Pick<TraceStore, 'trace' | 'traces'>;
  readonly blocks: BlockProvider;
  readonly now: Date;
}

/**
 * Applies the verifier's rule for a complete list (`Completeness`) before the file is written.
 * @param maxBlocks of one channel
 */
export async function searchBlocks(
  selection: Selection,
  fromStore: readonly PlacedTransaction[],
  maxBlocks: number,
  modules: SearchModules,
): Promise<BlockSearch> {
  const search = new Search(selection, fromStore, maxBlocks, modules);
  for (const [channel, transactions] of Map.groupBy(fromStore, (one) => one.channel)) {
    const hasBlocks = transactions.some(({ block }) => block !== null);
    const placed = hasBlocks ? transactions : await nearestInBlock(selection, channel, modules);
    await search.channel(channel, new Map(placed.flatMap(({ block }) => (block ? [[block.number, block.hash]] : []))));
  }
  return search.result;
}

/** The transactions of the subject that these blocks contain and the store knows, but that are not listed. */
export async function unlistedIn(
  numbers: readonly { readonly channel: string; readonly number: number }[],
  selection: Selection,
  listed: readonly PlacedTransaction[],
  modules: SearchModules,
): Promise<readonly PlacedTransaction[]> {
  const search = new Search(selection, listed, numbers.length, modules);
  for (const { channel, number } of numbers) {
    await search.block(channel, number);
  }
  return search.result.transactions;
}

/** Where to start the search if a period has only queries and proposals. The blocks around it then show that it has nothing else. */
async function nearestInBlock(
  { subject }: Selection,
  channel: string,
  { store }: SearchModules,
): Promise<readonly PlacedTransaction[]> {
  if (subject.kind !== 'period') {
    return [];
  }
  const query = { channel, state: ['valid', 'invalid'], limit: 1 } as const;
  const before =
    subject.from === undefined ? [] : (await store.traces({ ...query, to: subject.from, order: 'desc' })).items;
  return before.length > 0 ? before : (await store.traces({ ...query, order: 'asc' })).items;
}

export const notInStore = (channel: string): Missing => ({
  what: 'other_transactions',
  text: `The blocks of ${channel} have transactions of the subject that FTL's store does not have. Import these blocks and export again.`,
});

class Search {
  readonly result: BlockSearch = { transactions: [], ranges: new Map(), missing: [] };
  readonly #selection: Selection;
  readonly #listed: Set<string>;
  readonly #maxBlocks: number;
  readonly #modules: SearchModules;

  constructor(selection: Selection, listed: readonly PlacedTransaction[], maxBlocks: number, modules: SearchModules) {
    this.#selection = selection;
    this.#listed = new Set(listed.map(keyOf));
    this.#maxBlocks = maxBlocks;
    this.#modules = modules;
  }

  /** @param hashes of the blocks that the store names, by number */
  async channel(channel: string, hashes: ReadonlyMap<number, string | null>): Promise<void> {
    const numbers = [...hashes.keys()].toSorted((one, other) => one - other);
    const [first, last] = [numbers[0], numbers.at(-1)];
    if (first === undefined || last === undefined) {
      return;
    }
    // Read the whole range only for a period. The blocks between an organisation's blocks belong to other organisations.
    const isRange = this.#selection.subject.kind === 'period' && last - first < this.#maxBlocks;
    for (const number of isRange ? numbersFrom(first, last) : numbers) {
      const block = await this.#modules.blocks.block(channel, number);
      const hash = hashes.get(number) ?? null;
      // Stop unless the source has the block that the store names. It may belong to another network, whose blocks must not get in.
      if (hashes.has(number) && (block === null || (hash !== null && !hasHeaderHash(block, hash)))) {
        return;
      }
      await this.#list(channel, block === null ? [] : transactionsOf(block));
    }
    if (isRange) {
      const range = {
        first: await this.#extend(channel, first, 'start'),
        last: await this.#extend(channel, last, 'end'),
      };
      this.result.ranges.set(channel, range);
    } else if (this.#selection.subject.kind === 'period') {
      this.result.missing.push({
        what: 'other_transactions',
        text: `The period spans more than ${this.#maxBlocks} blocks of ${channel}, so the file contains only the blocks of the listed transactions.`,
      });
    }
  }

  async block(channel: string, number: number): Promise<void> {
    const block = await this.#modules.blocks.block(channel, number);
    await this.#list(channel, block === null ? [] : transactionsOf(block));
  }

  /** Goes outwards until enough blocks lie beyond the period. Returns the last block for the file. */
  async #extend(channel: string, from: number, side: 'start' | 'end'): Promise<number> {
    const { blocks, now } = this.#modules;
    const step = side === 'start' ? -1 : 1;
    let reached = from;
    let [hasBoundary, confirming] = [false, 0];
    while (reached + step >= 0 && Math.abs(reached - from) < this.#maxBlocks) {
      const block = await blocks.block(channel, reached + step);
      if (block === null) {
        // Before the period's start, the block must exist, so include it and let the export report that it has no copy.
        return side === 'start' && !hasBoundary ? reached + step : reached;
      }
      const transactions = transactionsOf(block);
      if (!(await this.#list(channel, transactions))) {
        // Report no gap at the end of a period that is still running, because the ledger is always a little ahead of the store.
        if (side === 'start' || this.#selection.to <= now.getTime() * 1000) {
          this.result.missing.push(notInStore(channel));
        }
        return reached;
      }
      reached += step;
      hasBoundary ||= this.#selection.isBoundary(side, transactions);
      if (this.#selection.confirmsBoundary(side, transactions) && ++confirming === CONFIRMING_BLOCKS) {
        break;
      }
    }
    return reached;
  }

  /** Adds the transactions that belong to the subject. Returns false if the store does not know the block of one of them. */
  async #list(channel: string, transactions: readonly BlockTransaction[]): Promise<boolean> {
    let hasAll = true;
    for (const { txId } of transactions.filter((one) => this.#selection.includes(one))) {
      const key = { channel, txId };
      if (this.#listed.has(keyOf(key))) {
        continue;
      }
      const block = (await this.#modules.store.trace(key))?.block ?? null;
      if (block === null) {
        hasAll = false;
      } else {
        this.#listed.add(keyOf(key));
        this.result.transactions.push({ ...key, block });
      }
    }
    return hasAll;
  }
}

export const numbersFrom = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index);
