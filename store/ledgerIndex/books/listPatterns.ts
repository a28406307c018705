import { BoundedMap } from '#base/boundedMap.ts';
import type { Pattern, PatternList } from '#ledger/assets/answers.ts';
import { findPatterns, type Payment } from '#ledger/assets/patterns.ts';
import type { Database } from '../../sqlite/database/database.ts';
import type { Selection } from './selection.ts';
import { toTransfer, TRANSFER_COLUMNS, type TransferRow, transferTable } from './transferRows.ts';

/** Patterns are sought in memory, among this many of the latest payments. */
const MAX_PAYMENTS = 50_000;
const MAX_PATTERNS = 100;
const MAX_SHOWN_TRANSFERS = 50;
const MAX_KEPT_SEARCHES = 64;

/** It has only rows of the book, because names, times and omissions can change without them. */
interface Search {
  readonly patterns: readonly (Pick<Pattern, 'kind' | 'count'> & { readonly rows: readonly TransferRow[] })[];
  readonly limit: number | undefined;
}

const KEPT = new WeakMap<Database, { readonly stamp: string; readonly searches: BoundedMap<string, Search> }>();

/** Finds notable patterns (ledger/assets/patterns.ts) among the latest selected payments of a book. */
export function listPatterns(selection: Selection): PatternList {
  const { patterns, limit } = keptSearch(selection);
  const items = patterns.map(({ kind, count, rows }) => ({
    kind,
    count,
    transfers: rows.map((row) => toTransfer(selection, row)),
  }));
  // An item may have been minted before the period.
  const basis = selection.book.mapping.kind === 'items' ? 'balances' : 'transfers';
  return { ...selection.coverage(basis, limit !== undefined && { kind: 'limit', count: limit }), items };
}

/** While the stamp of the index stays, a book only grows at its end. So the same start and last payment select the same payments. */
function keptSearch(selection: Selection): Search {
  const { book, ledger, asset, start } = selection;
  const [stamp, known] = [ledger.facts.stamp(), KEPT.get(book.db)];
  const searches = known?.stamp === stamp ? known.searches : new BoundedMap<string, Search>(MAX_KEPT_SEARCHES);
  KEPT.set(book.db, { stamp, searches });
  const key = JSON.stringify([book.id, asset, start, latestPayments(selection, 1)[0]?.[0]]);
  const search = searches.get(key) ?? searchPatterns(selection);
  searches.set(key, search);
  return search;
}

function latestPayments(selection: Selection, limit: number): TransferRow[] {
  const { sql, values } = selection.where();
  return selection.book.db.all(
    `SELECT ${TRANSFER_COLUMNS} FROM ${transferTable(selection, selection.asset)} WHERE ${sql} AND +payer NOT NULL AND +payee NOT NULL
     ORDER BY place DESC, n DESC LIMIT ?`,
    ...values,
    limit,
  ) as TransferRow[];
}

function searchPatterns(selection: Selection): Search {
  const rows = latestPayments(selection, MAX_PAYMENTS + 1);
  const latest = rows.slice(0, MAX_PAYMENTS).map((row) => {
    const [place, , asset, from, to, amount] = row;
    return { place, asset, from: from!, to: to!, amount, row };
  });
  const { db, id, mapping } = selection.book;
  const mint = `SELECT payee FROM transfer INDEXED BY transfer_asset
    WHERE book = ? AND asset = ? AND place <= ? AND +payer IS NULL ORDER BY place DESC LIMIT 1`;
  const firstOwner = ({ asset, place }: Payment) => db.get(mint, id, asset, place)?.[0] as number | undefined;
  const found = findPatterns(latest.toReversed(), mapping.kind, firstOwner);
  const limit = rows.length > MAX_PAYMENTS ? MAX_PAYMENTS : found.length > MAX_PATTERNS ? MAX_PATTERNS : undefined;
  const patterns = found.slice(0, MAX_PATTERNS).map(({ kind, payments }) => ({
    kind,
    count: payments.length,
    rows: payments.slice(0, MAX_SHOWN_TRANSFERS).map(({ row }) => row),
  }));
  return { patterns, limit };
}
