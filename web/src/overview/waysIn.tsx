import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { tracePath } from '../shared/api/client.ts';
import type { Answer } from '../shared/api/types.ts';
import { useApi } from '../shared/api/useApi.ts';
import { searchPath } from '../shared/model/paths.ts';
import { BreakSomething } from './breakSomething.tsx';
import { waysInTexts } from './waysInTexts.ts';
import './waysIn.css';

const LOOK_AGAIN_MS = 2000;

/** What a newcomer can try first. Only the demonstration shows it, and a recording has nothing to break. */
export function WaysIn({ isWall }: { readonly isWall: boolean }) {
  const text = waysInTexts.useText();
  const { data } = useApi(['version'], 'version', {}, { staleTime: Infinity });
  if (data?.demonstration !== true) {
    return null;
  }
  const isNetwork = data.demonstrationNetwork === true;
  const note = <p className="range-note">{text(isNetwork ? 'network' : 'recording')}</p>;
  if (isWall) {
    return note;
  }
  return (
    <section aria-label={text('title')}>
      {note}
      <div className="ways">
        <Way title={text('follow')}>
          <FollowTransaction />
        </Way>
        <Way title={text('regulate')}>
          <p>{text('regulateHint')}</p>
          <div className="way-actions">
            <Link to="/dashboard">{text('openDashboard')}</Link>
          </div>
        </Way>
        {isNetwork && (
          <Way title={text('break')}>
            <BreakSomething />
          </Way>
        )}
      </div>
    </section>
  );
}

function Way({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <div className="panel way">
      <h2>{title}</h2>
      {children}
    </div>
  );
}

/** A change of the configuration has no chaincode, and no endorsements to show. */
const exampleIn = (list: Answer<'searchTraces'> | undefined) => list?.items.find(({ chaincode }) => chaincode);

function FollowTransaction() {
  const text = waysInTexts.useText();
  // The deployment of the chaincodes comes first in the ledger, and is no typical transaction.
  const { data } = useApi(
    ['waysIn', 'transaction'],
    'searchTraces',
    { q: 'state:valid -cc:_lifecycle', limit: 1 },
    { refetchInterval: ({ state }) => (exampleIn(state.data) ? false : LOOK_AGAIN_MS) },
  );
  const example = exampleIn(data);
  return (
    <>
      <p>{text('followHint')}</p>
      <div className="way-actions">
        {example === undefined ? (
          <span className="muted">{text('noTransaction')}</span>
        ) : (
          <>
            <Link to={tracePath(example.channel, example.txId)}>{text('openTransaction')}</Link>
            <Link to={searchPath('state:failed')}>{text('failed')}</Link>
          </>
        )}
      </div>
    </>
  );
}
