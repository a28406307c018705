import type { ReactElement } from 'react';
import { Link } from 'react-router';
import { type CountName, countOf, failedShare, figureOf } from '#trace/figures.ts';
import { Figure } from '../shared/parts/figure.tsx';
import { Panel } from '../shared/parts/panel.tsx';
import { searchTimes } from '../shared/range/rangeAddress.ts';
import { formatValue } from '../shared/metrics/panel.ts';
import type { TimeWindow } from '../shared/model/range.ts';
import { formatDuration } from '../shared/model/time.ts';
import { searchFor } from '../shared/range/searchFor.ts';
import type { Against } from '../shared/range/pageRange.ts';
import { rateOf } from './model/throughput.ts';
import type { RangeStatistics } from './overviewQueries.ts';
import { overviewTexts } from './texts.ts';

interface Props {
  readonly current: RangeStatistics;
  /** The figures of the same range a day or a week earlier; undefined while loading. */
  readonly before: RangeStatistics | undefined;
  readonly against: Against;
  readonly observed: TimeWindow;
  /** Whether an incident is open, so that more transactions may yet fail. */
  readonly hasIncident: boolean;
}

export const formatRate = (rate: number): string => formatValue(rate, 'perSecond').replace(' /s', '');
/** Finds transactions that took at least as long, rounded down to milliseconds. */
export const longerThan = (us: number): string => `>${Math.floor(us / 1000)}ms`;

/** The most important figures of the time range. Each is a link to its transactions. */
export function FigureTiles({ current: { statistics, range }, before, against, observed, hasIncident }: Props) {
  const text = overviewTexts.useText();
  const figure = (name: CountName) => figureOf(name, statistics.states, searchTimes(range));
  const [failed, decided, unknown] = [figure('failed'), figure('decided'), figure('unknown')];
  const earlier = before?.statistics.states;
  const earlierCount = countOf('total', earlier ?? {});
  const { total } = statistics.latency;
  const isUndecided = hasIncident && failed.count === 0 && range.kind !== 'own';
  // A non-breaking space reserves the line while the earlier figures are loading.
  const than = (value: ReactElement) =>
    earlierCount === 0 ? '\u00a0' : overviewTexts.rich('beforeWas', { value }, { when: text(against) });
  const earlierFigure = (name: CountName) => figureOf(name, earlier ?? {}, searchTimes(before?.range ?? range));
  return (
    <>
      <Panel title={text('transactions')} className="tile">
        <Figure className="figure" {...figure('total')} />
        <p>{text('perSecond', { rate: formatRate(rateOf(statistics, range, observed)) })}</p>
        <p className="muted before">
          {earlier && earlierCount === 0
            ? text('beforeNone', { when: text(against) })
            : than(<Figure {...earlierFigure('total')} />)}
        </p>
      </Panel>
      <section className={`panel tile${failed.count > 0 ? ' has-failed' : ''}`} aria-label={text('failed')}>
        <h2 title={text('withoutQueries')}>{text('failed')}</h2>
        <Figure className="figure" {...failed}>
          {isUndecided ? '–' : failedShare(statistics.states)}
        </Figure>
        <p>
          {overviewTexts.rich(unknown.count > 0 ? 'ofAllUnknown' : isUndecided ? 'ofAllSoFar' : 'ofAll', {
            failed: <Figure {...failed} />,
            all: <Figure {...decided} />,
            unknown: <Figure {...unknown} />,
          })}
        </p>
        <p className="muted before">
          {than(<Figure {...earlierFigure('failed')}>{failedShare(earlier ?? {})}</Figure>)}
        </p>
      </section>
      <Panel title={text('duration')} className="tile">
        <Link className="figure" to={searchFor(range, total.p50 === null ? {} : { duration: longerThan(total.p50) })}>
          {total.p50 === null ? '–' : formatDuration(total.p50)}
        </Link>
        <p>
          {total.p95 !== null && text('p95', { time: formatDuration(total.p95) })}
          {total.p95 === null && decided.count + countOf('open', statistics.states) > 0 && text('noneCommitted')}
        </p>
        <p className="muted before">{than(<span>{formatDuration(before?.statistics.latency.total.p50)}</span>)}</p>
      </Panel>
    </>
  );
}
