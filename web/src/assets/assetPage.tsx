import { Link, useSearchParams } from 'react-router';
import { MappingForm } from './mappings/mappingForm.tsx';
import { MappingLinks, NewMappingLink } from './mappings/mappingLinks.tsx';
import { useAssets } from '../shared/assets/assetQueries.ts';
import { worthALookPath } from '../shared/model/paths.ts';
import { PendingPage } from '../shared/parts/states.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { AccountFinder } from './accountFinder.tsx';
import { AddressForm } from './addressForm.tsx';
import { AssetHead } from './assetHead.tsx';
import { Reconciliation } from './assetParts.tsx';
import { AssetsFrame } from './assetsFrame.tsx';
import { Discrepancies } from './discrepancies.tsx';
import { Holders } from './holders.tsx';
import { BurntItems, ItemPath, ItemsPerOwner, Owners } from './items.tsx';
import { type Scope, useScope } from './scope.ts';
import { SimilarAssets } from './similarAssets.tsx';
import { Supply, SupplyTable } from './supply.tsx';
import { assetTexts } from './texts.ts';
import { Transfers } from './transfers.tsx';

/** `/assets/:channel/:chaincode?mapping=…&asset=…&block=…`: supply, holders and transfers. With `view`, the form of a mapping. */
export function AssetPage() {
  const scope = useScope();
  const view = useSearchParams()[0].get('view');
  const isForm = view === 'mapping' || view === 'new-mapping';
  return (
    <AssetsFrame>
      {isForm ? (
        <MappingForm
          key={JSON.stringify([view, scope.channel, scope.chaincode, scope.mapping])}
          scope={scope}
          isNew={view === 'new-mapping'}
        />
      ) : (
        <Overview scope={scope} />
      )}
    </AssetsFrame>
  );
}

/** The time range in the page's address. */
const rangeOf = (params: URLSearchParams) =>
  Object.fromEntries(['range', 'from', 'to'].map((name) => [name, params.get(name) ?? undefined]));

function Overview({ scope }: { readonly scope: Scope }) {
  const text = assetTexts.useText();
  const [params] = useSearchParams();
  const { channel, chaincode } = scope;
  const query = useAssets('getAssetOverview', scope);
  usePageTitle(`FTL: ${scope.chaincode}`);
  const overview = query.data;
  if (overview === undefined) {
    return (
      <>
        <PendingPage query={query} />
        {query.error?.problem.code === 'assets_not_found' && (
          <p className="panel pad">
            <NewMappingLink place={scope} />
          </p>
        )}
      </>
    );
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
        <AccountFinder place={overview} />
        <SimilarAssets {...shown} />
        <MappingLinks place={overview} />
      </AssetHead>
      {(overview.reconciliation?.differing ?? 0) > 0 && <Discrepancies {...shown} />}
      {!isItems && isSeveral && <SupplyTable overview={overview} />}
      {isItems && scope.asset !== undefined && <ItemPath {...shown} />}
      {!isItems && <Holders {...shown} />}
      {isItems && scope.asset !== undefined && <Owners {...shown} />}
      {isItems && scope.asset === undefined && (
        <div className="asset-columns">
          <Owners {...shown} />
          <div className="stack">
            <ItemsPerOwner {...shown} />
            <BurntItems {...shown} />
          </div>
        </div>
      )}
      <Transfers {...shown} />
      <p className="panel pad">
        <Link to={worthALookPath({ source: 'payments', channel, chaincode, ...rangeOf(params) })}>
          {text('patterns')}
        </Link>
      </p>
    </>
  );
}
