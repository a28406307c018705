/* oxlint-disable jsx-a11y/prefer-tag-over-role -- SVG and canvas have no such tags. */
import { useMemo, useRef } from 'react';
import type { SpanList } from '../shared/api/types.ts';
import { lettersIn, shortened } from '../shared/graph/textWidth.ts';
import { formatDuration } from '../shared/model/time.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { useWidth } from '../shared/parts/useWidth.ts';
import { centredLabel, hasRoom } from './model/axisLabels.ts';
import { namesOf, sentencesOf } from './model/sentences.ts';
import { type Bar, type Row, timelineOf } from './model/timeline.ts';
import { timelineSpace } from './model/timelineSpace.ts';
import { periodOf } from './spans/periodOf.ts';
import { SpanRows } from './spans/spanRows.tsx';
import { spanTexts } from './spans/texts.ts';
import { traceTexts } from './texts.ts';
import { useSpans } from './traceQueries.ts';
import type { SteppedViewProps } from './viewProps.ts';

const LANE = 21;
const ROW_PAD = 5;
const AXIS = 24;
/** The height of a text line above the bars, which holds a name or a clock correction. */
const NAME_LINE = 15;
/** Until the width is measured. */
const USUAL_WIDTH = 900;
const MIN_BAR_WIDTH = 5;
/** Height of the drawing's bottom margin and the legend. */
const FOOT = 40;
const NO_SPANS: SpanList = { items: [], truncated: false };

/** The rows below each other, each as high as its lanes need. */
function stacked(rows: readonly Row[], isNarrow: boolean) {
  let bottom = AXIS;
  const placed = rows.map((row) => {
    const line = bottom;
    const top = line + (isNarrow ? NAME_LINE * (row.clockOffsetUs === null ? 1 : 2) : 0);
    const height = row.lanes * LANE + ROW_PAD * 2;
    bottom = top + height;
    const middle = top + height / 2;
    const nameAt = isNarrow ? line + NAME_LINE : middle + (row.clockOffsetUs === null ? 4 : -1);
    return { row, line, top, nameAt, clockAt: nameAt + 12 };
  });
  return { rows: placed, bottom };
}

/** The timeline: one row per participant, with bars for its work and hatching for its waiting time. The critical path is underlined. */
export function TimelineView({ trace, selected, until, onSelect }: SteppedViewProps) {
  const text = traceTexts.useText();
  const spanText = spanTexts.useText();
  const { data: spans = NO_SPANS, error } = useSpans(trace);
  const names = useMemo(() => namesOf(trace), [trace]);
  const sentences = useMemo(
    () => new Map(sentencesOf(trace).map((sentence) => [sentence.seq, sentence.text])),
    [trace],
  );
  const box = useRef<HTMLDivElement>(null);
  const nameOf = (id: string) => names.get(id) ?? id;
  const longest = Math.max(0, ...trace.edges.map(({ to }) => lettersIn(nameOf(to))));
  const space = timelineSpace(useWidth(box) || USUAL_WIDTH, longest);
  const { width, left: axisLeft, right: axisRight, isNarrow } = space;
  const inner = axisRight - axisLeft;
  const timeline = useMemo(() => timelineOf(trace, spans.items.map(periodOf), inner), [trace, spans, inner]);
  const x = (share: number) => axisLeft + share * inner;
  const { rows, bottom: y } = stacked(timeline.rows, isNarrow);
  const gaps = timeline.folds.map((fold) =>
    centredLabel(`// ${formatDuration(fold.durationUs)} //`, (x(fold.from) + x(fold.to)) / 2, width),
  );
  const hasSpans = spans.items.length > 0 || spans.hidden !== undefined;
  const barOf = (bar: Bar, top: number, lanes: number) => {
    const left = x(bar.from);
    const long = Math.max(MIN_BAR_WIDTH, x(bar.to) - left);
    const barTop = top + ROW_PAD + bar.lane * LANE + 2;
    const room = lanes === 1 ? LANE - 4 : LANE - 5;
    const on = bar.seq === selected;
    const label = sentences.get(bar.seq) ?? text('handOver', { seq: bar.seq });
    const wordsAt = { inside: left + 6, after: left + long + 5, before: left - 9 }[bar.side];
    const choose = () => onSelect(on ? null : bar.seq);
    return (
      <g
        key={bar.seq}
        className={`bar ${bar.tone} ${bar.kind}${on ? ' selected' : ''}${until !== null && bar.seq > until ? ' later' : ''}`}
        role="button"
        tabIndex={0}
        aria-label={`${bar.words}. ${label}`}
        aria-pressed={on}
        data-seq={bar.seq}
        onClick={choose}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' && event.key !== ' ') {
            return;
          }
          event.preventDefault();
          choose();
        }}
      >
        <title>{label}</title>
        <rect className="bar-hit" x={left - 4} y={barTop - 3} width={long + 12} height={room + 6} />
        {bar.kind === 'work' ? (
          <rect className="bar-fill" x={left} y={barTop} width={long} height={room} rx="2" />
        ) : (
          <path
            className="bar-fill"
            d={`M${left} ${barTop - 1} l6 ${room / 2 + 1} l-6 ${room / 2 + 1} l-6 ${-room / 2 - 1} z`}
          />
        )}
        {bar.critical && <rect className="critical" x={left - 1} y={barTop + room + 2} width={long + 2} height="2" />}
        <text className={bar.side} x={wordsAt} y={barTop + room - 4}>
          {bar.words}
        </text>
      </g>
    );
  };
  return (
    <div className="timeline" ref={box} style={{ containIntrinsicHeight: `auto ${y + FOOT}px` }}>
      {error !== null && <InlineError error={error} />}
      {hasSpans && (
        <>
          <SpanRows
            trace={trace}
            spans={spans}
            axis={{
              x: (us) => x(timeline.place(us)),
              period: timeline.period,
              origin: timeline.origin,
              left: axisLeft,
              right: width,
              isNarrow,
              ticks: timeline.ticks.map(({ at }) => x(at)),
            }}
          />
          <h3>{spanText('nodes')}</h3>
        </>
      )}
      {timeline.rows.length === 0 ? (
        <p className="muted pad">{text(trace.state === 'reported' ? 'timeUnknown' : 'noTimes')}</p>
      ) : (
        <>
          <svg
            width={width}
            height={y + 6}
            viewBox={`0 0 ${width} ${y + 6}`}
            role="group"
            aria-label={text('timelineOver', { duration: formatDuration(timeline.durationUs) })}
          >
            <defs>
              <pattern id="waiting" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                <line className="hatch" x1="0" y1="0" x2="0" y2="6" />
              </pattern>
            </defs>
            {timeline.ticks.map((tick) => (
              <g key={tick.at} className="tick">
                <line x1={x(tick.at)} x2={x(tick.at)} y1={AXIS - 5} y2={y} />
                {hasRoom({ start: x(tick.at) + 3, text: tick.label }, gaps, width) && (
                  <text x={x(tick.at) + 3} y={13}>
                    {tick.label}
                  </text>
                )}
              </g>
            ))}
            {timeline.folds.map((fold, index) => (
              <g key={fold.from} className="fold">
                <rect x={x(fold.from)} y={AXIS - 5} width={x(fold.to) - x(fold.from)} height={y - AXIS + 5} />
                <text x={gaps[index]?.start} y={13}>
                  {gaps[index]?.text}
                </text>
                <title>{text('gap', { duration: formatDuration(fold.durationUs) })}</title>
              </g>
            ))}
            {rows.map(({ row, line, top, nameAt, clockAt }) => (
              <g key={row.id}>
                <line className="row-line" x1="0" x2={width} y1={line} y2={line} />
                <text className="row-name" x="8" y={nameAt}>
                  {shortened(nameOf(row.id), space.letters)}
                  <title>{row.id}</title>
                </text>
                {row.clockOffsetUs !== null && (
                  <text className="clock" x="8" y={clockAt}>
                    {text('clockCorrected', {
                      offset: `${row.clockOffsetUs < 0 ? '' : '+'}${formatDuration(row.clockOffsetUs)}`,
                    })}
                  </text>
                )}
                {row.waits.map((wait) => (
                  <g key={`${wait.from}`}>
                    <rect
                      className="wait"
                      x={x(wait.from)}
                      y={top + ROW_PAD + 4}
                      width={Math.max(0, x(wait.to) - x(wait.from))}
                      height={row.lanes * LANE - 8}
                    />
                    <title>{wait.label}</title>
                    {wait.lane !== null && (
                      <text
                        className="wait-label"
                        x={(x(wait.from) + x(wait.to)) / 2}
                        y={top + ROW_PAD + wait.lane * LANE + 15}
                      >
                        {wait.label}
                      </text>
                    )}
                  </g>
                ))}
                {row.bars.map((bar) => barOf(bar, top, row.lanes))}
              </g>
            ))}
          </svg>
          <p className="timeline-foot">
            <span>
              <i className="key work" /> {text('keyWork')}
            </span>
            <span>
              <i className="key wait" /> {text('keyWait')}
            </span>
            <span>{text('keyMoment')}</span>
            <span>
              <i className="key critical" /> {text('keyCritical')}
            </span>
            {timeline.untimed.length > 0 && <span>{text('untimed', { steps: timeline.untimed.join(', ') })}</span>}
          </p>
        </>
      )}
    </div>
  );
}
