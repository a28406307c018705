import type { HolderList } from '#ledger/assets/answers.ts';
import type { HolderQuery } from '#ledger/assets/assetReader.ts';
import { foreignCursor, readCursor, writeCursor } from '../../core/cursor.ts';
import { invalidQuery } from '../../core/searchQuery.ts';
import { inOrderOfAccounts, type Totals } from './book.ts';
import { countDiffering } from './listDiscrepancies.ts';
import { paidToSelf } from './paidToSelf.ts';
import type { Selection } from './selection.ts';
import { largestFirst } from './transferRows.ts';

/** SQL that joins each holder with its totals before a place. That takes one lookup for each holder, however long the history is. */
export const HOLDERS_BEFORE = `holder CROSS JOIN balance ON balance.holder = holder.id
  AND balance.place = (SELECT max(place) FROM balance WHERE holder = holder.id AND place < ?)`;

/** The cursor names its block, because a new block would change the order between two pages. */
type HolderCursor = readonly [block: number, asset: string, skipped: number];

export function readHolderCursor(cursor: string): HolderCursor {
  const [block, asset, skipped] = readCursor(cursor);
  if (!Number.isSafeInteger(block) || typeof asset !== 'string' || !Number.isSafeInteger(skipped)) {
    throw foreignCursor();
  }
  return [block as number, asset, skipped as number];
}

/** SQL that treats all items of a book as one asset, so that each owner gets one row. */
const OWNERS = `SELECT ? AS asset, account, exact_sum(amount) AS amount, exact_sum(paid) AS paid, exact_sum(received) AS received
  FROM ${HOLDERS_BEFORE} WHERE book = ? GROUP BY account`;

/** Returns a page of the accounts that hold each asset after the last selected block, the largest first. */
export function listHolders(selection: Selection, query: HolderQuery): HolderList {
  const { sort = 'amount', limit = 50, cursor, perOwner = false } = query;
  const { book, end, asset: only } = selection;
  if (perOwner && (book.mapping.kind !== 'items' || only !== undefined)) {
    throw invalidQuery('Only the items of a whole chaincode can be counted per owner');
  }
  const [, first = '', skipped = 0] = cursor === undefined ? [] : readHolderCursor(cursor);
  const source = perOwner
    ? `(${OWNERS}) AS holder WHERE`
    : `${HOLDERS_BEFORE} WHERE book = ? AND asset ${only === undefined ? '>=' : '='} ? AND`;
  const sql = `SELECT asset, account, amount, paid, received FROM ${source} ${sort} <> '0'
    ORDER BY asset, ${largestFirst(sort)}, ${inOrderOfAccounts('holder.account')} LIMIT ? OFFSET ?`;
  const values = perOwner ? [book.chaincode, end, book.id] : [end, book.id, only ?? first];
  const rows = book.db.all(sql, ...values, limit + 1, skipped) as [string, number, ...Totals][];
  const items = rows
    .slice(0, limit)
    .map(([asset, row, amount, paid, received]) =>
      Object.assign(
        { account: selection.account(row), asset, amount, paid, received },
        paidToSelf(selection, asset, row),
      ),
    );
  const following = rows[limit]?.[0];
  const passed = items.filter(({ asset }) => asset === following).length + (following === first ? skipped : 0);
  const next = following === undefined ? null : writeCursor([selection.lastBlock, following, passed]);
  return { ...selection.coverage('balances', { kind: 'unexplained', count: countDiffering(selection) }), items, next };
}
