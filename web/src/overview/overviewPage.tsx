import { Skeleton } from 'antd';
import { Link, useSearchParams } from 'react-router';
import { useWatchedStatus } from '../shared/api/incidents.ts';
import type { Status } from '../shared/api/types.ts';
import { IncidentList } from '../shared/incidents/incidentParts.tsx';
import { incidentTexts } from '../shared/incidents/texts.ts';
import { incidentsPath } from '../shared/model/paths.ts';
import { ErrorNotice, NothingYet } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import { Figures } from './figures.tsx';
import { overviewTexts } from './texts.ts';
import { NoVerdict, Verdict } from './verdict.tsx';
import { WaysIn } from './waysIn.tsx';
import './overview.css';

/** `/`: whether the network works, for people who do not read logs. `?wall=1` is for a screen on the wall. */
export function OverviewPage() {
  const text = overviewTexts.useText();
  const [params] = useSearchParams();
  const isWall = params.get('wall') === '1';
  const now = useNow(5000);
  const { status, isOutdated } = useWatchedStatus();
  const { data, error, dataUpdatedAt } = status;
  usePageTitle(text('pageTitle'));
  if (error?.problem.code === 'network_not_found') {
    return <ErrorNotice error={error} onRetry={() => void status.refetch()} />;
  }
  // Count the errors instead of reading `error`, because each retry after a failed first request clears it.
  const isUnknown = isOutdated || (data === undefined && status.errorUpdateCount > 0);
  if (data?.about === 'nothing_read' && !isUnknown) {
    return <NothingYet />;
  }
  return (
    <div className={`overview${isWall ? ' wall' : ''}${isUnknown ? ' outdated' : ''}`}>
      {!isWall && (data !== undefined || isUnknown) && <h1 className="visually-hidden">{text('title')}</h1>}
      {isUnknown ? (
        <NoVerdict error={error} last={data === undefined ? null : { status: data, at: dataUpdatedAt }} now={now} />
      ) : data === undefined ? (
        <Skeleton active className="panel pad" paragraph={{ rows: 3 }} />
      ) : (
        <Verdict status={data} now={now} isWall={isWall} />
      )}
      <PartialNote />
      <WaysIn isWall={isWall} />
      <Figures status={data} now={now} isWall={isWall} />
      {!isWall && data !== undefined && data.endedCount > 0 && <Ended status={data} />}
    </div>
  );
}

const LISTED = 3;

function Ended({ status: { ended, endedCount } }: { readonly status: Status }) {
  const text = overviewTexts.useText();
  return (
    <section className="panel overview-panel" aria-label={text('ended')}>
      <header>
        <h2>{text('ended')}</h2>
        <Link to={incidentsPath()}>
          {incidentTexts.text('all')}
          {endedCount > LISTED && ` (${endedCount})`}
        </Link>
      </header>
      <IncidentList incidents={ended.slice(0, LISTED)} openAt={null} />
    </section>
  );
}
