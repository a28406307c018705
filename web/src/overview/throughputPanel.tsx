import { Link } from 'react-router';
import { formatCount } from '../shared/model/countWords.ts';
import { codeLook, stateLook } from '../shared/model/outcome.ts';
import type { TimeWindow } from '../shared/model/range.ts';
import { AxisMarks } from './axisMarks.tsx';
import { formatRate } from './figureTiles.tsx';
import { searchFor } from '../shared/range/searchFor.ts';
import { AGAINST, type Against, type PageRange } from '../shared/range/pageRange.ts';
import { columnsOf, totalOf, totalsOf } from './model/throughput.ts';
import type { RangeStatistics } from './overviewQueries.ts';
import { ThroughputChart } from './throughputChart.tsx';
import { overviewTexts } from './texts.ts';

interface Props {
  readonly current: RangeStatistics;
  readonly before: RangeStatistics | undefined;
  readonly against: Against;
  readonly observed: TimeWindow;
  readonly now: number;
  readonly isWall: boolean;
}

const STATES = ['valid', 'invalid', 'rejected', 'lost', 'query', 'in_progress', 'unknown'] as const;

/** Transactions a second, and their outcomes as the legend. */
export function ThroughputPanel({ current: { statistics, range }, before, against, observed, now, isWall }: Props) {
  const text = overviewTexts.useText();
  const columns = columnsOf(statistics.throughput, range, observed, now);
  const { count, failed } = totalsOf(statistics, range, observed);
  // A bar that is wider than the shift has no earlier one to compare with.
  const earlier =
    before === undefined || AGAINST[against] < range.bucketMs || before.statistics.throughput.length === 0
      ? []
      : columnsOf(before.statistics.throughput, before.range, observed, now);
  const label = text('throughputPlain', {
    count,
    failed,
    rate: formatRate(Math.max(0, ...columns.map(totalOf))),
  });
  return (
    <section className="panel overview-panel throughput" aria-label={text('throughput')}>
      <header>
        <h2>{text('throughput')}</h2>
        {earlier.length > 0 && <span className="muted before-key">{text(against)}</span>}
        {!isWall && (
          <span className="muted marks-key" aria-hidden="true">
            <i className="band-key" /> {text('incidentKey')} <i className="change-key" /> {text('changeKey')}{' '}
            <i className="change-key weakened-key" /> {text('weakenedKey')}
          </span>
        )}
      </header>
      <ThroughputChart
        columns={columns}
        before={earlier}
        range={range}
        fontSize={isWall ? Math.round(window.innerWidth / 75) : 11}
        label={label}
      >
        <AxisMarks axis={range} now={now} />
      </ThroughputChart>
      <Outcomes states={statistics.states} outcomes={statistics.outcomes} range={range} />
    </section>
  );
}

interface OutcomesProps extends Pick<RangeStatistics['statistics'], 'states' | 'outcomes'> {
  readonly range: PageRange;
}

function Outcomes({ states, outcomes, range }: OutcomesProps) {
  const text = overviewTexts.useText();
  const codes = Object.entries(outcomes).filter(([code]) => code !== 'VALID' && code !== 'NONE');
  return (
    <ul className="outcome-counts" aria-label={text('outcomes')}>
      {STATES.filter((state) => (states[state] ?? 0) > 0 && (state !== 'invalid' || codes.length === 0)).map(
        (state) => (
          <li key={state} data-outcome={state}>
            <i aria-hidden="true">{stateLook(state).symbol}</i>
            <Link to={searchFor(range, { state })}>
              <b>{formatCount(states[state] ?? 0)}</b> {stateLook(state).label}
            </Link>
          </li>
        ),
      )}
      {codes.map(([code, number]) => (
        <li key={code} data-outcome="invalid">
          <i aria-hidden="true">{codeLook(code).symbol}</i>
          <Link to={searchFor(range, { code })} title={codeLook(code).plain}>
            <b>{formatCount(number)}</b> {code}
          </Link>
        </li>
      ))}
    </ul>
  );
}
