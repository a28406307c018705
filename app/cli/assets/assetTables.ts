import type {
  AssetFigures,
  AssetOverview,
  Counterparty,
  Discrepancy,
  FlowStep,
  Pattern,
  Statement,
} from '#ledger/assets/answers.ts';
import { accountLabel } from '#ledger/names/accountLabel.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { cannotTell, caveatsOf, hasCertainFigures, reconciliationBasis } from '#ledger/wording/certainty.ts';
import {
  ACCOUNT_DETAILS,
  accountCells,
  periodCells,
  type Row,
  type Table,
  TRANSFER_TABLE,
  transferRow,
} from '#server/assets/assetCsv.ts';
import { withDoubts } from './printList.ts';

export const CHAINCODE_HEADINGS = [
  'Channel',
  'Chaincode',
  'Mapping',
  'Kind',
  'Assets',
  'Transfers',
  'Differing',
  'Complete',
];

export const chaincodeRow = (one: AssetOverview): Row => ({
  Channel: one.channel,
  Chaincode: one.chaincode,
  Mapping: one.mapping.name,
  Kind: one.mapping.kind,
  Assets: one.assetCount,
  Transfers: one.transferCount,
  Differing: one.reconciliation?.differing,
  Complete: caveatsOf(one).length === 0 ? 'yes' : 'no',
  ...periodCells(one),
});

export const drawnChaincodeRow = (one: AssetOverview): Row => {
  const row = withDoubts(
    { ...chaincodeRow(one), Explains: one.fit && `${one.fit.explained} of ${one.fit.transactions}` },
    ['Assets', 'Transfers'],
    one,
  );
  return row['Differing'] === 0 && cannotTell(reconciliationBasis(one)) !== null
    ? { ...row, Differing: 'unknown' }
    : row;
};

const minterText = ({ account, amount }: Counterparty) =>
  `${account === null ? 'anonymous' : accountLabel(account)} ${formatDecimal(amount)}`;

export const FIGURES_TABLE: Table<AssetFigures> = {
  headings: ['Asset', 'Supply', 'Holders', 'Payments', 'Paid', 'Burnt', 'Minted', 'Minted by'],
  details: [],
  rowsOf: ({ asset, supply, holders, paid, minted, burnt, minters }) => ({
    Asset: asset,
    Supply: supply,
    Holders: holders,
    Payments: paid.count,
    Paid: paid.amount,
    Burnt: burnt.amount,
    Minted: minted.amount,
    'Minted by': minters.map(minterText).join('; '),
  }),
};

export const STATEMENT_HEADINGS = ['Entry', 'Transfers', 'Amount'];

export function statementRows(one: Statement['assets'][number], statement: Statement): Row[] {
  const figures = (Entry: string, Amount: string | null, Transfers: number | '' = '') =>
    withDoubts({ Entry, Transfers, Amount }, ['Transfers', 'Amount'], statement);
  const side = (
    title: string,
    word: string,
    ofNobody: string,
    { count, amount, counterparties, others }: typeof one.in,
  ) => [
    figures(title, amount, count),
    ...counterparties.map((party) => ({
      Entry: party.account === null ? `  ${ofNobody}` : `  ${word} ${accountLabel(party.account)}`,
      Transfers: party.count,
      Amount: party.amount,
    })),
    ...(others.count === 0
      ? []
      : [{ Entry: `  ${word} other accounts (${others.accounts})`, Transfers: others.count, Amount: others.amount }]),
  ];
  const differs = (one.ledgerBalance ?? one.closing) !== one.closing;
  const computed = statement.hasComputedBalances ? ', computed' : '';
  return [
    figures(`Opening balance${computed}`, one.opening),
    ...side('In', 'from', 'minted', one.in),
    ...side('Out', 'to', 'burnt', one.out),
    figures(`Closing balance${computed}`, one.closing),
    ...(differs
      ? [
          figures(
            hasCertainFigures(statement) ? 'Different balance in the ledger' : 'Last known balance in the ledger',
            one.ledgerBalance,
          ),
        ]
      : []),
  ];
}

export const flowTable = (isBack: boolean): Table<FlowStep & { readonly step: number }> => ({
  headings: ['Step', 'Payer', 'Payee', 'Asset', 'Amount', 'Transfers', 'Transaction ID', 'At'],
  details: ['Path', 'Payer ID', 'Payee ID'],
  rowsOf({ step, account, flows, more, isProven }) {
    const [own, other, nobody] = isBack ? ['Payee', 'Payer', '(mint)'] : ['Payer', 'Payee', '(burn)'];
    const shared = { Step: step, Path: isProven ? 'proven' : 'possible', ...accountCells(own, account) };
    const rowOf = (flow: FlowStep['flows'][number]): Row => ({
      ...shared,
      [other]: nobody,
      ...accountCells(other, flow.account),
      Asset: flow.asset,
      Amount: flow.amount,
      Transfers: flow.count,
      'Transaction ID': flow.txId,
      At: flow.at,
    });
    return flows.map(rowOf).concat(more === 0 ? [] : { ...shared, [other]: `(${more} more)` });
  },
});

export const PATTERN_TABLE: Table<Pattern & { readonly number: number }> = {
  headings: ['Pattern', 'Block', 'Transaction ID', 'Payer', 'Payee', 'Asset', 'Amount'],
  details: TRANSFER_TABLE.details,
  hasTransfers: true,
  rowsOf({ number, kind, count, transfers }) {
    const part = count > transfers.length ? ` (first ${transfers.length} of ${count})` : '';
    return transfers.map((one) => Object.assign({ Pattern: `${number}: ${kind}${part}` }, transferRow(one)));
  },
};

export const DISCREPANCY_TABLE: Table<Discrepancy> = {
  headings: ['Block', 'Time (UTC)', 'Transaction ID', 'Account', 'Asset', 'Claimed', 'Written'],
  details: ACCOUNT_DETAILS,
  rowsOf: ({ block, time, txId, account, asset, claimed, written }) => ({
    Block: block,
    'Time (UTC)': time,
    'Transaction ID': txId,
    ...accountCells('Account', account),
    Asset: asset,
    Claimed: claimed,
    Written: written,
  }),
};
