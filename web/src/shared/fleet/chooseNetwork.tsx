import { useLocation } from 'react-router';
import { withBasePath } from '../model/basePath.ts';
import { networkTitle } from './networkTitle.ts';
import { samePage } from './samePage.ts';
import { networksTexts } from './texts.ts';
import { useNetworks } from './useNetworks.ts';

/** Links to the same page in each network, for a URL that belongs to no network. */
export function ChooseNetwork() {
  const text = networksTexts.useText();
  const { pathname, search } = useLocation();
  const { data: { items } = { items: [] } } = useNetworks();
  return (
    <>
      <p>{text('choose')}</p>
      <ul>
        {items.map((network) => (
          <li key={network.path}>
            <a href={withBasePath(network.path + samePage(pathname, search))}>{networkTitle(network)}</a>
          </li>
        ))}
      </ul>
    </>
  );
}
