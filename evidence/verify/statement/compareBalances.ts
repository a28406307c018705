import { add, type Decimal, subtract, sum } from '#ledger/tables/decimal.ts';
import { runningBalances } from '../../statement/runningBalances.ts';
import { inSentence, type ProofStatus, transactionName } from '../report.ts';
import { asCell } from './cells.ts';
import type { Comparison } from './comparison.ts';
import type { TransferRow } from './statementTable.ts';

export const totalOf = (rows: readonly TransferRow[], isIncoming: boolean): Decimal =>
  sum(rows.flatMap((row) => (row.isIncoming === isIncoming ? row.amount : [])));

/**
 * Checks that a statement's balances follow from its transfers, and compares them with those that the chaincode wrote.
 * @param mayHaveDiscrepancies whether an honest statement can have other balances than its transfers give, without saying so
 */
export function compareBalances(comparison: Comparison, mayHaveDiscrepancies: boolean): void {
  const { table, report } = comparison;
  const { openings, closings, ledgerBalances } = table;
  // The balances of an incomplete statement may be outdated, or may include transfers that it could not list.
  const contradiction = table.omissions.length > 0 ? 'missing' : 'failed';
  const unexplained = contradiction === 'failed' && mayHaveDiscrepancies ? 'stated' : contradiction;
  const transfers = table.transfers.filter(({ asset }) => !table.ambiguous.has(asset));
  const rowsOf = Map.groupBy(transfers, ({ asset }) => asset);
  for (const asset of new Set([...openings.keys(), ...closings.keys(), ...rowsOf.keys()]).difference(table.ambiguous)) {
    const [opening, closing, rows = []] = [openings.get(asset), closings.get(asset), rowsOf.get(asset)];
    if (opening === undefined || closing === undefined) {
      // A statement has the balances of a limited number of assets.
      const verdict = opening === closing ? contradiction : 'failed';
      report.add(verdict, 'statement_balance', `The statement lacks the opening or closing balance of ${asset}.`);
      continue;
    }
    const expected = subtract(add(opening, totalOf(rows, true)), totalOf(rows, false));
    if (closing !== expected) {
      report.fail(
        'statement_balance',
        `The closing balance of ${asset} is ${closing}, but the opening balance and the transfers give ${expected}.`,
      );
    }
  }
  for (const [asset, balance] of ledgerBalances) {
    report.add(
      unexplained,
      'statement_balance',
      `The statement says that the ledger has ${balance} of ${asset}, which its transfers do not explain.`,
    );
  }
  const running = runningBalances(openings, transfers);
  // Once a balance is off, all later ones are.
  const off = transfers
    .map((row, at) => ({ row, expected: running[at] ?? row.balance }))
    .filter(({ row, expected }) => row.balance !== expected);
  for (const [first] of Map.groupBy(off, ({ row }) => row.asset).values()) {
    const { row, expected } = first!;
    report.add(
      unexplained,
      'statement_balance',
      `${balanceName(row)} is ${row.balance}, but the opening balance and the transfers give ${expected}.`,
    );
  }
  compareWritten(transfers, contradiction, comparison);
}

const balanceName = ({ asset, txId }: TransferRow): string =>
  `The balance of ${asset} after ${inSentence(transactionName(txId))}`;

function compareWritten(transfers: readonly TransferRow[], contradiction: ProofStatus, comparison: Comparison): void {
  const { subject, table, replay, proof, report } = comparison;
  const written = new Map(
    Array.from(replay?.listed.values() ?? []).flatMap(({ txId, block, balances }) =>
      balances.map((one) => [`${asCell(txId)}\0${asCell(one.asset)}`, { ...one, block }] as const),
    ),
  );
  const provedOpenings = new Set<string>();
  const compareOpening = (asset: string, found: Decimal, isAuthentic: boolean, verdict: ProofStatus) => {
    const opening = table.openings.get(asset) ?? found;
    if (opening !== found) {
      report.add(
        verdict,
        'statement_balance',
        `The opening balance of ${asset} is ${opening}, but the ledger had ${found}.`,
      );
    } else if (isAuthentic) {
      provedOpenings.add(asset);
    }
  };
  // Block 0 only defines the channel, so nobody holds anything before block 1.
  for (const asset of subject.firstBlock <= 1 ? table.openings.keys() : []) {
    compareOpening(asset, '0', true, 'failed');
  }
  let proved = 0;
  for (const row of transfers) {
    const { before, after = row.balance, block, writtenIn } = written.get(`${row.txId}\0${row.asset}`) ?? {};
    const isAuthentic = block !== undefined && proof.isAuthentic(block);
    if (after !== row.balance) {
      report.add(
        contradiction,
        'statement_balance',
        `${balanceName(row)} is ${row.balance}, but the chaincode wrote ${after}.`,
      );
    } else if (isAuthentic) {
      proved++;
    }
    // A version from before the period that a transaction of the period read was the current one when the period began.
    if (before !== undefined && writtenIn !== undefined && writtenIn < subject.firstBlock) {
      compareOpening(row.asset, before, isAuthentic && proof.isAuthentic(writtenIn), contradiction);
    }
  }
  if (proved > 0) {
    report.add(
      'proved',
      'statement_balance',
      `The chaincode wrote the balance that the statement shows after ${proved} of its ${table.transfers.length} transfers.`,
    );
  }
  for (const [asset, opening] of table.openings) {
    const [verdict, how] = provedOpenings.has(asset)
      ? (['proved', 'what the ledger had'] as const)
      : (['stated', "the exporter's word"] as const);
    report.addTo(
      verdict,
      'statement_opening',
      `The opening balance of ${asset}, ${opening}, is ${how}.`,
      (count) => `The opening balances of ${count} assets are ${how}.`,
    );
  }
}
