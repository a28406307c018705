import type { BlockGaps } from '#trace/keys/keyReader.ts';
import { readLag } from '#trace/lag.ts';
import { type AnyReader, isLimited } from '#trace/reader.ts';
import type { Database } from '../sqlite/database.ts';
import { hasNewWitness } from './blockDates.ts';
import { placeOfSummary } from './copyBlocks.ts';
import { blockOf, startOf } from './indexDatabase.ts';
import { readProgress, saveStep } from './progress.ts';

const CHANGES_AT_ONCE = 1000;
/** A store that keeps up has summarised all transactions before this many newest blocks. */
const RECENT_BLOCKS = 20;

/** Finds the store's new blocks, and the first block whose contents have changed or whose gap has closed. */
export async function noticeBlocks(db: Database, reader: AnyReader, channel: string): Promise<void> {
  for (let isSaved = false; !isSaved; ) {
    const known = readProgress(db);
    const [newest, contents, { lastBlock, gaps }] = await Promise.all([
      reader.revision(),
      reader.contentsChanges(channel, known.contents),
      reader.blockGaps(channel),
    ]);
    const next = Math.min(known.next, lastBlock + 1, contents.firstBlock ?? Infinity, firstChange(known.gaps, gaps));
    // An index that starts over need not look at earlier changes of summaries.
    const revision = next === 0 ? newest : known.revision;
    isSaved = saveStep(db, known, { lastBlock, gaps, next, revision, contents: contents.cursor });
  }
}

function firstChange(before: BlockGaps['gaps'], after: BlockGaps['gaps']): number {
  const onlyIn = (some: typeof before, others: typeof before) =>
    some.filter(
      (one) => !others.some((other) => other.firstBlock === one.firstBlock && other.lastBlock === one.lastBlock),
    );
  return Math.min(...[...onlyIn(before, after), ...onlyIn(after, before)].map(({ firstBlock }) => firstBlock));
}

/** Looks at one page of changed summaries for transactions that arrived late, or got their code or time. Returns whether more follow. */
export async function noticeSummaries(
  db: Database,
  reader: AnyReader,
  channel: string,
  upTo: number,
): Promise<boolean> {
  const known = readProgress(db);
  if (known.revision >= upTo) {
    return false;
  }
  const { revision, traces } = await reader.changes(known.revision, { limit: CHANGES_AT_ONCE, upTo });
  let { next } = known;
  for (const summary of traces) {
    const place = summary.channel === channel ? placeOfSummary(summary) : 0;
    const sql = 'SELECT 1 FROM tx WHERE place = ? AND id = ? AND code IS ?';
    const block = blockOf(place);
    const isNew = () => db.get(sql, place, summary.txId, summary.code) === undefined;
    if (place > 0 && block < next && (isNew() || hasNewWitness(db, block, summary))) {
      next = block;
    }
  }
  return !saveStep(db, known, { next, revision }) || (revision > known.revision && revision < upTo);
}

/** Whether the store has transactions without summaries, which the index cannot see yet. */
export async function waitingSummaries(reader: AnyReader): Promise<'none' | 'recent' | 'many'> {
  if (isLimited(reader)) {
    // The answers for a user of certain organisations are marked as incomplete anyway.
    return (await reader.lag())?.summarising ? 'many' : reader.visibility.organizations === null ? 'recent' : 'none';
  }
  const { transactions, past } = await reader.backlog();
  return transactions === 0 ? 'none' : past !== undefined || (await readLag(reader))?.summarising ? 'many' : 'recent';
}

/** The last block up to which the index has all valid transactions of the recent blocks. Null if even the oldest of them is incomplete. */
export async function lastWholeBlock(
  db: Database,
  reader: AnyReader,
  channel: string,
  last: number,
): Promise<number | null> {
  const { items } = await reader.blocks({ channel, limit: RECENT_BLOCKS });
  const { gaps } = readProgress(db);
  const sql = `SELECT count(*) FROM tx WHERE place BETWEEN ? AND ? AND code = 'VALID'`;
  const at = items.findLastIndex(
    ({ number, txs }) =>
      number > 0 &&
      number <= last &&
      !gaps.some(({ firstBlock, lastBlock }) => number >= firstBlock && number <= lastBlock) &&
      db.number(sql, startOf(number), startOf(number + 1)) <
        txs.filter(({ id, code }) => id !== '' && code === 'VALID').length,
  );
  return at < 0 ? last : at === RECENT_BLOCKS - 1 ? null : items[at]!.number - 1;
}
