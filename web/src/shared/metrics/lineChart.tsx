/* oxlint-disable jsx-a11y/prefer-tag-over-role -- a canvas has no such tag. */
import { useEffect, useEffectEvent, useLayoutEffect, useMemo, useRef } from 'react';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import type { TimeWindow } from '../model/range.ts';
import { formatClock, formatDay, isoOf } from '../model/time.ts';
import { useWidth } from '../parts/useWidth.ts';
import { PALETTES, type Palette, useDark } from '../theme.ts';
import {
  type Aligned,
  aligned,
  axisRange,
  type ChartPanel,
  describe,
  formatTick,
  LINE_COLOURS,
  tickSteps,
} from './panel.ts';
import { panelTitle } from './panelTitle.ts';
import { DAY_MS } from '../../../../base/timeUnits.ts';
import { TIME_STEPS, timeTicks } from './timeTicks.ts';

const HEIGHT = 132;
const AXIS_FONT = '12px system-ui, -apple-system, "Segoe UI", Roboto, "Noto Sans", "DejaVu Sans", sans-serif';
/** As a share of the chart's width. */
const AT_THE_END = 0.07;

/** Colour and dashes of a line, in the chart and in its legend. */
export function strokeOf(index: number, palette: Palette): { readonly colour: string; readonly dash: number[] } {
  const dash = [[], [6, 4], [2, 3]][Math.floor(index / LINE_COLOURS) % 3] ?? [];
  return { colour: palette.lines[index % LINE_COLOURS] ?? palette.text, dash };
}

interface Props {
  readonly panel: ChartPanel;
  readonly window: TimeWindow;
  /** A highlighted time range. */
  readonly mark?: TimeWindow | undefined;
  /** Position of the cursor that all charts share, in milliseconds since 1970; null for none. */
  readonly at: number | null;
  readonly onAt: (at: number | null) => void;
}

/** One small chart. It has a text alternative, and its legend is next to it. */
export function LineChart({ panel, window, mark, at, onAt }: Props) {
  const palette = PALETTES[useDark() ? 'dark' : 'light'];
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | null>(null);
  const width = useWidth(box);
  const data = useMemo(() => aligned(panel.lines), [panel.lines]);
  const pointed = useEffectEvent((moved: uPlot) => {
    // React only to user events, because the cursor also moves when the user points at another chart.
    if ((moved.cursor.event ?? null) === null) {
      return;
    }
    const index = moved.cursor.idx ?? null;
    onAt(index === null ? null : (data.times[index] ?? null));
  });

  // The chart is created again only if these change. Otherwise, it gets the new values.
  const { unit, id } = panel;
  const looks = JSON.stringify(panel.lines.map((line, index) => line.look ?? index));
  const drawn = useRef({ data, window, mark });
  useLayoutEffect(() => {
    drawn.current = { data, window, mark };
  });
  useLayoutEffect(() => {
    if (box.current === null || width === 0) {
      return undefined;
    }
    const steps = tickSteps(unit);
    const axis = {
      font: AXIS_FONT,
      stroke: palette.muted,
      ticks: { show: false },
      grid: { stroke: palette.grid, width: 1 },
    };
    const made = new uPlot(
      {
        width,
        height: HEIGHT,
        ms: 1,
        padding: [8, 8, 0, 0],
        legend: { show: false },
        cursor: { y: false, drag: { x: false, y: false }, points: { size: 6 } },
        scales: {
          x: { time: true, range: () => [drawn.current.window.from, drawn.current.window.to] },
          y: { range: (_, lowest, highest) => axisRange(lowest, highest, unit, id) },
        },
        series: [
          {},
          ...(JSON.parse(looks) as number[]).map((look) => {
            const { colour, dash } = strokeOf(look, palette);
            return { stroke: colour, dash, width: 1.6, points: { show: lone, size: 4, fill: colour } };
          }),
        ],
        axes: [
          {
            ...axis,
            space: 56,
            size: 26,
            incrs: [...TIME_STEPS],
            splits: (_, __, from, to, step) => timeTicks(from, to, step),
            values: (chart, ticks, _, __, step) => ticks.map((tick) => clock(chart, tick, step)),
          },
          {
            ...axis,
            size: 62,
            space: 24,
            ...(steps === undefined ? {} : { incrs: steps }),
            values: (_, ticks) => ticks.map((tick) => formatTick(tick, unit)),
          },
        ],
        hooks: {
          setCursor: [(moved) => pointed(moved)],
          drawAxes: [(chart) => drawMark(chart, drawn.current.mark, palette)],
        },
      },
      dataOf(drawn.current.data),
      box.current,
    );
    plot.current = made;
    return () => {
      made.destroy();
      plot.current = null;
    };
  }, [looks, unit, id, palette, width]);

  useLayoutEffect(() => {
    plot.current?.setData(dataOf(data));
  }, [data]);
  const { from, to } = window;
  useLayoutEffect(() => {
    plot.current?.setScale('x', { min: from, max: to });
  }, [from, to]);

  useEffect(() => {
    const left = at === null || plot.current === null ? -10 : plot.current.valToPos(at, 'x');
    plot.current?.setCursor({ left, top: at === null ? -10 : 1 }, false);
  });

  return (
    <div
      className="chart-canvas"
      role="img"
      aria-label={describe({ ...panel, title: panelTitle(panel) })}
      ref={box}
      style={{ height: HEIGHT }}
    />
  );
}

const dataOf = ({ times, values }: Aligned): uPlot.AlignedData => [[...times], ...values.map((line) => [...line])];

/** A point between two gaps is visible only as a dot. If a line has such points, all its points are drawn as dots. */
function lone(chart: uPlot, series: number): boolean {
  const values = chart.data[series] ?? [];
  let alone = 0;
  for (let at = 0; at < values.length; at++) {
    const [before, value, after] = [values[at - 1], values[at], values[at + 1]];
    if (value !== null && value !== undefined && (before ?? null) === null && (after ?? null) === null) {
      alone++;
    }
  }
  return alone > 0;
}

/** Empty at the right edge, where the label would be cut off. */
function clock(chart: uPlot, tick: number, step: number): string {
  const { min, max } = chart.scales['x'] ?? {};
  if (typeof min === 'number' && typeof max === 'number' && (max - tick) / (max - min) < AT_THE_END) {
    return '';
  }
  return step >= DAY_MS ? formatDay(tick).slice(5) : formatClock(isoOf(tick)).slice(0, step < 60_000 ? 8 : 5);
}

function drawMark(chart: uPlot, mark: TimeWindow | undefined, palette: Palette): void {
  if (mark === undefined) {
    return;
  }
  const { ctx, bbox } = chart;
  const least = 2 * devicePixelRatio;
  const [left, right] = [chart.valToPos(mark.from, 'x', true), chart.valToPos(mark.to, 'x', true)];
  const start = Math.max(bbox.left, Math.min(left, (left + right - least) / 2));
  const end = Math.min(bbox.left + bbox.width, Math.max(right, start + least));
  if (end <= start) {
    return;
  }
  ctx.save();
  ctx.fillStyle = palette.accent;
  ctx.globalAlpha = 0.28;
  ctx.fillRect(start, bbox.top, end - start, bbox.height);
  ctx.globalAlpha = 1;
  // Draw a flag on top, because the marked range itself may be extremely narrow.
  ctx.beginPath();
  const [middle, size] = [(start + end) / 2, 4 * devicePixelRatio];
  ctx.moveTo(middle - size, bbox.top - size);
  ctx.lineTo(middle + size, bbox.top - size);
  ctx.lineTo(middle, bbox.top + size / 2);
  ctx.fill();
  ctx.restore();
}
