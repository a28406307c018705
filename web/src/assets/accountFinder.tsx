import { useSearchParams } from 'react-router';
import { statementPath } from '#trace/pagePaths.ts';
import type { AssetAccountList } from '../../../server/assets/schemas.ts';
import { type AssetPlace, useAccounts } from '../shared/assets/assetQueries.ts';
import { AccountLink, keyed } from '../shared/assets/transferParts.tsx';
import { userText } from '../shared/model/userText.ts';
import { PendingPart } from '../shared/parts/inlineError.tsx';
import { assetTexts } from './texts.ts';
import { Redirect } from '../shared/parts/redirect.tsx';

export const accountsIn = ({ items }: AssetAccountList, place: AssetPlace | undefined) =>
  items.filter(
    ({ channel, chaincode }) => place === undefined || (channel === place.channel && chaincode === place.chaincode),
  );

/** Opens the statement of the account that the parameter `name` means, or offers all accounts with that name. */
export function AccountFinder({ place }: { readonly place?: AssetPlace }) {
  const text = assetTexts.useText();
  const name = useSearchParams()[0].get('name') ?? '';
  const query = useAccounts(name);
  if (query.data === undefined) {
    return name === '' ? null : <PendingPart query={query} paragraph={{ rows: 1 }} />;
  }
  const found = accountsIn(query.data, place);
  const [first] = found;
  if (first === undefined) {
    return <output>{text(query.data.isIndexing ? 'indexing' : 'noAccount', { name: userText(name) })}</output>;
  }
  if (found.length === 1) {
    return <Redirect to={statementPath(first, first.account.id)} />;
  }
  return (
    <div className="account-choice">
      <output>{text('whichAccount')}</output>
      {keyed(found).map(({ item, key }) => (
        <p key={key}>
          <AccountLink account={item.account} place={item} /> {userText(`${item.chaincode} · ${item.channel}`)}
        </p>
      ))}
    </div>
  );
}
