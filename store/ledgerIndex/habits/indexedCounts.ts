import type { HabitTransaction } from '#ledger/habits/answers.ts';
import { CaseObserver } from '#ledger/habits/caseObserver.ts';
import type { HabitCounts } from '#ledger/habits/habitCounts.ts';
import { MAX_HISTORY } from '#ledger/habits/pastLedger.ts';
import { FieldReader } from '#ledger/habits/recordFields.ts';
import type { Database } from '../../sqlite/database/database.ts';
import type { Completeness } from '../completeness.ts';
import { blockOf, startOf, txIndexOf } from '../indexDatabase.ts';
import { storedValue } from '../indexedLedger.ts';
import { Chunk } from './chunks.ts';
import { copiedTransactions } from './copiedTransactions.ts';
import { storedCounters } from './countHabits.ts';
import { IndexedPast } from './indexedPast.ts';

type TransactionRow = [txId: string, time: string | null, signer: string | null, called: string | null];

/** Reads the counts of habits. It must be used within one read transaction. */
export function indexedCounts(db: Database, completeness: Completeness): HabitCounts {
  const counters = storedCounters(db);
  return {
    counters,
    startOf,
    totalsBefore: (place) => Chunk.at(db, place).totalsBefore(place, counters.length),
    transaction(place): HabitTransaction {
      const sql = 'SELECT id, time, creator, called FROM tx WHERE place = ?';
      const [txId, time, signer, called] = db.get(sql, place) as TransactionRow;
      return { txId, block: blockOf(place), txIndex: txIndexOf(place), time, signer, function: called };
    },
    keyOf: (record) => (db.get('SELECT key FROM name WHERE id = ?', record)?.[0] as string | undefined) ?? null,
    versionsBefore(record, end) {
      const sql = `SELECT place, value FROM version WHERE name = ? AND place < ? ORDER BY place DESC LIMIT ${MAX_HISTORY}`;
      const reader = new FieldReader();
      return db.all(sql, record, end).map(([place, json]) => {
        const value = storedValue(json);
        return { place: place as number, fields: value && reader.read(value) };
      });
    },
    replay(place, sink) {
      const past = new IndexedPast(db, completeness, false);
      for (const transaction of copiedTransactions(db, place, place + 1)) {
        past.pass(transaction, (examined) => new CaseObserver(sink, past).observe(examined));
      }
    },
  };
}
