import '../shared/model/withoutEval.ts';
import { Button } from 'antd';
import { Link, useSearchParams } from 'react-router';
import { inIso } from '#diagnosis/report/period.ts';
import { MINUTE_MS } from '../../../base/timeUnits.ts';
import { useDashboardAsHome } from '../shared/frame/useHome.ts';
import { periodReportPath } from '../shared/model/paths.ts';
import type { TimeWindow } from '../shared/model/range.ts';
import { formatMinute, isoOf, startOfDay } from '../shared/model/time.ts';
import { NothingYet, PendingPage } from '../shared/parts/states.tsx';
import { useNow } from '../shared/parts/useNow.ts';
import { usePageTitle } from '../shared/parts/usePageTitle.ts';
import { windowWords } from '../shared/range/ownRange.ts';
import { chosenWindow, type Recorded } from '../shared/range/pageRange.ts';
import { readChoice } from '../shared/range/rangeAddress.ts';
import { usualDays } from '../shared/range/usualPeriod.ts';
import { useRecorded } from '../shared/range/useRecorded.ts';
import { MyQuestions } from './myQuestions.tsx';
import { Reliance } from './reliance.tsx';
import { dashboardTexts } from './texts.ts';
import { useLastVisit } from './useLastVisit.ts';
import { WhoDidWhat } from './whoDidWhat.tsx';
import { WorthALook } from './worthALook/worthALook.tsx';
import './dashboard.css';

/** The regulator's page. Without a chosen range, it covers the same days as a report. */
export function DashboardPage() {
  usePageTitle(dashboardTexts.text('title'));
  const [params] = useSearchParams();
  const recorded = useRecorded();
  const now = Math.ceil(useNow(MINUTE_MS) / MINUTE_MS) * MINUTE_MS;
  if (recorded.data === undefined) {
    return <PendingPage query={recorded} />;
  }
  if (recorded.data === null) {
    return <NothingYet />;
  }
  const choice = readChoice(params);
  // The key keeps the figures of one choice from being shown under the next.
  return (
    <Dashboard
      key={JSON.stringify(choice)}
      period={chosenWindow(choice, now) ?? usualDays(recorded.data)}
      recorded={recorded.data}
    />
  );
}

function Dashboard({ period, recorded }: { readonly period: TimeWindow; readonly recorded: Recorded }) {
  const text = dashboardTexts.useText();
  const lastVisit = useLastVisit();
  const [isHome, setHome] = useDashboardAsHome();
  const { from, to } = inIso(period);
  return (
    <div className="dashboard">
      <header className="dashboard-head">
        <div>
          <h1>{text('title')}</h1>
          <p>
            {/* No day is "today", so that the dates are always written out, also on paper. */}
            <b>{windowWords(period, 0)}</b>
            {recorded.oldest < period.from && (
              <Link
                className="dashboard-older"
                to={`?${new URLSearchParams({ from: isoOf(Math.max(0, startOfDay(recorded.oldest))), to })}`}
              >
                {text('wholeLedger')}
              </Link>
            )}
            <span className="muted dashboard-visit">
              {lastVisit === null ? text('firstVisit') : text('lastVisit', { time: formatMinute(lastVisit) })}
            </span>
          </p>
        </div>
        <div className="dashboard-tools">
          <Button onClick={() => setHome(!isHome)}>{text(isHome ? 'undoHome' : 'makeHome')}</Button>
          <Link className="dashboard-report" to={periodReportPath({ from, to })}>
            {text('report')}
          </Link>
        </div>
      </header>
      <Reliance period={{ from, to }} />
      <WorthALook from={from} to={to} lastVisit={lastVisit} />
      <WhoDidWhat period={{ from, to }} />
      <MyQuestions period={{ from, to }} />
    </div>
  );
}
