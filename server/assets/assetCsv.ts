import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import type { Coverage, Holder, Statement, Transfer } from '#ledger/assets/answers.ts';
import { sidesOf } from '#ledger/assets/statementEntries.ts';
import type { Account } from '#ledger/names/account.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { caveatsOf, hasCertainFigures } from '#ledger/wording/certainty.ts';

/** The cells of a row by their headings. */
export type Row = Readonly<Record<string, string | number | null | undefined>>;
type Pages<Item> = AsyncIterable<readonly Item[]> | Iterable<readonly Item[]>;

export interface Listed<Item> {
  readonly coverage: Coverage;
  readonly pages: Pages<Item>;
}

export interface Table<Item> {
  readonly headings: readonly string[];
  /** Further headings that only a file has, because their cells are long. */
  readonly details: readonly string[];
  /** Headings that only some files have. They come last, because programs read the columns by position. */
  readonly further?: readonly string[];
  /** Whether its rows come from `transferRow`. */
  readonly hasTransfers?: true;
  readonly rowsOf: (item: Item) => Row | readonly Row[];
}

export const ACCOUNT_DETAILS = ['Account identity', 'Account ID'];

/** The time by which a transfer belongs to a period, if that is not its client's timestamp. */
export const COUNTS_AT = 'Counts at (UTC)';

export const accountCells = (role: string, account: Account | null): Row =>
  account === null
    ? {}
    : { [role]: accountLabel(account), [`${role} identity`]: account.identity, [`${role} ID`]: account.id };

export const transferRow = ({ block, time, blockTime, txId, signer, from, to, asset, amount }: Transfer): Row => ({
  Type: from === null ? 'mint' : to === null ? 'burn' : 'payment',
  Block: block,
  'Time (UTC)': time,
  [COUNTS_AT]: blockTime,
  'Transaction ID': txId,
  Asset: asset,
  Amount: amount,
  ...accountCells('Signer', signer),
  ...accountCells('Payer', from),
  ...accountCells('Payee', to),
});

/** The blocks that a question by date covers. Any other question has no such cells. */
export function periodCells({ firstBlock, lastBlock, dating }: Coverage): Row {
  const hasBlocks = firstBlock <= lastBlock;
  return dating === undefined
    ? {}
    : {
        'First block': hasBlocks ? firstBlock : null,
        'Last block': hasBlocks ? lastBlock : null,
        'Dated by': dating.by,
        'Ledger ends (UTC)': dating.lastBlockAt,
      };
}

/** What each row says about the whole answer. Programs read the columns by position, so those that only some files have come last. */
const coverageCells = (coverage: Coverage): Row => ({
  Channel: coverage.channel,
  Chaincode: coverage.chaincode,
  Mapping: coverage.mapping.name,
  ...periodCells(coverage),
  ...(!hasCertainFigures(coverage) && { Complete: 'no' }),
});

/** A saved mapping can be changed under its name. Its time tells the versions in the journal apart. */
const savedCells = ({ mapping: { saved } }: Coverage): Row =>
  saved === undefined ? {} : { 'Mapping saved by': saved.by, 'Mapping saved (UTC)': saved.at };

/** Each caveat has a row below the headings, so that a file never looks complete when it is not. */
export async function* csvParts<Item>(table: Table<Item>, { coverage, pages }: Listed<Item>): AsyncGenerator<string> {
  const [shared, saved] = [coverageCells(coverage), savedCells(coverage)];
  const hasTransfersByDate = coverage.dating !== undefined && table.hasTransfers === true;
  const headings = [
    ...table.headings,
    ...table.details,
    ...Object.keys(shared),
    ...(hasTransfersByDate ? [COUNTS_AT] : []),
    ...Object.keys(saved),
    ...(table.further ?? []),
  ];
  const line = (row: Row) => csvLine(headings.map((name) => row[name] ?? shared[name] ?? saved[name] ?? null));
  yield BYTE_ORDER_MARK + csvLine(headings);
  yield* caveatsOf(coverage).map(({ en }) => line({ [headings[0]!]: `Incomplete: ${en}` }));
  for await (const page of pages) {
    yield page.flatMap(table.rowsOf).map(line).join('');
  }
}

export const TRANSFER_TABLE: Table<Transfer> = {
  headings: ['Type', 'Block', 'Time (UTC)', 'Transaction ID', 'Signer', 'Payer', 'Payee', 'Asset', 'Amount'],
  details: ['Signer identity', 'Payer identity', 'Payee identity', 'Payer ID', 'Payee ID'],
  hasTransfers: true,
  rowsOf: transferRow,
};

export const holderTable = ({ lastBlock, hasComputedBalances }: Coverage): Table<Holder> => ({
  headings: ['Account', 'Asset', 'Amount', 'Paid', 'Received'],
  details: ['Block', ...ACCOUNT_DETAILS],
  further: hasComputedBalances ? ['Amount is', 'Paid to itself'] : [],
  rowsOf: (one) => ({
    'Amount is': 'computed from transfers',
    'Paid to itself': one.paidToSelf?.amount,
    Block: lastBlock,
    ...accountCells('Account', one.account),
    Asset: one.asset,
    Amount: one.amount,
    Paid: one.paid,
    Received: one.received,
  }),
});

/** The opening balances, the transfers and the closing balances. A different balance in the ledger gets a further row. */
export function statementCsv(statement: Statement, transfers: Pages<Transfer>): AsyncGenerator<string> {
  const { account, assets, firstBlock, lastBlock } = statement;
  const entriesOf = (one: Transfer): Row[] =>
    sidesOf(one, account.id).map((Entry) => Object.assign({ Entry, Balance: one.balance }, transferRow(one)));
  async function* pages(): AsyncGenerator<readonly Row[]> {
    yield assets.map((one) => balanceRow('opening balance', firstBlock, one.asset, one.opening));
    for await (const page of transfers) {
      yield page.flatMap(entriesOf);
    }
    yield assets.map((one) => balanceRow('closing balance', lastBlock, one.asset, one.closing));
    yield assets
      .filter(({ closing, ledgerBalance }) => (ledgerBalance ?? closing) !== closing)
      .map((one) => balanceRow('different balance in the ledger', lastBlock, one.asset, one.ledgerBalance));
  }
  const owner = accountCells('Account', account);
  const table: Table<Row> = {
    headings: ['Entry', 'Account', ...TRANSFER_TABLE.headings, 'Balance'],
    details: [...TRANSFER_TABLE.details, ...ACCOUNT_DETAILS],
    hasTransfers: true,
    rowsOf: (row) => ({ ...row, ...owner }),
  };
  return csvParts(table, { coverage: statement, pages: pages() });
}

const balanceRow = (Entry: string, Block: number, Asset: string, Balance: string | null): Row => ({
  Entry,
  Block,
  Asset,
  Balance,
});
