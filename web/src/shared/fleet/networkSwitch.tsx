import { Dropdown } from 'antd';
import { useLocation } from 'react-router';
import { withBasePath } from '../model/basePath.ts';
import { networkAddress } from './networkAddress.ts';
import { networkTitle } from './networkTitle.ts';
import { samePage } from './samePage.ts';
import { networksTexts } from './texts.ts';
import { useCurrentNetwork, useNetworks } from './useNetworks.ts';

/** The name of the shown network, with links to the others. Renders nothing if the server has only an unnamed network. */
export function NetworkSwitch({ isComparison = false }: { readonly isComparison?: boolean }) {
  const text = networksTexts.useText();
  const { pathname, search } = useLocation();
  const current = useCurrentNetwork();
  const { data: { items } = { items: [] } } = useNetworks();
  const known = isComparison ? text('all') : current === undefined ? nameInAddress() : networkTitle(current);
  if (items.length < 2) {
    return known === '' || current?.name === null ? null : <strong className="network-name">{known}</strong>;
  }
  const name = known || text('all');
  const page = isComparison ? '/' : samePage(pathname, search);
  const others = items.map((network) => ({
    key: network.path,
    label: (
      // Loads the page again, so that nothing of one network remains on the pages of another.
      <a
        href={withBasePath(network.path + page)}
        aria-current={network === current && !isComparison ? 'page' : undefined}
      >
        {networkTitle(network)}
        {network.state === 'failed' && <span className="bad-text"> ({text('failed')})</span>}
      </a>
    ),
  }));
  return (
    <Dropdown
      trigger={['click']}
      menu={{
        className: 'network-menu',
        items: [
          { key: 'compare', label: <a href={withBasePath('/networks')}>{text('compare')}</a> },
          { type: 'divider' },
          ...others,
        ],
      }}
    >
      <button type="button" className="network-name" aria-label={text('change', { name })}>
        {name}
      </button>
    </Dropdown>
  );
}

/** Used until the title is known. */
const nameInAddress = (): string => networkAddress().slice('/networks/'.length);
