import { getOrMake } from '#base/getOrMake.ts';
import { type Holding, type Movement } from '#ledger/assets/applyMapping.ts';
import type { Call } from '#ledger/assets/fields.ts';
import { RowBuffer } from '../../sqlite/database/rowBuffer.ts';
import { Attempts, noteSkipped } from '../attempts.ts';
import { StepCache } from '../stepCache.ts';
import { accountRow, addTotals, type Book, holderRow, NO_TOTALS, type Totals, totalsAt } from './book.ts';
import type { Completeness } from '../completeness.ts';
import { type Booking, bookingOf, SKIPPED } from './booking.ts';
import { type IndexedWrite, WriteReader } from './indexedWrites.ts';
import { mintsHeldItem } from './checkGuessedMapping.ts';

const COLUMNS = {
  transfer: 'place, n, book, asset, payer, payee, amount',
  balance: 'place, holder, amount, paid, received, added_amount, added_paid, added_received',
  discrepancy: 'place, book, asset, account, claimed, written',
  matched: 'place, book, rule',
  doubt: 'place, book, kind',
  assumed: 'place, book, since',
} as const;

interface Holder {
  readonly row: number;
  totals: Totals;
}

/**
 * Applies a book's mapping to transactions, and writes the resulting transfers, balances, discrepancies and doubts (see the tables in
 * indexDatabase.ts). It caches totals and values, so nobody else may change the book while it is in use.
 */
export class BookWriter {
  readonly #book: Book;
  readonly #rows: Readonly<Record<keyof typeof COLUMNS, RowBuffer>>;
  readonly #writes: WriteReader;
  readonly #accounts = new StepCache<string, number>();
  readonly #holders = new StepCache<string, Holder>();
  /** Whether later transactions are booked already. */
  #isInserting = false;

  constructor(book: Book) {
    this.#book = book;
    this.#writes = new WriteReader(book);
    // With `OR FAIL`, SQLite keeps no copies of the pages that a statement changes. An error rolls the whole step back anyway.
    const rows = (table: keyof typeof COLUMNS) =>
      new RowBuffer(book.db, `INSERT OR FAIL INTO ${table} (${COLUMNS[table]})`);
    this.#rows = {
      transfer: rows('transfer'),
      balance: rows('balance'),
      discrepancy: rows('discrepancy'),
      matched: rows('matched'),
      doubt: rows('doubt'),
      assumed: rows('assumed'),
    };
  }

  /** Books the transactions that follow those of the previous call. Requires a write transaction. */
  addRange(start: number, end: number, completeness: Completeness): void {
    this.#addAll(start, end, completeness, this.#writes);
    this.#endStep();
  }

  /** Books single transactions again after retention, in ascending order. The caller must then recompute the later running totals. */
  addAgain(places: readonly number[], completeness: Completeness): void {
    this.#isInserting = true;
    for (const place of places) {
      this.#addAll(place, place + 1, completeness, new WriteReader(this.#book));
    }
    this.#endStep();
  }

  #endStep(): void {
    Object.values(this.#rows).forEach((rows) => rows.flush());
    [this.#accounts, this.#holders, this.#writes].forEach((cache) => cache.endStep());
  }

  #addAll(start: number, end: number, completeness: Completeness, reader: WriteReader): void {
    const { db, chaincode } = this.#book;
    const range = [chaincode, start, end];
    const holes = `SELECT place FROM hole WHERE chaincode = ? AND place >= ? AND place < ? AND kind = 'too_many_keys'`;
    const truncated = new Set(db.all(holes, ...range).flat());
    const calls = 'SELECT place, iif(chaincode = ?, call, NULL) FROM tx WHERE place >= ? AND place < ? ORDER BY place';
    const written = reader.between(start, end, completeness);
    using attempts = new Attempts(db, 'assets');
    for (const [place, json] of db.all(calls, ...range) as [number, string | null][]) {
      const writes = written.get(place);
      if (json !== null || writes !== undefined) {
        const call = json === null ? null : (JSON.parse(json) as Call);
        const effects = { chaincode, call, writes: writes ?? [], isTruncated: truncated.has(place) };
        const booking = attempts.run(place, () => bookingOf(this.#book.mapping, effects)) ?? SKIPPED;
        this.#add(place, booking, effects.writes, completeness);
      }
    }
  }

  #add(place: number, booking: Booking, writes: readonly IndexedWrite[], completeness: Completeness): void {
    const [{ db, id }, rows] = [this.#book, this.#rows];
    const { movements, changes, differences, omissions, rules, notes } = booking;
    const party = (text: string | null) => (text === null ? null : this.#account(place, text));
    movements.forEach(({ from, to, asset, amount }, n) =>
      rows.transfer.add(place, n, id, asset, party(from), party(to), amount),
    );
    for (const { account, asset, claimed, written } of differences ?? []) {
      rows.discrepancy.add(place, id, asset, party(account), claimed, written);
    }
    for (const rule of rules) {
      rows.matched.add(place, id, rule);
    }
    this.#addBalances(place, changes, movements);
    const hasRivalOwner = mintsHeldItem(this.#book, completeness, place, movements, () => rows.balance.flush());
    const doubts = new Set([
      ...omissions,
      ...(differences === null ? ['unchecked'] : []),
      ...notes,
      ...(hasRivalOwner ? ['several_owners'] : []),
    ]);
    doubts.forEach((kind) => rows.doubt.add(place, id, kind));
    if (omissions.includes('too_complex')) {
      noteSkipped(db, place, 'assets');
    }
    const since = writes.reduce(
      (first, { known, isAssumed }) => (isAssumed ? Math.min(first, known.place) : first),
      place,
    );
    if (hasRivalOwner || since < place) {
      rows.assumed.add(place, id, hasRivalOwner ? 0 : since);
    }
  }

  #addBalances(place: number, changes: readonly Holding[], movements: readonly Movement[]): void {
    const added = new Map<Holder, Totals>();
    const raise = (account: string, asset: string, more: Totals) => {
      const holder = this.#holder(place, this.#account(place, account), asset);
      added.set(
        holder,
        addTotals(
          getOrMake(added, holder, () => NO_TOTALS),
          more,
        ),
      );
    };
    for (const { account, asset, amount } of changes) {
      raise(account, asset, [amount, '0', '0']);
    }
    for (const { from, to, asset, amount } of movements) {
      if (from !== null) {
        raise(from, asset, ['0', to === null ? '0' : amount, '0']);
      }
      if (to !== null) {
        raise(to, asset, ['0', '0', from === null ? '0' : amount]);
      }
    }
    for (const [holder, more] of added) {
      holder.totals = addTotals(holder.totals, more);
      this.#rows.balance.add(place, holder.row, ...holder.totals, ...more);
    }
  }

  #holder(place: number, account: number, asset: string): Holder {
    const key = `${account} ${asset}`;
    const cached = this.#holders.get(key);
    if (cached !== undefined) {
      return cached;
    }
    const { db, id } = this.#book;
    const row = this.#notBefore('holder', holderRow(this.#book, asset, account), place);
    const holder =
      row === 0
        ? {
            row: db.insert('INSERT INTO holder VALUES (NULL, ?, ?, ?, ?)', place, id, asset, account),
            totals: NO_TOTALS,
          }
        : { row, totals: totalsAt(this.#book, row, place) };
    return this.#holders.set(key, holder, key.length);
  }

  #account(place: number, text: string): number {
    const { db, id } = this.#book;
    return (
      this.#accounts.get(text) ??
      this.#accounts.set(
        text,
        this.#notBefore('account', accountRow(this.#book, text), place) ||
          db.insert('INSERT INTO account VALUES (NULL, ?, ?, ?)', place, id, text),
        text.length,
      )
    );
  }

  /**
   * Moves the place of an account or holder back if it is now used earlier, because `rewind` relies on the place of its first use. Returns
   * the row.
   */
  #notBefore(table: 'account' | 'holder', row: number, place: number): number {
    if (this.#isInserting) {
      this.#book.db.run(`UPDATE ${table} SET place = ?2 WHERE id = ?1 AND +place > ?2`, row, place);
    }
    return row;
  }
}
