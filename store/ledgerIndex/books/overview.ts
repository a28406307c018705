import type { AssetFigures, AssetOverview, LargestFlow, Total } from '#ledger/assets/answers.ts';
import { canReconcile } from '#ledger/assets/interpret.ts';
import { signerOf } from '#ledger/assets/signer.ts';
import { subtract } from '#ledger/tables/decimal.ts';
import { countDiffering } from './listDiscrepancies.ts';
import { HOLDERS_BEFORE } from './listHolders.ts';
import { paidToSelf } from './paidToSelf.ts';
import type { Selection } from './selection.ts';
import { largestFirst, type Party, transferTable } from './transferRows.ts';

export const MAX_ASSETS = 100;
const MAX_MINTERS = 20;
const MAX_SIMILAR = 10;

/** Returns the figures of each asset in a book: its supply and number of holders, and how much was minted, burnt and paid. */
export function overview(selection: Selection): AssetOverview {
  const { book, end, asset } = selection;
  const { db } = book;
  const names = `SELECT DISTINCT asset FROM holder WHERE book = ? AND +place < ? AND asset ${asset === undefined ? '>=' : '='} ?`;
  const ofNames = [book.id, end, asset ?? ''];
  const assetCount = db.number(`SELECT count(*) FROM (${names})`, ...ofNames);
  const similarAssets = asset === undefined || assetCount > 0 ? [] : assetsContaining(selection, asset);
  return {
    ...selection.coverage('balances'),
    assets: db
      .all(`${names} ORDER BY asset LIMIT ?`, ...ofNames, MAX_ASSETS)
      .map(([name]) => figuresOf(selection, name as string)),
    assetCount,
    ...(similarAssets.length > 0 && { similarAssets }),
    transferCount: countTransfers(selection, asset),
    reconciliation: canReconcile(book.mapping)
      ? {
          differing: countDiffering(selection),
          unchecked: selection.countDoubts('unchecked'),
        }
      : null,
  };
}

/** People know an item by its ID, but its name may have the type of its key as well. */
function assetsContaining({ book, end }: Selection, text: string): string[] {
  const sql = `SELECT DISTINCT asset FROM holder WHERE book = ? AND +place < ? AND instr(lower(asset), lower(?)) > 0
    ORDER BY length(asset), asset LIMIT ?`;
  return book.db.all(sql, book.id, end, text, MAX_SIMILAR).map(([name]) => name as string);
}

function countTransfers(selection: Selection, asset: string | undefined): number {
  const { sql, values } = selection.where({ asset });
  return selection.book.db.number(`SELECT count(*) FROM ${transferTable(selection, asset)} WHERE ${sql}`, ...values);
}

function figuresOf(selection: Selection, asset: string): AssetFigures {
  const { db, id } = selection.book;
  const { sql, values } = selection.where({ asset });
  const totals = `SELECT exact_sum(paid), exact_sum(amount), count(*) FILTER (WHERE amount <> '0') FROM ${HOLDERS_BEFORE}
    WHERE book = ? AND asset = ?`;
  const [paidEarlier] = db.get(totals, selection.start, id, asset) as [string];
  const [paid, supply, holders] = db.get(totals, selection.end, id, asset) as [string, string, number];
  const without = (party: Party) => `FROM ${transferTable(selection, asset, party)} WHERE ${party} IS NULL AND ${sql}`;
  const totalWithout = (party: Party): Total => {
    const [count, amount] = db.get(`SELECT count(*), exact_sum(amount) ${without(party)}`, ...values) as [
      number,
      string,
    ];
    return { count, amount };
  };
  const [minted, burnt] = [totalWithout('payer'), totalWithout('payee')];
  const bySigner = `SELECT (SELECT creator FROM tx WHERE tx.place = transfer.place) AS signer, count(*), exact_sum(amount) AS total
    ${without('payer')} GROUP BY signer ORDER BY ${largestFirst('total')}, signer LIMIT ?`;
  const minters = db.all(bySigner, ...values, MAX_MINTERS) as [string | null, number, string][];
  return {
    asset,
    supply,
    holders,
    minted,
    burnt,
    paid: { count: countTransfers(selection, asset) - minted.count - burnt.count, amount: subtract(paid, paidEarlier) },
    ...paidToSelf(selection, asset),
    minters: minters.map(([creator, count, amount]) => ({ account: signerOf(creator), count, amount })),
  };
}

/** Returns the pairs of accounts between which the largest total amount of an asset was paid. */
export function largestFlows(selection: Selection, asset: string, limit: number): LargestFlow[] {
  const { db } = selection.book;
  const { sql, values } = selection.where({ asset });
  // SQLite's own rounded sums rank the pairs much faster. Only the listed pairs get an exact sum.
  const ranked = `SELECT payer, payee, count(*) FROM ${transferTable(selection, asset)} WHERE ${sql} AND payer NOT NULL AND payee NOT NULL
    GROUP BY payer, payee ORDER BY total(amount) DESC, min(format('%019d %9d', place, n)) LIMIT ?`;
  const exact = `SELECT exact_sum(amount) FROM ${transferTable(selection, asset, 'payer')} WHERE ${sql} AND payer = ? AND payee = ?`;
  return (db.all(ranked, ...values, limit) as [number, number, number][]).map(([payer, payee, count]) => {
    const [amount] = db.get(exact, ...values, payer, payee) as [string];
    return { from: selection.account(payer), to: selection.account(payee), asset, count, amount };
  });
}
