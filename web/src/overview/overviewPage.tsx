import { Skeleton } from 'antd';
import { useEffect } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router';
import { useLedgers } from '../shared/api/ledgers.ts';
import { periodReportPath, searchPath } from '../shared/model/paths.ts';
import { formatMinute, isoOf } from '../shared/model/time.ts';
import { networkAddress } from '../shared/networks/networkAddress.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { ErrorNotice, NothingYet } from '../shared/parts/states.tsx';
import { useRecorded } from '../shared/range/useRecorded.ts';
import { useNow } from '../shared/parts/useNow.ts';
import { PartialNote } from '../shared/session/partialNote.tsx';
import { AttentionPanel } from './attentionPanel.tsx';
import { BreakdownPanel } from './breakdownPanel.tsx';
import { FigureTiles } from './figureTiles.tsx';
import { LedgerTile } from './ledgerTile.tsx';
import { earlier, rangeOf, type PageRange, type Recorded } from '../shared/range/pageRange.ts';
import { readAgainst, readChoice } from '../shared/range/rangeAddress.ts';
import { useRangeStatistics } from './overviewQueries.ts';
import { RangeBar } from '../shared/range/rangeBar.tsx';
import { StagePanel } from './stagePanel.tsx';
import { overviewTexts } from './texts.ts';
import { ThroughputPanel } from './throughputPanel.tsx';
import { useKept } from '../shared/parts/useKept.ts';
import './overview.css';

/** `/`: whether the network works, for people who do not read logs. `?wall=1` is for a screen on the wall. */
export function OverviewPage() {
  const text = overviewTexts.useText();
  const [params] = useSearchParams();
  const isWall = params.get('wall') === '1';
  const now = useNow(5000);
  const recorded = useRecorded();
  const range = recorded.data === undefined ? null : rangeOf(readChoice(params), recorded.data, now);
  const against = range === null ? 'day' : readAgainst(params, range);
  const current = useRangeStatistics(range);
  const before = useRangeStatistics(range === null ? null : earlier(range, against));
  const ledgers = useLedgers();
  const figures = useKept(current.data, isWall ? networkAddress() : null);
  useEffect(() => {
    document.title = text('pageTitle');
  }, [text]);
  const error = recorded.error ?? current.error;
  if (recorded.data === null && (ledgers.data?.items.length ?? 0) === 0) {
    return <NothingYet />;
  }
  if (range === null || figures === undefined || ledgers.isLoading) {
    return error === null ? (
      <Skeleton active className="panel pad" paragraph={{ rows: 10 }} />
    ) : (
      <ErrorNotice error={error} onRetry={() => void (recorded.error === null ? current : recorded).refetch()} />
    );
  }
  const shown = { current: figures, before: before.data, against, now };
  const isEmpty = Object.keys(figures.statistics.states).length === 0;
  return (
    <div className={`overview${isWall ? ' wall' : ''}`}>
      {!isWall && (
        <div className="overview-head">
          <h1>{text('title')}</h1>
          <FindBox />
          <RangeBar range={range} against={against} />
          <nav className="overview-links" aria-label={text('otherForms')}>
            <Link to={periodReportPath({ from: isoOf(range.from), to: isoOf(range.to) })}>{text('report')}</Link>
            <Link to="/?wall=1">{text('wall')}</Link>
          </nav>
        </div>
      )}
      {error !== null && !isWall && (
        <InlineError error={error} onRetry={() => void current.refetch()} rest={text('failedToLoad')} />
      )}
      <PartialNote />
      <RangeNote range={range} recorded={recorded.data ?? null} isEmpty={isEmpty} />
      <div className="tiles">
        {ledgers.data === undefined ? (
          ledgers.error !== null && <InlineError error={ledgers.error} onRetry={() => void ledgers.refetch()} />
        ) : (
          <LedgerTile items={ledgers.data.items} now={now} />
        )}
        <FigureTiles {...shown} />
      </div>
      <div className="overview-grid">
        <div className="overview-column">
          <ThroughputPanel {...shown} isWall={isWall} />
          {!isWall && <BreakdownPanel current={figures} />}
        </div>
        <div className="overview-column overview-side">
          {!isWall && <StagePanel {...shown} />}
          <AttentionPanel current={figures} ledgers={ledgers.data?.items ?? []} now={now} />
        </div>
      </div>
    </div>
  );
}

const minute = (millis: number) => formatMinute(isoOf(millis));

/** The way to a transaction whose ID somebody has at hand. */
function FindBox() {
  const text = overviewTexts.useText();
  const navigate = useNavigate();
  return (
    <search>
      <form
        className="find-box"
        onSubmit={(event) => {
          event.preventDefault();
          const words = new FormData(event.currentTarget).get('q');
          void navigate(searchPath(typeof words === 'string' ? words.trim() : ''));
        }}
      >
        <input type="search" name="q" aria-label={text('find')} placeholder={text('find')} autoComplete="off" />
      </form>
    </search>
  );
}

interface NoteProps {
  readonly range: PageRange;
  readonly recorded: Recorded | null;
  readonly isEmpty: boolean;
}

/** Says that the figures are those of a recording, or where transactions are if there are none in the range. */
function RangeNote({ range, recorded, isEmpty }: NoteProps) {
  const text = overviewTexts.useText();
  if (range.kind === 'recording') {
    return <p className="range-note">{text('recording', { from: minute(range.from), to: minute(range.to) })}</p>;
  }
  if (!isEmpty || recorded === null) {
    return null;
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
