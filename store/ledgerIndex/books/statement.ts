import type { Statement, Total } from '#ledger/assets/answers.ts';
import { add, subtract, sum } from '#ledger/tables/decimal.ts';
import { accountRow, inOrderOfAccounts, totalsAt } from './book.ts';
import { MAX_ASSETS } from './overview.ts';
import { paidToSelf } from './paidToSelf.ts';
import type { Selection } from './selection.ts';
import { largestFirst, otherParty, type Party, transferTable } from './transferRows.ts';

const MAX_COUNTERPARTIES = 100;

type Group = [account: number | null, count: number, amount: string];

/**
 * Returns an account's statement: for each asset, its opening and closing balance, and what it received from and paid to each counterparty.
 */
export function statement(selection: Selection, id: string): Statement {
  const { book, start, end, asset: only } = selection;
  const account = accountRow(book, id);
  // An asset is listed if the account held it or moved it in the period.
  const sql = `SELECT id, asset FROM holder INDEXED BY holder_account WHERE account = ? AND asset ${only === undefined ? '>=' : '='} ?
    AND (SELECT amount <> '0' OR place > ? FROM balance WHERE holder = holder.id AND place < ? ORDER BY place DESC LIMIT 1)
    ORDER BY asset LIMIT ?`;
  const holders = book.db.all(sql, account, only ?? '', start, end, MAX_ASSETS + 1) as [number, string][];
  const assets = holders.slice(0, MAX_ASSETS).map(([holder, asset]) => {
    const [opening] = totalsAt(book, holder, start);
    const [received, paid] = [sideOf(selection, 'payee', account, asset), sideOf(selection, 'payer', account, asset)];
    const closing = subtract(add(opening, received.amount), paid.amount);
    const ledgerBalance = book.mapping.holdings === undefined ? null : totalsAt(book, holder, end)[0];
    const figures = { asset, opening, in: received, out: paid, closing, ledgerBalance };
    return Object.assign(figures, paidToSelf(selection, asset, account));
  });
  const coverage = selection.coverage('balances', holders.length > MAX_ASSETS && { kind: 'limit', count: MAX_ASSETS });
  const derived = book.mapping.transfers === undefined && { hasDerivedTransfers: true as const };
  return { ...coverage, account: selection.names.account(id), ...derived, assets };
}

function sideOf(selection: Selection, party: Party, account: number, asset: string): Statement['assets'][number]['in'] {
  const { sql, values } = selection.where({ asset });
  const groups = selection.book.db.all(
    `SELECT ${otherParty(party)} AS other, count(*), exact_sum(amount) AS total FROM ${transferTable(selection, asset, party)}
     WHERE ${party} = ? AND ${sql} GROUP BY other ORDER BY ${largestFirst('total')}, ${inOrderOfAccounts('other')}`,
    account,
    ...values,
  ) as Group[];
  const others = groups.slice(MAX_COUNTERPARTIES);
  return {
    ...totalOf(groups),
    counterparties: groups
      .slice(0, MAX_COUNTERPARTIES)
      .map(([row, count, amount]) => ({ account: selection.party(row), count, amount })),
    others: { ...totalOf(others), accounts: others.length },
  };
}

const totalOf = (groups: readonly Group[]): Total => ({
  count: groups.reduce((all, [, count]) => all + count, 0),
  amount: sum(groups.map((group) => group[2])),
});
