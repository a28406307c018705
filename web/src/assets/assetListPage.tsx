import { Link } from 'react-router';
import type { AssetOverview } from '#ledger/assets/answers.ts';
import { fitText } from '#ledger/assets/fitText.ts';
import { formatDecimal } from '#ledger/tables/decimal.ts';
import { omissionText } from '#ledger/tables/omissionText.ts';
import { unmappedTexts } from '#ledger/wording/unmappedText.ts';
import { assetPath } from '#trace/pagePaths.ts';
import type { AssetList } from '../../../server/assets/schemas.ts';
import { NewMappingLink } from './mappings/mappingLinks.tsx';
import { useAssets } from '../shared/assets/assetQueries.ts';
import { shownText } from '../shared/assets/transferParts.tsx';
import { useWording } from '../shared/i18n/i18n.ts';
import { userText } from '../shared/model/userText.ts';
import { Doubts } from '../shared/parts/doubts.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { Notice, PendingPage } from '../shared/parts/states.tsx';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { withCode } from '../shared/parts/withCode.tsx';
import { AccountFinder } from './accountFinder.tsx';
import { AddressForm } from './addressForm.tsx';
import { RefreshButton } from './assetHead.tsx';
import { Reconciliation, Table } from './assetParts.tsx';
import { AssetsFrame } from './assetsFrame.tsx';
import { Figure, FigureCell } from './certainty.tsx';
import { SelfPaymentMark } from './selfPayments.tsx';
import { countsRecords } from './model/countsRecords.ts';
import { assetTexts } from './texts.ts';

/** `/assets?name=…`: the chaincodes that have assets. */
export const AssetListPage = () => (
  <AssetsFrame>
    <Chaincodes />
  </AssetsFrame>
);

function Chaincodes() {
  const text = assetTexts.useText();
  const query = useAssets('listAssets', {});
  const { language } = useWording();
  const doubtsOf = ({ chaincode, channel, omissions }: AssetOverview) =>
    omissions.map((one) => `${userText(`${chaincode} (${channel})`)}: ${omissionText(one)[language]}`);
  usePageTitle(`FTL: ${text('assets')}`);
  if (query.data === undefined) {
    return <PendingPage query={query} />;
  }
  const { items, unmapped, isIndexing } = query.data;
  if (items.length === 0) {
    return isIndexing ? (
      <Notice symbol="⇣" title={text('indexing')} />
    ) : (
      <Notice symbol="∅" title={text('noAssets')}>
        {unmapped.length > 0 ? <Unmapped chaincodes={unmapped} /> : <p>{withCode(text('contentsOff'))}</p>}
        <RefreshButton />
      </Notice>
    );
  }
  return (
    <>
      <section className="panel pad stack">
        <div className="header-line">
          <h1>{text('assets')}</h1>
          <span className="muted">{text(isIndexing ? 'indexing' : 'purpose')}</span>
          <span className="actions">
            <RefreshButton />
          </span>
        </div>
        <AddressForm fields={['name']} button="find" />
        <AccountFinder />
        <Doubts items={items.flatMap(doubtsOf)} />
      </section>
      <section className="panel">
        <Table columns={['chaincode', 'channel', 'kind', 'assets', 'supply', 'transfers', 'reconciliation']}>
          {items
            .toSorted((a, b) => b.transferCount - a.transferCount)
            .map((one) => (
              <ChaincodeRow key={assetPath(one)} overview={one} />
            ))}
        </Table>
      </section>
      {unmapped.length > 0 && (
        <Panel title={text('unmapped')} className="pad">
          <Unmapped chaincodes={unmapped} />
        </Panel>
      )}
    </>
  );
}

function ChaincodeRow({ overview }: { readonly overview: AssetOverview }) {
  const text = assetTexts.useText();
  const { chaincode, channel, mapping, fit, assets, assetCount } = overview;
  const only = assetCount === 1 && mapping.kind !== 'items' ? assets[0] : undefined;
  return (
    <tr>
      <td>
        <Link to={assetPath(overview)}>
          {userText(chaincode)}
          {mapping.isAdditional && ` / ${mapping.name}`}
        </Link>
      </td>
      <td>{userText(channel)}</td>
      <td>
        {text(mapping.kind)} <span className="muted">{mapping.name}</span>{' '}
        {fit !== undefined && (
          <small className="muted" title={shownText(fitText(fit))}>
            {text('explains', {
              explained: formatDecimal(String(fit.explained)),
              transactions: formatDecimal(String(fit.transactions)),
            })}
          </small>
        )}
      </td>
      <td className="number">
        <Figure of={assetCount} answer={overview} />
        {countsRecords(mapping) && <small className="muted"> {text('ownedRecords')}</small>}
      </td>
      {only === undefined ? (
        <td className="number">–</td>
      ) : (
        <td className="number">
          <Figure of={only.supply} answer={overview} />
          {overview.hasComputedBalances && <small className="muted"> {text('computed')}</small>}
          <SelfPaymentMark place={overview} paidToSelf={only.paidToSelf} />
        </td>
      )}
      <FigureCell of={overview.transferCount} answer={overview} />
      <td className="wrapping" data-column="reconciliation">
        <Reconciliation of={overview} isNamed />
      </td>
    </tr>
  );
}

function Unmapped({ chaincodes }: { readonly chaincodes: AssetList['unmapped'] }) {
  return (
    <>
      {unmappedTexts(chaincodes)
        .map(shownText)
        .map((words) => (
          <p key={words}>{withCode(words)}</p>
        ))}
      {chaincodes.map((place) => (
        <p key={assetPath(place)}>
          <NewMappingLink place={place} />
        </p>
      ))}
    </>
  );
}
