import type { Statement } from '#ledger/assets/answers.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { AmountCell, AssetLink, Sum, Table } from './assetParts.tsx';
import { assetTexts } from './texts.ts';

export type StatementFigures = Statement['assets'][number];

interface Props {
  readonly of: StatementFigures;
  readonly omissions: Statement['omissions'];
}

export function Balances({ of, omissions }: Props) {
  const text = assetTexts.useText();
  return (
    <dl className="asset-sums">
      <Sum name="opening" amount={of.opening} />
      {(['in', 'out'] as const).map((side) => (
        <Sum key={side} name={side} amount={of[side].amount}>
          {text('transferCount', { count: of[side].count })}
        </Sum>
      ))}
      <Sum name="closing" amount={of.closing}>
        <LedgerBalance of={of} omissions={omissions} />
      </Sum>
    </dl>
  );
}

/** The balances of an account that has several assets. */
export const BalanceTable = ({ assets, omissions }: Pick<Statement, 'assets' | 'omissions'>) => (
  <Table columns={['asset', 'opening', 'in', 'out', 'closing', 'reconciliation']}>
    {assets.map((one) => (
      <tr key={one.asset}>
        <td className="wrapping">
          <AssetLink asset={one.asset} />
        </td>
        <AmountCell of={one.opening} />
        <AmountCell of={one.in.amount} />
        <AmountCell of={one.out.amount} />
        <AmountCell of={one.closing} />
        <td>
          <LedgerBalance of={one} omissions={omissions} />
        </td>
      </tr>
    ))}
  </Table>
);

function LedgerBalance({ of: { closing, ledgerBalance }, omissions }: Props) {
  const text = assetTexts.useText();
  if (ledgerBalance === null) {
    return null;
  }
  // A transaction that is left out may have written a later balance.
  if (omissions.length > 0) {
    return text('lastWritten', { amount: formatDecimal(ledgerBalance) });
  }
  return ledgerBalance === closing ? (
    <span className="good-text">{text('equalsLedger')}</span>
  ) : (
    <span className="bad-text">{text('differsFromLedger', { amount: formatDecimal(ledgerBalance) })}</span>
  );
}
