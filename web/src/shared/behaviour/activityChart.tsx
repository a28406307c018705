import { Figure } from '../parts/figure.tsx';
import { MINUTE_MS } from '../../../../base/timeUnits.ts';
import { formatDateTime, isoOf } from '../model/time.ts';
import { actorSearch, during } from './actorSearch.ts';
import type { Activity, Actor, Observation } from './queries.ts';
import { activityTexts } from './texts.ts';
import { formatCount, formatLength } from './words.ts';

const MARK = '◆';

interface Props {
  readonly actor: Actor;
  /** Must contain at least one transaction. */
  readonly activity: Activity;
  readonly unusual: readonly Observation[];
}

/** Transactions over time. The tables below it have the same figures for screen readers and the keyboard. */
export function ActivityChart({ actor, activity: { buckets, bucketMs, firstAt, lastAt }, unusual }: Props) {
  const text = activityTexts.useText();
  const byStart = new Map(buckets.map((bucket) => [Date.parse(bucket.at), bucket]));
  const [from, to] = [Math.min(...byStart.keys()), Math.max(...byStart.keys()) + bucketMs];
  const starts = Array.from({ length: (to - from) / bucketMs }, (_, n) => from + n * bucketMs);
  const highest = Math.max(...buckets.map(({ transactions }) => transactions));
  const marked = new Set(unusual.map(({ at }) => Math.floor(Date.parse(at) / bucketMs) * bucketMs));
  const timeOf = (millis: number) => formatDateTime(isoOf(millis)).slice(0, bucketMs < MINUTE_MS ? 19 : 16);
  // Clamp a bar's time range, because the first and the last bar may reach beyond the counted period.
  const barAt = (at: number) => {
    const start = Math.max(at, Date.parse(firstAt!));
    return during(start, Math.min(at + bucketMs, Date.parse(lastAt!) + 1) - start);
  };
  const part = (name: string, count: number) =>
    count > 0 && <span className={name} style={{ height: `${(100 * count) / highest}%` }} />;
  return (
    <>
      <div className="activity-bars" aria-hidden="true">
        {starts.map((at) => {
          const { transactions = 0, failed = 0, valid = 0 } = byStart.get(at) ?? {};
          const title = text('bar', { from: timeOf(at), to: timeOf(at + bucketMs), n: transactions, failed });
          return (
            <Figure key={at} count={transactions} search={actorSearch(actor, barAt(at))} title={title} tabIndex={-1}>
              {marked.has(at) && <i>{MARK}</i>}
              {part('rest', transactions - failed - valid)}
              {part('valid', valid)}
              {part('failed', failed)}
            </Figure>
          );
        })}
      </div>
      <p className="activity-axis muted">
        <span>{timeOf(from)}</span>
        <span>{timeOf(to)}</span>
      </p>
      <p className="activity-legend muted">
        <span className="valid">{text('valid')}</span>
        <span className="rest">{text('rest')}</span>
        <span className="failed">{text('failed').toLowerCase()}</span>
        {marked.size > 0 && <span className="warn-text">{`${MARK} ${text('unusual')}`}</span>}
        <span>{text('scale', { width: formatLength(bucketMs), n: formatCount(highest) })}</span>
      </p>
    </>
  );
}
