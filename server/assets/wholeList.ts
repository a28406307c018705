import type { z } from 'zod';
import { giveWay } from '#base/priority.ts';
import type { Coverage, Holder, Transfer } from '#ledger/assets/answers.ts';
import type { AssetReader, HolderQuery, TransferQuery } from '#ledger/assets/assetReader.ts';
import { type Listed, statementCsv } from './assetCsv.ts';
import { withAccountId } from './chooseAccount.ts';
import type { StatementQuery } from './schemas.ts';

const PAGE_SIZE = 1000;

type Page<Item> = Coverage & { readonly items: readonly Item[]; readonly next: string | null };

/** All matching transfers, by default in the order of the ledger. With a `limit`, only that many. */
export const allTransfers = (assets: AssetReader, query: TransferQuery): Listed<Transfer> =>
  wholeList(query.limit, (paging) => assets.transfers({ ...query, order: query.order ?? 'asc', ...paging }));

export const allHolders = (assets: AssetReader, query: HolderQuery): Listed<Holder> =>
  wholeList(query.limit, (paging) => assets.holders({ ...query, ...paging }));

/** An account's statement, and the parts of its CSV file, which has all its transfers. */
export function statementTable(assets: AssetReader, query: z.output<typeof StatementQuery>) {
  const asked = withAccountId(assets, query);
  const statement = assets.statement(asked.account, asked);
  return { statement, parts: statementCsv(statement, allTransfers(assets, asked).pages) };
}

/** The first page is read at once, so that its errors and omissions are known before any output begins. */
function wholeList<Item>(
  limit: number | undefined,
  read: (paging: { limit: number; cursor?: string; block?: number }) => Page<Item>,
): Listed<Item> {
  const { items, next, ...coverage } = read({ limit: limit ?? PAGE_SIZE });
  const isCut = limit !== undefined && next !== null;
  async function* pages() {
    yield items;
    for (let cursor = isCut ? null : next; cursor !== null; ) {
      await giveWay();
      // The block is fixed, because new blocks would move holders from one page to another.
      const page = read({ limit: PAGE_SIZE, cursor, block: coverage.lastBlock });
      yield page.items;
      cursor = page.next;
    }
  }
  return { coverage: isCut ? cutAt(coverage, limit) : coverage, pages: pages() };
}

/** Marks an answer that lists only its first items. */
export const cutAt = (coverage: Coverage, count: number): Coverage => ({
  ...coverage,
  omissions: [...coverage.omissions.filter(({ kind }) => kind !== 'limit'), { kind: 'limit', count }],
});
