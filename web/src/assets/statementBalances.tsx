import type { Statement } from '#ledger/assets/answers.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { hasCertainFigures } from '#ledger/wording/certainty.ts';
import { AssetLink, Sum, Table } from './assetParts.tsx';
import { CountOf, FigureCell } from './certainty.tsx';
import { assetTexts } from './texts.ts';

export type StatementFigures = Statement['assets'][number];

interface Props {
  readonly of: StatementFigures;
  readonly statement: Statement;
}

export function Balances({ of, statement }: Props) {
  return (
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
  );
}

/** The balances of an account that has several assets. */
export const BalanceTable = ({ statement }: Pick<Props, 'statement'>) => (
  <Table columns={['asset', 'opening', 'in', 'out', 'closing', 'reconciliation']}>
    {statement.assets.map((one) => (
      <tr key={one.asset}>
        <td className="wrapping">
          <AssetLink asset={one.asset} />
        </td>
        <FigureCell of={one.opening} answer={statement} />
        <FigureCell of={one.in.amount} answer={statement} />
        <FigureCell of={one.out.amount} answer={statement} />
        <FigureCell of={one.closing} answer={statement} />
        <td>
          <LedgerBalance of={one} statement={statement} />
        </td>
      </tr>
    ))}
  </Table>
);

function LedgerBalance({ of: { closing, ledgerBalance }, statement }: Props) {
  const text = assetTexts.useText();
  if (ledgerBalance === null) {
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
