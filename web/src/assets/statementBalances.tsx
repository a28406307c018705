import type { Statement } from '#ledger/assets/answers.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { hasCertainFigures } from '#ledger/wording/certainty.ts';
import { AssetLink, Sum, Table } from './assetParts.tsx';
import { CountOf, FigureCell } from './certainty.tsx';
import { SelfPaymentMark, SelfPayments } from './selfPayments.tsx';
import { countsRecords } from './model/countsRecords.ts';
import { assetTexts } from './texts.ts';

export type StatementFigures = Statement['assets'][number];

interface Props {
  readonly of: StatementFigures;
  readonly statement: Statement;
}

export function Balances({ of, statement }: Props) {
  return (
    <>
      {' '}
      <dl className="asset-sums">
        <Sum name="opening" of={of.opening} answer={statement} />
        {(['in', 'out'] as const).map((side) => (
          <Sum key={side} name={side} of={of[side].amount} answer={statement}>
            <CountOf name="transfer" count={of[side].count} answer={statement} />
          </Sum>
        ))}
        <Sum name="closing" of={of.closing} answer={statement}>
          <LedgerBalance of={of} statement={statement} />
        </Sum>
      </dl>
      <SelfPayments place={statement} account={statement.account} paidToSelf={of.paidToSelf} />
    </>
  );
}

/** The balances of an account that has several assets. */
export function BalanceTable({ statement }: Pick<Props, 'statement'>) {
  const isCompared = statement.assets.some((of) => hasComparison({ of, statement }));
  return (
    <Table
      answer={statement}
      columns={[
        countsRecords(statement.mapping) ? 'record' : 'asset',
        'opening',
        'in',
        'out',
        'closing',
        isCompared && 'reconciliation',
      ]}
    >
      {statement.assets.map((one) => (
        <tr key={one.asset}>
          <td className="wrapping">
            <AssetLink asset={one.asset} />
            <SelfPaymentMark place={statement} paidToSelf={one.paidToSelf} />
          </td>
          <FigureCell of={one.opening} answer={statement} />
          <FigureCell of={one.in.amount} answer={statement} />
          <FigureCell of={one.out.amount} answer={statement} />
          <FigureCell of={one.closing} answer={statement} />
          {isCompared && (
            <td>
              <LedgerBalance of={one} statement={statement} />
            </td>
          )}
        </tr>
      ))}
    </Table>
  );
}

/** Transfers that follow from the holdings add up to them by construction, so only a difference says something. */
const hasComparison = ({ of: { closing, ledgerBalance }, statement }: Props): boolean =>
  ledgerBalance !== null && !(statement.hasDerivedTransfers && ledgerBalance === closing);

function LedgerBalance({ of, statement }: Props) {
  const { closing, ledgerBalance } = of;
  const text = assetTexts.useText();
  if (ledgerBalance === null || !hasComparison({ of, statement })) {
    return null;
  }
  // A transaction that is left out may have written a later balance, and an account without any known write has 0.
  if (!hasCertainFigures(statement)) {
    return ledgerBalance === '0' ? null : text('lastWritten', { amount: formatDecimal(ledgerBalance) });
  }
  return ledgerBalance === closing ? (
    <span className="good-text">{text('equalsLedger')}</span>
  ) : (
    <span className="bad-text">{text('differsFromLedger', { amount: formatDecimal(ledgerBalance) })}</span>
  );
}
