import type { AssetFigures, AssetOverview } from '#ledger/assets/answers.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { Panel } from '../shared/parts/panel.tsx';
import { AmountCell, AssetLink, Signer, Sum, Table } from './assetParts.tsx';
import { assetTexts } from './texts.ts';

export function Supply({ figures }: { readonly figures: AssetFigures }) {
  const text = assetTexts.useText();
  const { supply, holders, minted, minters, burnt, paid } = figures;
  return (
    <dl className="asset-sums">
      <Sum name="supply" amount={supply}>
        {text('holderCount', { count: holders })}
      </Sum>
      <Sum name="minted" amount={minted.amount}>
        {text('transferCount', minted)}
        {minters.map(({ account, amount }) => (
          <p key={account?.id ?? ''}>
            {assetTexts.rich('mintedBy', { account: <Signer account={account} /> }, { amount: formatDecimal(amount) })}
          </p>
        ))}
      </Sum>
      <Sum name="burnt" amount={burnt.amount}>
        {text('transferCount', burnt)}
      </Sum>
      <Sum name="payments" amount={paid.amount}>
        {text('transferCount', paid)}
      </Sum>
    </dl>
  );
}

/** A row for each asset of a chaincode. There is no total, because different assets cannot be added. */
export function SupplyTable({ overview: { assets, assetCount } }: { readonly overview: AssetOverview }) {
  const text = assetTexts.useText();
  return (
    <Panel title={text('assets')}>
      <Table columns={['asset', 'supply', 'holders', 'minted', 'burnt', 'payments']}>
        {assets.map(({ asset, supply, holders, minted, burnt, paid }) => (
          <tr key={asset}>
            <td className="wrapping">
              <AssetLink asset={asset} />
            </td>
            <AmountCell of={supply} />
            <AmountCell of={holders} />
            <AmountCell of={minted.amount} />
            <AmountCell of={burnt.amount} />
            <AmountCell of={paid.amount} />
          </tr>
        ))}
      </Table>
      {assetCount > assets.length && (
        <p className="pad muted">{text('firstAssets', { shown: assets.length, count: assetCount })}</p>
      )}
    </Panel>
  );
}
