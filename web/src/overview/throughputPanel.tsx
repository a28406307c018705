import { useSearchParams } from 'react-router';
import { outcomeCounts } from '../shared/model/outcomeCounts.ts';
import { countOf } from '#trace/figures.ts';
import { Figure } from '../shared/parts/figure.tsx';
import { formatCount } from '../shared/model/countWords.ts';
import type { TimeWindow } from '../shared/model/range.ts';
import { readChoice } from '../shared/range/rangeAddress.ts';
import { AxisMarks } from './axisMarks.tsx';
import { formatRate } from './figureTiles.tsx';
import { searchIn } from '../shared/range/searchFor.ts';
import { AGAINST, type Against, isChosen } from '../shared/range/pageRange.ts';
import { columnsOf, observedPart, totalOf } from './model/throughput.ts';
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

/** Transactions a second, and their outcomes as the legend. */
export function ThroughputPanel({ current: { statistics, range }, before, against, observed, now, isWall }: Props) {
  const text = overviewTexts.useText();
  const axis = isChosen(readChoice(useSearchParams()[0])) ? range : observedPart(range, observed);
  const columns = columnsOf(statistics.throughput, range, observed, now);
  // A bar that is wider than the comparison offset has no earlier bar to compare with.
  const earlier =
    before === undefined || AGAINST[against] < range.bucketMs || before.statistics.throughput.length === 0
      ? []
      : columnsOf(before.statistics.throughput, before.range, observed, now);
  const label = text('throughputPlain', {
    count: countOf('total', statistics.states),
    failed: countOf('failed', statistics.states),
    rate: formatRate(Math.max(0, ...columns.map(totalOf))),
  });
  return (
    <section className="panel overview-panel throughput" aria-label={text('throughput')}>
      <header>
        <h2>{text('throughput')}</h2>
        {earlier.length > 0 && <span className="muted before-key">{text(against)}</span>}
        {!isWall && (
          <span className="muted marks-key" aria-hidden="true">
            <span>
              <i className="band-key open-key" /> {text('openKey')}
            </span>{' '}
            <span>
              <i className="band-key" /> {text('incidentKey')}
            </span>{' '}
            <span>
              <i className="change-key" /> {text('changeKey')}
            </span>{' '}
            <span>
              <i className="change-key weakened-key" /> {text('weakenedKey')}
            </span>
          </span>
        )}
      </header>
      <ThroughputChart
        columns={columns}
        before={earlier}
        range={axis}
        fontSize={isWall ? Math.round(window.innerWidth / 75) : 12}
        label={label}
      >
        <AxisMarks axis={axis} now={now} />
      </ThroughputChart>
      <ul className="outcome-counts" aria-label={text('outcomes')}>
        {outcomeCounts(statistics).map(({ look, count, token: [key, value] }) => (
          <li key={value} data-outcome={look.state}>
            <i aria-hidden="true">{look.symbol}</i>
            <Figure count={count} search={searchIn(range, { [key]: value })} title={look.plain}>
              <b>{formatCount(count)}</b> {key === 'code' ? value : look.label}
            </Figure>
          </li>
        ))}
      </ul>
    </section>
  );
}
