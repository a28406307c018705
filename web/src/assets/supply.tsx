import type { AssetFigures, AssetOverview } from '#ledger/assets/answers.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { Panel } from '../shared/parts/panel.tsx';
import { Signer } from '../shared/assets/transferCells.tsx';
import { AssetLink, Sum, Table } from './assetParts.tsx';
import { CountOf, FigureCell } from './certainty.tsx';
import { SelfPaymentMark, SelfPayments } from './selfPayments.tsx';
import { assetTexts } from './texts.ts';

export function Supply({ figures, overview }: { readonly figures: AssetFigures; readonly overview: AssetOverview }) {
  const { supply, holders, minted, minters, burnt, paid } = figures;
  return (
    <>
      {' '}
      <dl className="asset-sums">
        <Sum name="supply" of={supply} answer={overview}>
          <CountOf name="holder" count={holders} answer={overview} />
        </Sum>
        <Sum name="minted" of={minted.amount} answer={overview}>
          <CountOf name="transfer" count={minted.count} answer={overview} />
          {minters.map(({ account, amount }) => (
            <p key={account?.id ?? ''}>
              {assetTexts.rich(
                'mintedBy',
                { account: <Signer account={account} /> },
                { amount: formatDecimal(amount) },
              )}
            </p>
          ))}
        </Sum>
        <Sum name="burnt" of={burnt.amount} answer={overview}>
          <CountOf name="transfer" count={burnt.count} answer={overview} />
        </Sum>
        <Sum name="payments" of={paid.amount} answer={overview}>
          <CountOf name="transfer" count={paid.count} answer={overview} />
        </Sum>
      </dl>
      <SelfPayments place={overview} paidToSelf={figures.paidToSelf} />
    </>
  );
}

/** A row for each asset of a chaincode. There is no total, because different assets cannot be added. */
export function SupplyTable({ overview }: { readonly overview: AssetOverview }) {
  const text = assetTexts.useText();
  const { assets, assetCount } = overview;
  return (
    <Panel title={text('assets')}>
      <Table answer={overview} columns={['asset', 'supply', 'holders', 'minted', 'burnt', 'payments']}>
        {assets.map(({ asset, supply, holders, minted, burnt, paid, paidToSelf }) => (
          <tr key={asset}>
            <td className="wrapping">
              <AssetLink asset={asset} />
              <SelfPaymentMark place={overview} paidToSelf={paidToSelf} />
            </td>
            <FigureCell of={supply} answer={overview} />
            <FigureCell of={holders} answer={overview} />
            <FigureCell of={minted.amount} answer={overview} />
            <FigureCell of={burnt.amount} answer={overview} />
            <FigureCell of={paid.amount} answer={overview} />
          </tr>
        ))}
      </Table>
      {assetCount > assets.length && (
        <p className="pad muted">{text('firstAssets', { shown: assets.length, count: assetCount })}</p>
      )}
    </Panel>
  );
}
