import { BYTE_ORDER_MARK, csvLine } from '#base/csvLine.ts';
import { cellsOf } from '#base/readCsv.ts';
import { type Decimal, isNegative } from '#ledger/tables/decimal.ts';
import { LIMITS, STATEMENT, type StatementSubject } from '../../format.ts';
import type { Entry } from '../../statement/runningBalances.ts';
import type { Report } from '../report.ts';
import { asCell, isLabelOf } from './cells.ts';

const TRANSFER_HEADINGS = [
  'Type',
  'Time (UTC)',
  'Transaction ID',
  'Amount',
  'Signer',
  'Signer identity',
  'Payer',
  'Payer identity',
  'Payer ID',
  'Payee',
  'Payee identity',
  'Payee ID',
] as const;
const BALANCE_HEADINGS = ['Block', 'Asset', 'Balance', 'Account', 'Account identity', 'Account ID'] as const;
const HEADINGS = ['Entry', ...TRANSFER_HEADINGS, ...BALANCE_HEADINGS, 'Channel', 'Chaincode', 'Mapping'] as const;
/** Only some statements have these columns. Their times are the exporter's word, as its choice of the period's blocks is. */
const FURTHER_HEADINGS = [
  'First block',
  'Last block',
  'Dated by',
  'Ledger ends (UTC)',
  'Counts at (UTC)',
  'Complete',
] as const;
type Cells = Readonly<
  Record<(typeof HEADINGS)[number], string> & Partial<Record<(typeof FURTHER_HEADINGS)[number], string>>
>;

const BALANCES = {
  'opening balance': 'openings',
  'closing balance': 'closings',
  'different balance in the ledger': 'ledgerBalances',
} as const;
const OMISSION = 'Incomplete';
/** As `Decimal` is written. It is longer than any amount, because sums grow. */
const DECIMAL = /^(?:0|-?(?:0(?=\.)|[1-9]\d{0,250})(?:\.\d{0,250}[1-9])?)$/;

/** All texts are cells of the table, which `asCell` may have changed. */
export interface TransferRow extends Entry {
  readonly block: number;
  readonly balance: Decimal;
  readonly cells: Cells;
}

export interface StatementTable extends Record<(typeof BALANCES)[keyof typeof BALANCES], Map<string, Decimal>> {
  mapping: string | undefined;
  readonly transfers: TransferRow[];
  /** The assets whose cell stands for several assets. */
  readonly ambiguous: Set<string>;
  /** The reasons why the exporter calls the statement incomplete. */
  readonly omissions: string[];
}

/** Reads a statement, and checks each row by itself. Null if it is not a table as FTL writes it, which is then reported. */
export function readStatementTable(text: string, subject: StatementSubject, report: Report): StatementTable | null {
  const fail = (why: string): null => {
    report.fail('statement_table', `${STATEMENT} ${why}.`);
    return null;
  };
  const table: StatementTable = {
    mapping: undefined,
    transfers: [],
    ambiguous: new Set(),
    omissions: [],
    openings: new Map(),
    closings: new Map(),
    ledgerBalances: new Map(),
  };
  let headings: readonly string[] | undefined;
  let number = 0;
  for (const line of linesOf(text.startsWith(BYTE_ORDER_MARK) ? text.slice(1) : text)) {
    if (++number > LIMITS.statementRows) {
      report.add(
        'missing',
        'statement',
        `${STATEMENT} has more than the ${LIMITS.statementRows} rows that FTL checks.`,
      );
      return null;
    }
    const cells = cellsOf(line.slice(0, -2), ',');
    // Other programs could read other cells from any other spelling.
    if (cells === undefined || csvLine(cells) !== line || cells.length !== (headings ?? cells).length) {
      return fail(`is not a table as FTL writes it, in row ${number}`);
    }
    if (headings === undefined) {
      headings = cells;
      if (new Set(cells).size < cells.length || !HEADINGS.every((one) => cells.includes(one))) {
        return fail('does not have the columns of a statement');
      }
      for (const heading of new Set(cells).difference(new Set([...HEADINGS, ...FURTHER_HEADINGS]))) {
        report.add('missing', 'statement', `This FTL cannot check the column "${heading}" of ${STATEMENT}.`);
      }
      continue;
    }
    const row = Object.fromEntries(headings.map((heading, at) => [heading, cells[at]])) as Cells;
    const mistake = addRow(table, row, subject, report);
    if (mistake !== null) {
      return fail(`has ${mistake} in row ${number}`);
    }
  }
  return table;
}

/** Yields the rows with their line breaks. A quoted cell can contain further line breaks. */
function* linesOf(text: string): Generator<string> {
  let [start, isQuoted] = [0, false];
  for (let at = 0; at < text.length; at++) {
    isQuoted = isQuoted !== (text[at] === '"');
    if ((text[at] === '\n' && !isQuoted) || at === text.length - 1) {
      yield text.slice(start, at + 1);
      start = at + 1;
    }
  }
}

/** @returns what is wrong with the row, or null */
function addRow(table: StatementTable, row: Cells, subject: StatementSubject, report: Report): string | null {
  const { Entry: entry, Asset: asset, Balance: balance } = row;
  const areEmpty = (headings: readonly (keyof Cells)[]) => headings.every((heading) => row[heading] === '');
  table.mapping ??= row.Mapping;
  if (
    row.Channel !== asCell(subject.channel) ||
    row.Chaincode !== asCell(subject.namespace) ||
    row.Mapping !== table.mapping
  ) {
    return 'another channel, chaincode or mapping';
  }
  const [first, last] = [String(subject.firstBlock), String(subject.lastBlock)];
  if ((row['First block'] ?? first) !== first || (row['Last block'] ?? last) !== last) {
    return 'other blocks than the period';
  }
  if (areEmpty(TRANSFER_HEADINGS) && areEmpty(BALANCE_HEADINGS)) {
    if (entry.startsWith(OMISSION)) {
      table.omissions.push(entry);
    } else {
      report.add('missing', 'statement', `This FTL cannot check the row "${entry}" of ${STATEMENT}.`);
    }
    return null;
  }
  if (row['Account ID'] !== asCell(subject.account) || asset !== asCell(subject.asset ?? asset)) {
    return 'another account or asset';
  }
  const roles = ['Account', 'Payer', 'Payee'] as const;
  if (!roles.every((role) => isLabelOf(row[role], row[`${role} ID`], row[`${role} identity`]))) {
    return 'a name that does not belong to its ID';
  }
  if (!DECIMAL.test(balance)) {
    return 'a balance that is not a number';
  }
  if (entry === 'in' || entry === 'out') {
    return addTransfer(table, row);
  }
  const list = Object.entries(BALANCES).find(([name]) => name === entry)?.[1];
  if (list === undefined || !areEmpty(TRANSFER_HEADINGS) || row.Block !== (list === 'openings' ? first : last)) {
    return 'an entry that is neither a transfer nor a balance of the period';
  }
  if (table[list].has(asset)) {
    if (!/^'|\uFFFD/.test(asset)) {
      return `a second ${entry} of ${asset}`;
    }
    table.ambiguous.add(asset);
  }
  table[list].set(asset, balance);
  return null;
}

function addTransfer({ transfers }: StatementTable, cells: Cells): string | null {
  const { Amount: amount, 'Payer ID': payer, 'Payee ID': payee } = cells;
  const isIncoming = cells.Entry === 'in';
  if ((isIncoming ? payee : payer) !== cells['Account ID']) {
    return 'a transfer of another account';
  }
  if (cells.Type !== (payer === '' ? 'mint' : payee === '' ? 'burn' : 'payment')) {
    return 'a type that does not fit the payer and the payee';
  }
  if (!DECIMAL.test(amount) || isNegative(amount) || !/^\d{1,15}$/.test(cells.Block)) {
    return 'an amount or a block that is not a number';
  }
  const { 'Transaction ID': txId, Asset: asset, Balance: balance } = cells;
  transfers.push({ txId, block: Number(cells.Block), asset, amount, isIncoming, balance, cells });
  return null;
}
