import { getOrMake } from '#base/getOrMake.ts';
import { type Holding, matchingRules, type Movement } from '#ledger/assets/applyMapping.ts';
import type { Call } from '#ledger/assets/fields.ts';
import { interpret } from '#ledger/assets/interpret.ts';
import { type Objection, objectionsOf } from '#ledger/assets/testMapping.ts';
import { add } from '#ledger/tables/decimal.ts';
import type { OmissionKind } from '#ledger/tables/omission.ts';
import { startOf } from '../indexDatabase.ts';
import type { Extent } from '../indexedLedger.ts';
import { readProgress } from '../progress.ts';
import { accountRow, type Book, bookedUntil, holderRow, type Totals, totalsAt } from './book.ts';
import { indexedWrites } from './indexedWrites.ts';
import { mintsHeldItem } from './testBook.ts';

/** Transactions per step. */
const STEP = 1000;

/** Derives the transfers and balances of the next few transactions. Returns whether more follow within the extent. */
export function bookTransactions(book: Book, extent: Extent): boolean {
  const { db, id, chaincode } = book;
  if (bookedUntil(book) >= startOf(extent.lastBlock + 1)) {
    return false;
  }
  return db.write(() => {
    const { held, gaps } = readProgress(db);
    const [start, end] = [bookedUntil(book), startOf(Math.min(held, extent.lastBlock) + 1)];
    const sql = `SELECT place, iif(chaincode = ?, call, NULL) FROM tx WHERE place >= ? AND place < ? ORDER BY place LIMIT ?`;
    const rows = db.all(sql, chaincode, start, end, STEP) as [number, string | null][];
    const holes = `SELECT place FROM hole WHERE chaincode = ? AND place >= ? AND place < ? AND kind = 'too_many_keys'`;
    const until = rows.length < STEP ? Math.max(start, end) : rows.at(-1)![0] + 1;
    const truncated = new Set(db.all(holes, chaincode, start, until).flat());
    const writer = new BookWriter(book, { ...extent, gaps });
    for (const [place, call] of rows) {
      writer.add(place, call === null ? null : (JSON.parse(call) as Call), truncated.has(place));
    }
    db.run('UPDATE book SET until = ? WHERE id = ?', until, id);
    return until < end;
  });
}

/** Writes the rows of one step. Its cache is valid only within that step's transaction. */
class BookWriter {
  readonly #book: Book;
  readonly #extent: Extent;
  readonly #accounts = new Map<string, number>();

  constructor(book: Book, extent: Extent) {
    this.#book = book;
    this.#extent = extent;
  }

  add(place: number, call: Call | null, isTruncated: boolean): void {
    const { db, id, chaincode, mapping } = this.#book;
    const writes = indexedWrites(this.#book, this.#extent, place);
    if (call === null && writes.length === 0) {
      return;
    }
    const effects = { chaincode, call, writes, isTruncated };
    const meaning = interpret(mapping, effects);
    const { movements, changes, differences, omissions } = meaning;
    for (const [n, { from, to, asset, amount }] of movements.entries()) {
      const parties = [from, to].map((one) => (one === null ? null : this.#account(place, one)));
      db.run('INSERT INTO transfer VALUES (?, ?, ?, ?, ?, ?, ?)', place, n, id, asset, ...parties, amount);
    }
    for (const { account, asset, claimed, written } of differences ?? []) {
      db.run(
        'INSERT INTO discrepancy VALUES (?, ?, ?, ?, ?, ?)',
        place,
        id,
        asset,
        this.#account(place, account),
        claimed,
        written,
      );
    }
    for (const rule of mapping.isConfigured ? matchingRules(mapping, effects) : []) {
      db.run('INSERT OR IGNORE INTO matched VALUES (?, ?, ?)', place, id, rule);
    }
    // A balance is the sum of the last known values of its keys, so it is right again once they are written after a gap.
    const followsGap = mapping.holdings !== undefined && writes.some(({ before, known }) => before !== known.value);
    const sinceKnown = () => writes.map(({ key, value, known }) => ({ key, value, before: known.value }));
    this.#addBalances(
      place,
      followsGap ? interpret(mapping, { chaincode, call, writes: sinceKnown() }).changes : changes,
      movements,
    );
    const doubts: (OmissionKind | Objection)[] = [
      ...omissions,
      ...(differences === null ? (['unchecked'] as const) : []),
      ...(mapping.isConfigured || writes.length === 0 ? [] : objectionsOf(mapping, meaning)),
      ...(mintsHeldItem(this.#book, this.#extent, place, movements) ? (['several_owners'] as const) : []),
    ];
    for (const kind of doubts) {
      db.run('INSERT INTO doubt VALUES (?, ?, ?)', place, id, kind);
    }
  }

  #addBalances(place: number, changes: readonly Holding[], movements: readonly Movement[]): void {
    const { db, id } = this.#book;
    const holders = new Map<string, { readonly row: number; readonly totals: Totals }>();
    const raise = (text: string, asset: string, column: 0 | 1 | 2, amount: string) => {
      const account = this.#account(place, text);
      const { totals } = getOrMake(holders, `${account} ${asset}`, () => {
        const row =
          holderRow(this.#book, asset, account) ||
          db.insert('INSERT INTO holder VALUES (NULL, ?, ?, ?, ?)', place, id, asset, account);
        return { row, totals: totalsAt(this.#book, row, place) };
      });
      totals[column] = add(totals[column], amount);
    };
    for (const { account, asset, amount } of changes) {
      raise(account, asset, 0, amount);
    }
    for (const { from, to, asset, amount } of movements) {
      if (from !== null) {
        raise(from, asset, 1, to === null ? '0' : amount);
      }
      if (to !== null) {
        raise(to, asset, 2, from === null ? '0' : amount);
      }
    }
    for (const { row, totals } of holders.values()) {
      db.run('INSERT INTO balance VALUES (?, ?, ?, ?, ?)', place, row, ...totals);
    }
  }

  #account(place: number, text: string): number {
    const { db, id } = this.#book;
    return getOrMake(
      this.#accounts,
      text,
      () => accountRow(this.#book, text) || db.insert('INSERT INTO account VALUES (NULL, ?, ?, ?)', place, id, text),
    );
  }
}
