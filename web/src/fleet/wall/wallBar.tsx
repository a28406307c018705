import { useSearchParams } from 'react-router';
import { useStatus } from '../../shared/api/incidents.ts';
import { useApi } from '../../shared/api/useApi.ts';
import { formatMinute, isoOf } from '../../shared/model/time.ts';
import { timeZone } from '../../shared/model/timeZone.ts';
import { networkAddress } from '../../shared/fleet/networkAddress.ts';
import { networkTitle } from '../../shared/fleet/networkTitle.ts';
import { serverQueries } from '../../shared/fleet/useNetworks.ts';
import { useNow } from '../../shared/parts/useNow.ts';
import { networkTexts } from '../texts.ts';
import { useTurns } from './useTurns.ts';
import { useWallScreen } from './useWallScreen.ts';
import { readWallChoices } from './wallChoices.ts';
import './wall.css';

const EVERY_MS = 15_000;
/** The top of a wall screen: which network this is, the time, and whether the data are old. */
export function WallBar() {
  const text = networkTexts.useText();
  const [params] = useSearchParams();
  const { everyMs, oldMs } = readWallChoices(params);
  const now = useNow(1000);
  const lostSince = useWallScreen(now);
  const { data: { items } = { items: [] } } = useApi(
    ['networks', 'wall'],
    'listNetworks',
    { range: '15m' },
    { staleTime: EVERY_MS, refetchInterval: EVERY_MS, refetchIntervalInBackground: true },
    serverQueries,
  );
  const isPaused = useTurns(items, everyMs);
  const at = items.findIndex(({ path }) => path === networkAddress());
  const current = items[at];
  const newestAt = current?.figures?.newestAt ?? null;
  // By default, warn of old data only without a running collector. With one, the verdict distinguishes idle from stopped networks.
  const { data: status } = useStatus();
  const mayBeOld = params.has('old') || (status !== undefined && status.about !== 'now');
  const isOld = mayBeOld && newestAt !== null && now - Date.parse(newestAt) > oldMs;
  return (
    <header className={`wall-bar${lostSince !== null || isOld ? ' old' : ''}`}>
      <div className="wall-line">
        <h1>
          {current === undefined || (current.name === null && items.length === 1) ? 'FTL' : networkTitle(current)}
        </h1>
        {items.length > 1 && (
          <span className="muted">
            {isPaused && `${text('paused')} `}
            {text('place', { number: at + 1, count: items.length })}
          </span>
        )}
        <time>
          {formatMinute(isoOf(now))} <small>{timeZone()}</small>
        </time>
      </div>
      {lostSince === null ? (
        isOld && (
          <p className="wall-old" role="alert">
            {text('oldRecords', { time: formatMinute(newestAt) })}
          </p>
        )
      ) : (
        <p className="wall-old" role="alert">
          {text('noAnswer', { time: formatMinute(isoOf(lostSince)) })}
        </p>
      )}
    </header>
  );
}
