import { readRetentionMark } from '#trace/checkpoints/retentionMark.ts';
import type { BlockGaps } from '#trace/keys/keyReader.ts';
import { readLag } from '#trace/lag.ts';
import { type AnyReader, isLimited } from '#trace/reader.ts';
import type { Database } from '../sqlite/database/database.ts';
import { hasNewWitness } from './blockDates.ts';
import { isBrief, MAX_BRIEF_STEP } from './briefSteps.ts';
import { hasLostContents } from './expiry/dropExpired.ts';
import { doubtAssumptions } from './expiry/rebook.ts';
import { forgetHabits } from './habits/habitProgress.ts';
import { blockOf, startOf } from './indexDatabase.ts';
import { type Progress, readProgress, saveStep, type SuspectBlocks } from './progress.ts';
import { placeOfSummary } from './readBlocks.ts';

// Finds out what has changed in the store since the ledger index last looked, and saves that in the index's progress (progress.ts).
// copyBlocks.ts and expiry/ then act on it.

const CHANGES_AT_ONCE = 1000;
/** A store that keeps up has summarised all transactions before this many newest blocks. */
const RECENT_BLOCKS = 20;

type Blocks = readonly [first: number, last: number];

/** Finds the store's new blocks, the first block whose contents have changed or whose gap has closed, and signs of retention. */
export async function noticeBlocks(db: Database, reader: AnyReader, channel: string): Promise<void> {
  for (let isSaved = false; !isSaved; ) {
    const known = db.read(() => readProgress(db));
    // Retention's time is read first, because retention saves it after its last deletion.
    const mark = await (isLimited(reader) ? reader.retentionMark() : readRetentionMark(reader));
    const [newest, contents, { lastBlock, gaps }] = await Promise.all([
      reader.revision(),
      reader.contentsChanges(channel, known.contents),
      reader.blockGaps(channel),
    ]);
    // A store whose revision is lower than before was restored or replaced.
    const replaced = Math.min(lastBlock + 1, contents.firstBlock ?? Infinity, newest < known.revision ? 0 : Infinity);
    const next = Math.min(known.next, replaced, onlyIn(known.gaps, gaps, Infinity)[0]?.[0] ?? Infinity);
    const retained = Number.isFinite(mark) ? mark : null;
    const deleted = onlyIn(gaps, known.gaps, next);
    const suspects = [
      ...deleted.map(([first, last]): SuspectBlocks => [first, last, true]),
      // After retention, old gaps are checked too. A gap can contain transactions that only logs show, and for a moment the transactions of
      // a block that is being deleted.
      ...(retained === known.retained ? [] : onlyIn(gaps, [], next)).map(
        ([first, last]): SuspectBlocks => [first, last, false],
      ),
    ];
    const change: Partial<Progress> = {
      lastBlock,
      gaps,
      next,
      // An index that starts over need not look at earlier changes of summaries.
      revision: next === 0 ? newest : known.revision,
      contents: contents.cursor,
      retained,
      suspects: [...known.suspects, ...suspects],
      hasLostContents: known.hasLostContents || (await hasLostContents(db, reader, channel, next)),
      ...(replaced <= known.lastBlock && known.lastBlock > 0 && { scrubFrom: 0 }),
    };
    isSaved = saveStep(db, known, change, () =>
      deleted.forEach(([first, last]) => {
        doubtAssumptions(db, null, startOf(first), startOf(last + 1));
        forgetHabits(db, startOf(first));
      }),
    );
  }
}

/** The ranges of blocks before `end` that are in some gaps, but not in the others. */
function onlyIn(some: BlockGaps['gaps'], others: BlockGaps['gaps'], end: number): Blocks[] {
  return some.flatMap((gap) => {
    const ranges: Blocks[] = [];
    const last = Math.min(gap.lastBlock, end - 1);
    let first = gap.firstBlock;
    for (const other of others) {
      ranges.push([first, Math.min(last, other.firstBlock - 1)]);
      first = Math.max(first, other.lastBlock + 1);
    }
    return [...ranges, [first, last] as const].filter(([from, to]) => from <= to);
  });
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
  const limit = isBrief() ? MAX_BRIEF_STEP.transactions : CHANGES_AT_ONCE;
  const { revision, traces } = await reader.changes(known.revision, { limit, upTo });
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
