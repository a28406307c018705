import type { AssetOverview } from '#ledger/assets/answers.ts';
import { useAssets } from '../shared/assets/assetQueries.ts';
import { PendingPage } from '../shared/parts/states.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { AccountFinder } from './accountFinder.tsx';
import { AddressForm } from './addressForm.tsx';
import { AssetHead } from './assetHead.tsx';
import { Reconciliation } from './assetParts.tsx';
import { AssetsFrame } from './assetsFrame.tsx';
import { Discrepancies } from './discrepancies.tsx';
import { Holders } from './holders.tsx';
import { BurntItems, ItemPath, Owners } from './items.tsx';
import { Patterns } from './patterns.tsx';
import { useScope } from './scope.ts';
import { Supply, SupplyTable } from './supply.tsx';
import { Transfers } from './transfers.tsx';

/** `/assets/:channel/:chaincode?asset=…&block=…`: supply, holders, patterns and transfers. */
export const AssetPage = () => (
  <AssetsFrame>
    <Overview />
  </AssetsFrame>
);

function Overview() {
  const scope = useScope();
  const query = useAssets<AssetOverview>('/overview', scope);
  usePageTitle(`FTL: ${scope.chaincode}`);
  const overview = query.data;
  if (overview === undefined) {
    return <PendingPage query={query} />;
  }
  const shown = { scope, overview };
  const isItems = overview.mapping.kind === 'items';
  const isSeveral = overview.assets.length > 1;
  const [first] = overview.assets;
  return (
    <>
      <AssetHead scope={scope} coverage={overview} actions={<Reconciliation of={overview} />}>
        {!isItems && !isSeveral && first !== undefined && <Supply figures={first} overview={overview} />}
        <div className="header-line">
          <AddressForm fields={[(isSeveral || scope.asset !== undefined) && 'asset', 'block']} button="show" />
          <div className="actions">
            <AddressForm fields={['name']} button="find" />
          </div>
        </div>
        <AccountFinder place={scope} />
      </AssetHead>
      {(overview.reconciliation?.differing ?? 0) > 0 && <Discrepancies {...shown} />}
      {!isItems && isSeveral && <SupplyTable overview={overview} />}
      {isItems && scope.asset !== undefined && <ItemPath {...shown} />}
      <div className="asset-columns">
        {isItems ? <Owners {...shown} /> : <Holders {...shown} />}
        <div className="stack">
          {isItems && scope.asset === undefined && <BurntItems {...shown} />}
          <Patterns {...shown} />
        </div>
      </div>
      <Transfers {...shown} />
    </>
  );
}
