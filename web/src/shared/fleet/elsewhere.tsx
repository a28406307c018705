import { tracePath } from '../api/client.ts';
import type { NetworkSearch } from '../api/types.ts';
import { useApi } from '../api/useApi.ts';
import { withBasePath } from '../model/basePath.ts';
import { shortTxId } from '../model/names.ts';
import { organizationPath, searchPath } from '../model/paths.ts';
import { withToken } from '../model/query.ts';
import { userText } from '../model/userText.ts';
import { networkAddress } from './networkAddress.ts';
import { networkTitle } from './networkTitle.ts';
import { networksTexts } from './texts.ts';
import { serverQueries, useNetworks } from './useNetworks.ts';

/** Finds the networks that know a transaction, an organisation or an identity. */
export function useNetworkSearch(text: string | null) {
  return useApi(
    ['networkSearch', text],
    'searchNetworks',
    { text: text ?? '' },
    { enabled: text !== null && text.length > 1, staleTime: 10_000 },
    serverQueries,
  );
}

/** Links to a network's matches for a search. */
export function NetworkMatches({ found }: { readonly found: NetworkSearch['items'][number] }) {
  const text = networksTexts.useText();
  const { transactions, organizations, identities } = found;
  const path = withBasePath(found.path);
  return (
    <ul className="network-matches">
      {transactions.map(({ channel, txId }) => (
        <li key={`${channel} ${txId}`}>
          <a href={path + tracePath(channel, txId)} title={txId}>
            <code>{shortTxId(txId)}</code>
          </a>{' '}
          {text('inChannel', { channel: userText(channel) })}
        </li>
      ))}
      {organizations.map((msp) => (
        <li key={msp}>
          <a href={path + organizationPath(msp)}>{text('organisation', { name: userText(msp) })}</a>
        </li>
      ))}
      {identities.map((id) => (
        <li key={id}>
          <a href={path + searchPath(withToken('', 'participant', id))}>{userText(id)}</a>
        </li>
      ))}
    </ul>
  );
}

/** Says which other networks have the item that this network lacks. Renders nothing if there is no other network. */
export function Elsewhere({ wanted }: { readonly wanted: string | null }) {
  const text = networksTexts.useText();
  const networks = useNetworks();
  const { data } = useNetworkSearch((networks.data?.items.length ?? 0) > 1 ? wanted : null);
  const others = data?.items.filter(({ path }) => path !== networkAddress()) ?? [];
  // If this network has the item too, the empty result is caused by the other search conditions.
  if (others.length === 0 || others.length < (data?.items.length ?? 0)) {
    return null;
  }
  return (
    <div aria-live="polite">
      <p>{text('elsewhere')}</p>
      {others.map((found) => (
        <div key={found.path}>
          <strong>{networkTitle(found)}</strong>
          <NetworkMatches found={found} />
        </div>
      ))}
    </div>
  );
}
