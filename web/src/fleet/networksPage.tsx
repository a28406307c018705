import { useEffect } from 'react';
import { Link, useSearchParams } from 'react-router';
import { useApi } from '../shared/api/useApi.ts';
import { withBasePath } from '../shared/model/basePath.ts';
import { enterNetwork } from '../shared/fleet/networkAddress.ts';
import { serverQueries } from '../shared/fleet/useNetworks.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { PendingPage } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { FindNetwork } from './findNetwork.tsx';
import { readComparedRange } from './model/ranges.ts';
import { toneOf, worstFirst } from './model/worstFirst.ts';
import { NetworkTable } from './networkTable.tsx';
import { networkTexts } from './texts.ts';
import { serverText } from '../shared/model/serverText.ts';
import { networkTitle } from '../shared/fleet/networkTitle.ts';
import './networks.css';

const EVERY_MS = 10_000;
/** The polling interval while some figures are still missing. */
const SOON_MS = 2000;

/** `/networks`: all networks of this server side by side. Networks that need attention come first. */
export function NetworksPage() {
  const text = networkTexts.useText();
  const [params] = useSearchParams();
  const range = readComparedRange(params);
  const now = useNow(5000);
  const { data, error, refetch } = useApi(
    ['networks', 'compared', range],
    'listNetworks',
    { range },
    {
      refetchInterval: ({ state }) =>
        state.data?.items.some((one) => one.state === 'running' && one.figures === null) ? SOON_MS : EVERY_MS,
    },
    serverQueries,
  );
  const isWall = params.get('wall') === '1';
  const [first] = data?.items ?? [];
  useEffect(() => {
    if (isWall && first !== undefined) {
      enterNetwork(first.path, `/${window.location.search}`);
    }
  }, [isWall, first]);
  usePageTitle(text('pageTitle'));
  if (data === undefined) {
    return <PendingPage query={{ error, refetch }} paragraph={{ rows: 8 }} />;
  }
  const { items } = data;
  const troubled = items.filter((one) => ['bad', 'warn'].includes(toneOf(one))).length;
  const unknown = items.filter((one) => toneOf(one) === 'unknown').length;
  const known = items.flatMap(({ figures }) => figures ?? []);
  const isEmpty = range !== 'all' && known.length > 0 && known.every(({ transactions }) => transactions === 0);
  return (
    <div className="stack networks">
      <div className="networks-head">
        <h1>{text('title')}</h1>
        <p className={troubled > 0 ? 'bad-text' : 'muted'}>
          {text('summary', { count: items.length })}
          {', '}
          {troubled > 0
            ? text('troubled', { count: troubled })
            : unknown > 0
              ? text('someUnknown', { count: unknown })
              : text('allWell')}
        </p>
        <a href={withBasePath('/networks?wall=1')}>{text('wall')}</a>
      </div>
      <FindNetwork />
      {error !== null && <InlineError error={error} onRetry={() => void refetch()} />}
      {isEmpty && (
        <p className="panel pad">
          {text('empty')} <Link to="?range=all">{text('showAll')}</Link>
        </p>
      )}
      {items.map((network) => {
        const lacking = network.figures?.completeness;
        return (
          lacking && (
            <p key={network.path} className="history-notice" role="note">
              <strong>{networkTitle(network)}</strong> {serverText(lacking.message, lacking.translations).text}
            </p>
          )
        );
      })}
      <NetworkTable networks={worstFirst(items)} range={range} now={now} />
    </div>
  );
}
