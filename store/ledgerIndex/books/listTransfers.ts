import type { TransferList } from '#ledger/assets/answers.ts';
import type { TransferQuery } from '#ledger/assets/assetReader.ts';
import { isDelegated } from '#ledger/assets/signer.ts';
import { compareDecimals } from '#ledger/tables/decimal.ts';
import type { Omission } from '#ledger/tables/omission.ts';
import { foreignCursor, readCursor, writeCursor } from '../../core/cursor.ts';
import { joinSql, type Sql } from '../../sqlite/search/shapeSql.ts';
import { accountRow, holderRow, totalsAt } from './book.ts';
import type { Selection } from './selection.ts';
import { type Party, toTransfer, TRANSFER_COLUMNS, type TransferRow, transferTable } from './transferRows.ts';

const TYPES: Readonly<Record<NonNullable<TransferQuery['type']>, string>> = {
  payment: 'payer NOT NULL AND payee NOT NULL',
  mint: 'payer IS NULL',
  burn: 'payee IS NULL',
  delegated: 'payer NOT NULL',
  unidentified: 'payee NOT NULL',
  self: 'payer = payee',
};

/**
 * Returns a page of a book's transfers. If the query names an account, each transfer comes with that account's balance after its
 * transaction.
 */
export function listTransfers(selection: Selection, query: TransferQuery): TransferList {
  const { book } = selection;
  const { limit = 50 } = query;
  const account = query.account === undefined ? null : accountRow(book, query.account);
  const rows: TransferRow[] = [];
  let undecided = 0;
  for (const row of rowsOf(selection, query, account)) {
    const isMatch = matches(selection, query, row);
    undecided += Number(isMatch === null);
    if (isMatch && rows.push(row) > limit) {
      break;
    }
  }
  const items = rows.slice(0, limit).map((row) => {
    const [place, , asset] = row;
    const balance = account !== null && { balance: totalsAt(book, holderRow(book, asset, account), place)[0] };
    return Object.assign(toTransfer(selection, row), balance || {});
  });
  const next = rows.length > limit ? writeCursor(rows[limit - 1]!.slice(0, 2)) : null;
  // A page's omissions apply to the whole list. So with several pages, the others are also searched for transfers whose payer is unknown.
  const isWhole = next === null && query.cursor === undefined;
  const unknown: Omission | false = isWhole
    ? { kind: 'unknown_payer', count: undecided }
    : query.type === 'delegated' && hasUndecided(selection, query, account) && { kind: 'unknown_payer' };
  const unseen: Omission | false = query.type === 'self' &&
    book.mapping.transfers === undefined && { kind: 'derived_transfers' };
  return { ...selection.coverage(account === null ? 'transfers' : 'balances', unknown, unseen), items, next };
}

function hasUndecided(selection: Selection, query: TransferQuery, account: number | null): boolean {
  return rowsOf(selection, { ...query, cursor: undefined }, account).some(
    (row) => matches(selection, query, row) === null,
  );
}

function rowsOf(selection: Selection, query: TransferQuery, account: number | null): IteratorObject<TransferRow> {
  const { sql, values } = candidates(selection, query, account);
  return selection.book.db.prepare(sql).iterate(...values) as unknown as IteratorObject<TransferRow>;
}

/** Returns the SQL that preselects transfers. SQL compares only rounded amounts and knows no certificates, so `matches` checks each row. */
function candidates(selection: Selection, query: TransferQuery, account: number | null): Sql {
  const { type, min, max, order = 'desc', cursor } = query;
  const isAscending = order === 'asc';
  const after = cursor === undefined ? null : (readCursor(cursor) as [place: number, n: number]);
  if (after !== null && !(after.length === 2 && after.every((part) => Number.isSafeInteger(part)))) {
    throw foreignCursor();
  }
  const shared = [
    selection.where(after === null ? {} : isAscending ? { start: after[0] } : { end: after[0] }),
    after && { sql: `(+place, +n) ${isAscending ? '>' : '<'} (?, ?)`, values: after },
    type && { sql: TYPES[type], values: [] },
    min && { sql: 'CAST(amount AS REAL) >= CAST(? AS REAL)', values: [min] },
    max && { sql: 'CAST(amount AS REAL) <= CAST(? AS REAL)', values: [max] },
  ].filter((one) => !!one);
  const select = (party: Party | undefined): Sql => {
    // A payment to oneself is listed once, with the account's payments.
    const own = party === 'payer' ? 'payer = ?' : 'payee = ? AND +payer IS NOT +payee';
    const { sql, values } = joinSql('all', account === null ? shared : [...shared, { sql: own, values: [account] }]);
    return {
      sql: `SELECT ${TRANSFER_COLUMNS} FROM ${transferTable(selection, selection.asset, party)} WHERE ${sql}`,
      values,
    };
  };
  const missingParty = type === 'mint' ? 'payer' : type === 'burn' ? 'payee' : undefined;
  const parts = account === null ? [select(missingParty)] : [select('payer'), select('payee')];
  return {
    sql: `${parts.map(({ sql }) => sql).join(' UNION ALL ')} ORDER BY ${isAscending ? 'place, n' : 'place DESC, n DESC'}`,
    values: parts.flatMap(({ values }) => values),
  };
}

/** Whether a transfer meets the query's conditions. Returns null if the ledger does not show that. */
function matches(selection: Selection, { type, min, max }: TransferQuery, row: TransferRow): boolean | null {
  const { 4: payee, 5: amount } = row;
  // A user who is limited to some organisations lacks the others' certificates, which does not make their clients unknown.
  const known = selection.ledger.extent.isHidden ? 'name' : 'identity';
  return (
    (min === undefined || compareDecimals(amount, min) >= 0) &&
    (max === undefined || compareDecimals(amount, max) <= 0) &&
    (type !== 'unidentified' || selection.party(payee)?.[known] === null) &&
    (type !== 'delegated' || isDelegated(toTransfer(selection, row)))
  );
}
