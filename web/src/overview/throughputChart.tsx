/* oxlint-disable jsx-a11y/prefer-tag-over-role -- a canvas has no such tag. */
import { type ReactNode, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { useNavigate } from 'react-router';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { formatTick } from '../shared/metrics/panel.ts';
import { DAY_MS } from '../../../base/timeUnits.ts';
import { TIME_STEPS, timeTicks } from '../shared/metrics/timeTicks.ts';
import { formatClock, formatDateTime, isoOf } from '../shared/model/time.ts';
import { useHeight, useWidth } from '../shared/parts/useWidth.ts';
import { PALETTES, stateColours, useDark } from '../shared/theme.ts';
import { formatRate } from './figureTiles.tsx';
import { searchFor } from '../shared/range/searchFor.ts';
import type { PageRange } from '../shared/range/pageRange.ts';
import { type Column, heightOf, STACKED, totalOf } from './model/throughput.ts';
import { overviewTexts } from './texts.ts';

interface Props {
  readonly columns: readonly Column[];
  /** The figures of the same range a day or a week earlier, drawn as a line. */
  readonly before: readonly Column[];
  readonly range: PageRange;
  readonly label: string;
  readonly fontSize: number;
  /** Drawn over the plot, whose width is the time range. */
  readonly children: ReactNode;
}

/** Half the width of a time below the chart, as a multiple of the font size. */
const HALF_LABEL = 2.6;
/** Space around the plot, as multiples of the font size. */
const [TOP, BOTTOM, LEFT] = [1.8, 2.2, 3.6];
const RIGHT_PX = 2;

/** The transactions of each state on top of each other. A click opens the transactions of a bar. */
export function ThroughputChart({ columns, before, range, label, fontSize, children }: Props) {
  const text = overviewTexts.useText();
  const palette = PALETTES[useDark() ? 'dark' : 'light'];
  const navigate = useNavigate();
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | null>(null);
  const width = useWidth(box);
  const height = useHeight(box);
  const [pointed, setPointed] = useState<number | null>(null);
  const { from, to, bucketMs } = range;
  const data: uPlot.AlignedData = [
    columns.map(({ at }) => at),
    // The highest layer is drawn first, and the lower ones over it.
    ...STACKED.map((_, layer) => columns.map((column) => heightOf(column, layer))).toReversed(),
    columns.map((_, index) =>
      before.length === 0 ? null : before[index] === undefined ? null : totalOf(before[index]),
    ),
  ];
  const drawn = useRef({ data, from, to, bucketMs });
  useLayoutEffect(() => {
    drawn.current = { data, from, to, bucketMs };
    plot.current?.setData(data);
  });
  const open = useEffectEvent((index: number | null | undefined) => {
    const at = columns[index ?? -1]?.at;
    if (at !== undefined) {
      const part = { from: Math.max(from, at), to: Math.min(to, at + bucketMs) };
      void navigate(searchFor({ ...range, kind: 'own', span: null, ...part }));
    }
  });
  useLayoutEffect(() => {
    if (box.current === null || width === 0 || height === 0) {
      return undefined;
    }
    const font = `${fontSize}px system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "DejaVu Sans", sans-serif`;
    const axis = { font, stroke: palette.muted, ticks: { show: false }, grid: { stroke: palette.grid, width: 1 } };
    const bars = uPlot.paths.bars?.({ size: [0.86], align: 1 });
    const bar = (fill: string) => ({ fill, width: 0, points: { show: false }, ...(bars && { paths: bars }) });
    const steps = uPlot.paths.stepped?.({ align: 1 });
    const made = new uPlot(
      {
        width,
        height,
        ms: 1,
        padding: [fontSize * TOP, RIGHT_PX, 0, 0],
        legend: { show: false },
        cursor: { y: false, drag: { x: false, y: false }, points: { show: false } },
        scales: {
          x: { time: true, range: () => [drawn.current.from, drawn.current.to] },
          y: { range: (_, __, highest) => [0, Math.max(0.1, (highest ?? 0) * 1.08)] },
        },
        series: [
          {},
          ...STACKED.map((state) => bar(stateColours(palette)[state])).toReversed(),
          {
            stroke: palette.accent,
            dash: [4, 3],
            width: 1.4,
            points: { show: false },
            ...(steps && { paths: steps }),
          },
        ],
        axes: [
          {
            ...axis,
            grid: { show: false },
            space: fontSize * 6,
            size: fontSize * BOTTOM,
            incrs: [...TIME_STEPS],
            splits: (_, __, first, last, step) => timeTicks(first, last, step),
            values: (_, ticks) => ticks.map((tick) => clock(tick, drawn.current, (HALF_LABEL * fontSize) / width)),
          },
          {
            ...axis,
            size: fontSize * LEFT,
            space: fontSize * 2.6,
            values: (_, ticks) => ticks.map((tick) => formatTick(tick, 'perSecond')),
          },
        ],
        hooks: { setCursor: [(moved) => setPointed(moved.cursor.idx ?? null)] },
      },
      drawn.current.data,
      box.current,
    );
    made.over.addEventListener('click', () => open(made.cursor.idx));
    plot.current = made;
    return () => {
      made.destroy();
      plot.current = null;
    };
  }, [palette, width, height, fontSize]);
  const shown = pointed === null ? undefined : columns[pointed];
  return (
    <>
      <div className="throughput-plot">
        <div className="throughput-chart" role="img" aria-label={label} ref={box} />
        <div className="axis-marks" style={{ fontSize, inset: `0 ${RIGHT_PX}px ${BOTTOM}em ${LEFT}em` }}>
          {children}
        </div>
      </div>
      <p className="muted chart-readout" aria-hidden="true">
        {shown === undefined
          ? text('chartHint')
          : text('at', { time: formatDateTime(isoOf(shown.at)).slice(0, 19), rate: formatRate(totalOf(shown)) })}
      </p>
    </>
  );
}

/** Empty at the right edge, where the label would be cut off. */
function clock(tick: number, { from, to }: Pick<PageRange, 'from' | 'to'>, endShare: number): string {
  const length = to - from;
  if ((to - tick) / length < endShare) {
    return '';
  }
  const time = formatClock(isoOf(tick));
  if (length <= DAY_MS) {
    return time.slice(0, length < 600_000 ? 8 : 5);
  }
  return formatDateTime(isoOf(tick)).slice(length > 365 * DAY_MS ? 0 : 5, length > 3 * DAY_MS ? 10 : 16);
}
