import type { AnyReader } from '#trace/reader.ts';
import { placeOf } from '../../core/keyUses.ts';
import { type Database, IN_LIST } from '../../sqlite/database/database.ts';
import { Attempts } from '../attempts.ts';
import { beginLongStep } from '../briefSteps.ts';
import { forgetHabits, trimHabits } from '../habits/habitProgress.ts';
import { blockOf, startOf } from '../indexDatabase.ts';
import { forgetLinks, linkedChaincodes, trimLinks } from '../lineage/linkProgress.ts';
import { afterExpiry, type Progress, readProgress, saveStep } from '../progress.ts';
import { readBlocks, type StoredTransaction } from '../readBlocks.ts';
import { describeBlock, TransactionWriter } from '../transactionWriter.ts';
import { doubtAssumptions, isRebooking, rebook, rebookLaterWrites, unbook } from './rebook.ts';

// Removes from the ledger index what retention has deleted from the store. It compares the blocks that may be affected with the store,
// deletes the lost transactions, and then corrects the links and books (rebook.ts) that were derived from them.

/** Transactions that one step compares with the store. */
const STEP = 250;

const oldestContents = (db: Database, next: number) =>
  db.get('SELECT place, id FROM tx WHERE stored NOT NULL AND +place < ? ORDER BY stored LIMIT 1', startOf(next)) as
    | [place: number, txId: string]
    | undefined;

/** Whether the store has lost contents that the index has. Retention deletes the oldest contents first, so only these need a lookup. */
export async function hasLostContents(
  db: Database,
  reader: AnyReader,
  channel: string,
  next: number,
): Promise<boolean> {
  const [place, txId] = oldestContents(db, next) ?? [];
  return (
    txId !== undefined &&
    !(await reader.contents([{ channel, txId }])).some(({ block, txIndex }) => placeOf(block, txIndex) === place)
  );
}

/** Whether the index still has expired data, or rows that were derived from it. */
export const isExpiring = (db: Database, { suspects, hasLostContents: hasLost }: Progress): boolean =>
  suspects.length > 0 || hasLost || isRebooking(db);

/** Takes one step of removing what the store no longer has. Returns whether more may follow. */
export async function dropExpired(db: Database, reader: AnyReader, channel: string): Promise<boolean> {
  const known = readProgress(db);
  if (isExpiring(db, known)) {
    beginLongStep();
  }
  const [suspect, ...others] = known.suspects;
  if (suspect !== undefined) {
    const [first, last, isWhole] = suspect;
    await compareBlocks(db, reader, channel, known, [first, last], (end, hasLost) => ({
      suspects: end < last && (isWhole || hasLost) ? [[end + 1, last, isWhole], ...others] : others,
    }));
    return true;
  }
  if (known.hasLostContents) {
    const first = blockOf(oldestContents(db, known.next)?.[0] ?? startOf(known.next));
    await compareBlocks(db, reader, channel, known, [first, known.next], (_, hasLost) => ({
      hasLostContents: hasLost,
    }));
    return true;
  }
  return linkedChaincodes(db).some(trimLinks) || trimHabits(db) || rebook(db, reader);
}

type HeldRow = [place: number, txId: string, code: string | null, hasContents: number];

/**
 * Reads the first few blocks of a range again, and removes what they have lost.
 * @param advance gets the last block that was compared
 */
async function compareBlocks(
  db: Database,
  reader: AnyReader,
  channel: string,
  known: Progress,
  [first, last]: readonly [number, number],
  advance: (end: number, hasLost: boolean) => Partial<Progress>,
): Promise<void> {
  const places = 'SELECT place FROM tx WHERE place > ? AND place < ? ORDER BY place LIMIT ?';
  const [low, high] = db.get(
    `SELECT min(place), max(place) FROM (${places})`,
    startOf(first),
    startOf(Math.min(last + 1, known.next)),
    STEP,
  ) as [number, number] | [null, null];
  if (low === null) {
    saveStep(db, known, advance(last, false));
    return;
  }
  const { transactions, lastBlock } = await readBlocks(reader, channel, [blockOf(low), blockOf(high)], STEP);
  const sql = 'SELECT place, id, code, stored NOT NULL FROM tx WHERE place >= ? AND place < ?';
  const held = new Map((db.all(sql, low, startOf(lastBlock + 1)) as HeldRow[]).map((row) => [row[0], row]));
  // A block that has also gained something is copied again with all later ones, as after any late arrival.
  const gained = transactions.find(({ place, summary, contents }) => {
    const [, txId, code, hasContents] = held.get(place) ?? [];
    return txId !== summary.txId || code !== summary.code || (contents !== undefined && hasContents === 0);
  });
  const next = gained === undefined ? known.next : blockOf(gained.place);
  const stored = new Map(transactions.map((one) => [one.place, one]));
  const lost = [...held.values()]
    .filter(([place, , , hasContents]) => (hasContents === 1 ? !stored.get(place)?.contents : !stored.has(place)))
    .map(([place]) => place);
  const change = { ...advance(lastBlock, lost.length > 0), ...(lost.length > 0 && afterExpiry(known)), next };
  saveStep(db, known, change, () =>
    removeTransactions(
      db,
      lost.filter((place) => blockOf(place) < next),
      transactions,
    ),
  );
}

/**
 * Deletes the transactions at these places. A transaction that has lost only its contents is added again as a hole: a transaction whose
 * writes are missing.
 * @param stored the transactions of the same blocks that the store still has
 */
function removeTransactions(db: Database, places: readonly number[], stored: readonly StoredTransaction[]): void {
  const list = JSON.stringify(places);
  const names = JSON.stringify(db.all(`SELECT DISTINCT name FROM version WHERE place ${IN_LIST}`, list).flat());
  // What a name means depends on all earlier records, so the later links are derived again.
  const earliest = places.reduce((first, place) => Math.min(first, place), Number.MAX_SAFE_INTEGER);
  forgetLinks(db, earliest);
  forgetHabits(db, startOf(blockOf(earliest)));
  rebookLaterWrites(db, list);
  unbook(db, list, null);
  for (const table of ['tx', 'version', 'hole', 'invalid', 'term', 'unsearched']) {
    db.run(`DELETE FROM ${table} WHERE place ${IN_LIST}`, list);
  }
  db.run(`UPDATE name SET place = (SELECT min(place) FROM version WHERE name = name.id) WHERE id ${IN_LIST}`, names);
  db.run(`DELETE FROM name WHERE id ${IN_LIST} AND +place IS NULL`, names);

  const lost = new Set(places);
  new TransactionWriter(db).add(stored.filter(({ place }) => lost.has(place)));
  const holes = `SELECT chaincode, min(place), max(place) FROM hole WHERE place ${IN_LIST} GROUP BY +chaincode`;
  for (const [chaincode, first, last] of db.all(holes, list) as [string, number, number][]) {
    doubtAssumptions(db, chaincode, first, last);
  }
  const blocks = Map.groupBy(stored, ({ place }) => blockOf(place));
  using attempts = new Attempts(db, 'shapes');
  for (const block of new Set(places.map(blockOf))) {
    for (const table of ['clock', 'shape']) {
      db.run(`DELETE FROM ${table} WHERE place BETWEEN ? AND ?`, startOf(block), startOf(block + 1));
    }
    if (blocks.has(block)) {
      describeBlock(db, block, blocks.get(block)!, attempts);
    }
  }
}
