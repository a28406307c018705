import { useSearchParams } from 'react-router';
import { cannotTell } from '#ledger/wording/certainty.ts';
import { statementPath } from '#trace/pagePaths.ts';
import { type AssetPlace, useAccounts, useAssets } from '../shared/assets/assetQueries.ts';
import { AccountLink, keyed, shownText } from '../shared/assets/transferParts.tsx';
import { userText } from '../shared/model/userText.ts';
import { shownName } from '../shared/names/longNames.tsx';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { assetTexts } from './texts.ts';
import { Redirect } from '../shared/parts/redirect.tsx';

const additionalName = ({ mapping }: AssetPlace) =>
  typeof mapping === 'object' ? mapping.isAdditional && mapping.name : mapping;

/** The items of one mapping of a chaincode, or all. */
export const itemsIn = <Item extends AssetPlace>(
  { items }: { readonly items: readonly Item[] },
  place: AssetPlace | undefined,
) =>
  items.filter(
    (one) =>
      place === undefined ||
      (one.channel === place.channel &&
        one.chaincode === place.chaincode &&
        additionalName(one) === additionalName(place)),
  );

/** Says that no account has a name. Accounts are sought in whole ledgers, so the omissions of these decide whether that is certain. */
export function NoAccount({ name, place }: { readonly name: string; readonly place: AssetPlace | undefined }) {
  const text = assetTexts.useText();
  const query = useAssets('listAssets', { channel: place?.channel });
  if (query.data === undefined) {
    return <PendingPart query={query} paragraph={{ rows: 1 }} />;
  }
  const omissions = itemsIn(query.data, place).flatMap((one) => one.omissions);
  const doubt = cannotTell({ omissions: query.data.isIndexing ? [{ kind: 'indexing' }] : omissions });
  const values = { name: shownName(name), doubt: doubt === null ? '' : shownText(doubt) };
  return <output>{text(doubt === null ? 'noAccount' : 'accountInDoubt', values)}</output>;
}

/** Opens the statement of the account that the parameter `name` means, or offers all accounts with that name. */
export function AccountFinder({ place }: { readonly place?: AssetPlace }) {
  const text = assetTexts.useText();
  const name = useSearchParams()[0].get('name') ?? '';
  const query = useAccounts(name);
  if (query.data === undefined) {
    return name === '' ? null : <PendingPart query={query} paragraph={{ rows: 1 }} />;
  }
  const found = itemsIn(query.data, place);
  const [first] = found;
  if (first === undefined) {
    return <NoAccount name={name} place={place} />;
  }
  if (found.length === 1) {
    return <Redirect to={statementPath(first, first.account.id)} />;
  }
  return (
    <div className="account-choice">
      <output>{text('whichAccount')}</output>
      {keyed(found).map(({ item, key }) => (
        <p key={key}>
          <AccountLink account={item.account} place={item} />{' '}
          {userText([item.chaincode, item.mapping ?? [], item.channel].flat().join(' · '))}
        </p>
      ))}
    </div>
  );
}
