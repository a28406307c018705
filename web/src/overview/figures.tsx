import { Skeleton } from 'antd';
import { Link, useSearchParams } from 'react-router';
import { useLedgers } from '../shared/api/ledgers.ts';
import type { Status } from '../shared/api/types.ts';
import { periodReportPath } from '../shared/model/paths.ts';
import { formatMinute, isoOf } from '../shared/model/time.ts';
import { networkAddress } from '../shared/fleet/networkAddress.ts';
import { ExpiredNote } from '../shared/parts/expiredNote.tsx';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { useKept } from '../shared/parts/useKept.ts';
import { AgainstChoice } from '../shared/range/againstChoice.tsx';
import { windowWords } from '../shared/range/ownRange.ts';
import { earlier, type PageRange, type Recorded, rangeOf } from '../shared/range/pageRange.ts';
import { readAgainst, readChoice } from '../shared/range/rangeAddress.ts';
import { observedTime } from '../shared/range/observedTime.ts';
import { useRecorded } from '../shared/range/useRecorded.ts';
import { AttentionPanel } from './attentionPanel.tsx';
import { BreakdownPanel } from './breakdownPanel.tsx';
import { FigureTiles } from './figureTiles.tsx';
import { LedgerConflicts } from './ledgerConflicts.tsx';
import { useRangeStatistics } from './overviewQueries.ts';
import { StagePanel } from './stagePanel.tsx';
import { overviewTexts } from './texts.ts';
import { ThroughputPanel } from './throughputPanel.tsx';

interface Props {
  /** Undefined while loading. */
  readonly status: Status | undefined;
  readonly now: number;
  readonly isWall: boolean;
}

/** The part of the overview that depends on the time range. The verdict does not wait for it. */
export function Figures({ status, now, isWall }: Props) {
  const text = overviewTexts.useText();
  const [params] = useSearchParams();
  const recorded = useRecorded();
  const range = recorded.data === undefined ? null : rangeOf(readChoice(params), recorded.data, now);
  const against = range === null ? 'day' : readAgainst(params, range);
  const current = useRangeStatistics(range);
  const before = useRangeStatistics(range === null ? null : earlier(range, against));
  const ledgers = useLedgers().data?.items ?? [];
  const figures = useKept(current.data, isWall ? networkAddress() : null);
  const error = recorded.error ?? current.error;
  const retry = () => void (recorded.error === null ? current : recorded).refetch();
  if (range === null || figures === undefined) {
    return error === null ? (
      <Skeleton active className="panel pad" paragraph={{ rows: 8 }} />
    ) : (
      <InlineError error={error} onRetry={retry} />
    );
  }
  if (status === undefined) {
    return null;
  }
  const attention = <AttentionPanel current={figures} status={status} ledgers={ledgers} now={now} />;
  const conflicts = !isWall && <LedgerConflicts items={ledgers} now={now} />;
  if (recorded.data == null) {
    return (
      <>
        {conflicts}
        {attention}
      </>
    );
  }
  const observed = observedTime(recorded.data, status, now, [figures.statistics, before.data?.statistics]);
  // A range that retention has emptied, wholly or in part, is no basis for a comparison.
  const comparable = before.data?.statistics.uncountedBefore === undefined ? before.data : undefined;
  const shown = { current: figures, before: comparable, against, observed };
  const { uncountedBefore } = figures.statistics;
  const isEmpty = Object.keys(figures.statistics.states).length === 0;
  if (isEmpty && Date.parse(uncountedBefore ?? '') >= range.to) {
    return (
      <>
        {conflicts}
        <ExpiredNote statistics={figures.statistics} />
        {attention}
      </>
    );
  }
  return (
    <>
      {conflicts}
      {!isWall && (
        <div className="overview-head">
          <h2>{text(range.kind === 'recording' ? 'ofRecording' : 'ofRange', { range: windowWords(range, now) })}</h2>
          {range.kind !== 'recording' && <AgainstChoice against={against} />}
          <nav className="overview-links" aria-label={text('otherForms')}>
            <Link to={periodReportPath({ from: isoOf(range.from), to: isoOf(range.to) })}>{text('report')}</Link>
            <Link to="/?wall=1">{text('wall')}</Link>
          </nav>
        </div>
      )}
      {error !== null && !isWall && <InlineError error={error} onRetry={retry} rest={text('failedToLoad')} />}
      {((isEmpty && uncountedBefore === undefined) || (range.kind === 'recording' && status.about === 'now')) && (
        <RangeNote range={range} recorded={recorded.data} />
      )}
      <ExpiredNote statistics={figures.statistics} />
      <div className="tiles">
        <FigureTiles {...shown} hasIncident={status.state === 'incident'} />
      </div>
      <div className="overview-grid">
        <div className="stack overview-column">
          <ThroughputPanel {...shown} now={now} isWall={isWall} />
          {!isWall && <BreakdownPanel current={figures} />}
        </div>
        <div className="stack overview-column overview-side">
          {!isWall && <StagePanel {...shown} />}
          {attention}
        </div>
      </div>
    </>
  );
}

const minute = (millis: number) => formatMinute(isoOf(millis));

/** Says that the figures are not current, or points to the latest transactions if the range has none. */
function RangeNote({ range, recorded }: { readonly range: PageRange; readonly recorded: Recorded }) {
  const text = overviewTexts.useText();
  if (range.kind === 'recording') {
    return <p className="range-note">{text('recording', { from: minute(range.from), to: minute(range.to) })}</p>;
  }
  return (
    <p className="range-note">
      {text('emptyRange')} {text('newest', { time: minute(recorded.newest) })}{' '}
      <Link to={`/?from=${isoOf(recorded.newest - 3_600_000)}&to=${isoOf(recorded.newest + 60_000)}`}>
        {text('showNewest')}
      </Link>
    </p>
  );
}
