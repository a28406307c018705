/* oxlint-disable jsx-a11y/prefer-tag-over-role -- an inline SVG cannot be an `img` element. */
import { useSearchParams } from 'react-router';
import { AgainstChoice } from '../shared/range/againstChoice.tsx';
import { readAgainst } from '../shared/range/rangeAddress.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { type Severity, SEVERITIES, SEVERITY_SYMBOLS, severityWord } from '../shared/model/outcome.ts';
import { formatDateTime, formatMinute, isoOf } from '../shared/model/time.ts';
import { firstBucketOf, type PageRange } from '../shared/range/pageRange.ts';
import { barsOf, type RangeFindings, transactionsIn } from './rangeFindings.ts';
import { inboxTexts } from './texts.ts';

const GRAVEST_FIRST = SEVERITIES.toReversed();

/** How many findings there were over time, by severity. */
export function SeverityChart({ findings, range }: RangeFindings) {
  const text = inboxTexts.useText();
  const against = readAgainst(useSearchParams()[0], range);
  const layers = GRAVEST_FIRST.map((severity) => {
    const own = findings.filter((one) => one.severity === severity);
    return { severity, count: transactionsIn(own), bars: barsOf(own, range) };
  }).filter(({ count }) => count > 0);
  return (
    <section className="panel pad severity-chart" aria-labelledby="h-over-time">
      <div className="header-line">
        <h2 id="h-over-time">{text('overTime')}</h2>
        {range.kind !== 'recording' && <AgainstChoice against={against} />}
      </div>
      <ul className="alert-facts">
        {layers.map(({ severity, count }) => (
          <li key={severity}>
            <span aria-hidden="true">{SEVERITY_SYMBOLS[severity]}</span> <b>{formatCount(count)}</b>{' '}
            {severityWord(severity)}
          </li>
        ))}
      </ul>
      <Bars layers={layers} range={range} label={text('overTime')} />
      <p className="severity-axis muted">
        <span>{formatMinute(isoOf(range.from))}</span>
        <span>{formatMinute(isoOf(range.to))}</span>
      </p>
    </section>
  );
}

interface Layer {
  readonly severity: Severity;
  readonly bars: readonly number[];
}

interface BarsProps {
  readonly layers: readonly Layer[];
  readonly range: PageRange;
  readonly label: string;
}

/** Stacked bars without axes, with the most severe layer at the bottom. */
export function Bars({ layers, range, label }: BarsProps) {
  const count = layers[0]?.bars.length ?? 1;
  const heights = Array.from({ length: count }, (_, n) => layers.reduce((sum, { bars }) => sum + (bars[n] ?? 0), 0));
  const highest = Math.max(1, ...heights);
  return (
    <svg className="bars" viewBox={`0 0 ${count} 100`} preserveAspectRatio="none" role="img" aria-label={label}>
      {heights.map((height, n) => {
        if (height === 0) {
          return null;
        }
        const at = Math.max(range.from, firstBucketOf(range) + n * range.bucketMs);
        let below = 0;
        return (
          <g key={at}>
            <title>{`${formatDateTime(isoOf(at)).slice(0, 19)}: ${formatCount(height)}`}</title>
            {layers.map(({ severity, bars }) => {
              const part = (100 * (bars[n] ?? 0)) / highest;
              below += part;
              return (
                <rect key={severity} className={severity} x={n + 0.08} width={0.84} y={100 - below} height={part} />
              );
            })}
          </g>
        );
      })}
    </svg>
  );
}
