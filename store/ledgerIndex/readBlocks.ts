import { contentsBytes } from '#trace/contents/flatten.ts';
import type { KeySet } from '#trace/keys/keySet.ts';
import type { AnyReader } from '#trace/reader.ts';
import type { Contents } from '#trace/record/contents.ts';
import type { TraceSummary } from '#trace/trace.ts';
import { allTraces } from '../allTraces.ts';
import { placeOf } from '../core/keyUses.ts';
import { beginStep } from './briefSteps.ts';
import { blockOf, STEP_BYTES } from './indexDatabase.ts';

// Reads whole blocks from the store, with the summaries, keys and contents of their transactions. The ledger index copies them
// (copyBlocks.ts), and compares itself with them after retention (expiry/dropExpired.ts).

const KEY_SETS_AT_ONCE = 500;
const CONTENTS_AT_ONCE = 1000;
/** Stands for a key and its value if the size of the transaction is not recorded. */
const BYTES_PER_KEY = 500;
/** Most of an ordinary transaction is certificates and signatures. */
const SHARE_OF_VALUES = 1 / 8;

/** What a store has about a transaction. */
export interface StoredTransaction {
  readonly place: number;
  readonly summary: TraceSummary;
  contents?: Contents;
  keys?: KeySet;
}

export interface StoredBlocks {
  /** In the order of the ledger. */
  readonly transactions: readonly StoredTransaction[];
  /** The store has no other transactions up to this block. */
  readonly lastBlock: number;
}

/** 0 for a transaction that the index leaves out, because its position is unknown or its details are hidden from the user. */
export const placeOfSummary = ({ block, hidden }: TraceSummary): number =>
  block === null || block.index === null || hidden !== undefined ? 0 : placeOf(block.number, block.index);

/** Reads the first whole blocks of a range: about `limit` transactions, or fewer if they are large. */
export async function readBlocks(
  reader: AnyReader,
  channel: string,
  range: readonly [first: number, last: number],
  limit: number,
): Promise<StoredBlocks> {
  const { summaries, last } = await wholeBlocks(reader, channel, range, limit);
  beginStep({ transactions: summaries.length });
  const placed = summaries
    .map((summary): StoredTransaction => ({ place: placeOfSummary(summary), summary }))
    .filter(({ place }) => place > 0)
    .toSorted((a, b) => a.place - b.place);
  const lastBlock = await addKeys(reader, placed, last);
  const isTaken = ({ place }: StoredTransaction) => blockOf(place) <= lastBlock;
  const transactions = placed.filter(isTaken);
  await addContents(reader, transactions);
  beginStep({ bytes: contentsBytes(transactions.flatMap(({ contents }) => contents ?? [])) });
  return { transactions, lastBlock };
}

/** A search sorts by block, but not within a block, so a step must end with a whole block. */
async function wholeBlocks(
  reader: AnyReader,
  channel: string,
  [first, last]: readonly [number, number],
  limit: number,
) {
  const query = { channel, sort: 'block', order: 'asc' } as const;
  const { items, next } = await reader.traces({ ...query, blocks: [first, last], limit });
  if (next === null) {
    return { summaries: items, last };
  }
  const block = items.at(-1)?.block?.number ?? first;
  const rest = await Array.fromAsync(allTraces(reader, { ...query, blocks: [block, block], cursor: next }));
  return { summaries: [...items, ...rest.flat()], last: block };
}

/** Key sets show how large transactions are before their contents are read. Returns the block with which the step ends. */
async function addKeys(reader: AnyReader, wanted: readonly StoredTransaction[], last: number): Promise<number> {
  let [bytes, lastBlock] = [0, last];
  for (let at = 0; at < wanted.length && blockOf(wanted[at]!.place) <= lastBlock; at += KEY_SETS_AT_ONCE) {
    const some = wanted.slice(at, at + KEY_SETS_AT_ONCE);
    const sets = await reader.keySets(some.map(({ summary }) => summary));
    const byPlace = new Map(sets.map((set) => [placeOf(set.block, set.index), set]));
    for (const transaction of some) {
      const keys = byPlace.get(transaction.place);
      if (keys !== undefined) {
        transaction.keys = keys;
        bytes += keys.bytes ?? (keys.reads.length + keys.writes.length) * BYTES_PER_KEY;
      }
      lastBlock = bytes > STEP_BYTES ? Math.min(lastBlock, blockOf(transaction.place)) : lastBlock;
    }
  }
  beginStep({ bytes: bytes * SHARE_OF_VALUES });
  return lastBlock;
}

async function addContents(reader: AnyReader, wanted: readonly StoredTransaction[]): Promise<void> {
  const byPlace = new Map(wanted.map((transaction) => [transaction.place, transaction]));
  for (let at = 0; at < wanted.length; at += CONTENTS_AT_ONCE) {
    for (const contents of await reader.contents(
      wanted.slice(at, at + CONTENTS_AT_ONCE).map(({ summary }) => summary),
    )) {
      const transaction = byPlace.get(placeOf(contents.block, contents.txIndex));
      if (transaction !== undefined) {
        transaction.contents = contents;
      }
    }
  }
}
