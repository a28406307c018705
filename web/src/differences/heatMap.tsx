/* oxlint-disable jsx-a11y/no-noninteractive-tabindex, jsx-a11y/no-noninteractive-element-interactions -- HTML has no control that selects a rectangle. */
import { type KeyboardEvent, type PointerEvent, useRef, useState } from 'react';
import { DAY_MS } from '../../../base/timeUnits.ts';
import type { LatencyMap } from '../shared/api/types.ts';
import { TIME_STEPS, timeTicks } from '../shared/metrics/timeTicks.ts';
import { formatCount } from '../shared/model/countWords.ts';
import { formatDateTime, formatDuration, isoOf } from '../shared/model/time.ts';
import { useWidth } from '../shared/parts/useWidth.ts';
import { type Area, areaOf, type Cell, countIn, placeAmong } from './model/area.ts';
import { areaWords } from './model/words.ts';
import { differenceTexts } from './texts.ts';

/** Pixels. */
const LEFT = 74;
const RIGHT = 8;
const TOP = 8;
const HEIGHT = 240;
const AXIS = 24;
const TICK_ROOM = 110;
const LABEL_ROOM = 20;

const MOVES: Readonly<Record<string, readonly [columns: number, rows: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, 1],
  ArrowDown: [0, -1],
  Home: [-Infinity, 0],
  End: [Infinity, 0],
  PageUp: [0, Infinity],
  PageDown: [0, -Infinity],
};

interface Props {
  readonly map: LatencyMap;
  readonly selected: Area | null;
  readonly onSelect: (area: Required<Area> | null) => void;
}

/** Transactions by their start and their duration. The pointer or the keyboard selects a rectangle. */
export function HeatMap({ map, selected, onSelect }: Props) {
  const text = differenceTexts.useText();
  const box = useRef<HTMLDivElement>(null);
  const width = Math.max(1, useWidth(box) - LEFT - RIGHT);
  /** The rectangle that is being drawn, or the cell that is pointed at. */
  const [draft, setDraft] = useState<{ readonly anchor: Cell; readonly cursor: Cell } | null>(null);
  const isDragging = useRef(false);
  const [columns, rows] = [map.counts.length, map.durationsUs.length - 1];
  const times = map.times.map((time) => Date.parse(time));
  const x = (column: number) => LEFT + (column * width) / columns;
  const y = (row: number) => TOP + HEIGHT - (row * HEIGHT) / rows;
  const inside = (column: number, row: number): Cell => ({
    column: Math.max(0, Math.min(columns - 1, Math.floor(column))),
    row: Math.max(0, Math.min(rows - 1, Math.floor(row))),
  });
  const pointedAt = ({ clientX, clientY, currentTarget }: PointerEvent): Cell => {
    const { left, top } = currentTarget.getBoundingClientRect();
    return inside(((clientX - left - LEFT) * columns) / width, ((top + TOP + HEIGHT - clientY) * rows) / HEIGHT);
  };
  const moveTo = (cursor: Cell, isExtended: boolean) =>
    setDraft((before) => ({ anchor: isExtended ? (before?.anchor ?? cursor) : cursor, cursor }));
  const corner = inside(0, rows);
  const onKeyDown = (event: KeyboardEvent) => {
    const { anchor, cursor } = draft ?? { anchor: corner, cursor: corner };
    const move = MOVES[event.key];
    if (move !== undefined) {
      const next = inside(cursor.column + move[0], cursor.row + move[1]);
      setDraft({ anchor: event.shiftKey ? anchor : next, cursor: next });
    } else if (event.key === 'Enter' || event.key === ' ') {
      onSelect(areaOf(map, anchor, cursor));
    } else if (event.key === 'Escape') {
      onSelect(null);
    } else {
      return;
    }
    event.preventDefault();
  };
  const rectangle = (area: Area) => {
    const left = x(area.from === undefined ? 0 : placeAmong(times, Date.parse(area.from)));
    const right = x(area.to === undefined ? columns : placeAmong(times, Date.parse(area.to)));
    const top = y(placeAmong(map.durationsUs, (area.maxDurationUs ?? Infinity) + 1));
    const bottom = y(placeAmong(map.durationsUs, area.minDurationUs ?? 0));
    return { x: left, y: top, width: Math.max(0, right - left), height: Math.max(0, bottom - top) };
  };
  const most = Math.max(1, ...map.counts.flat());
  const every = Math.ceil((LABEL_ROOM * rows) / HEIGHT);
  const drafted = draft && areaOf(map, draft.anchor, draft.cursor);
  return (
    <>
      <div
        ref={box}
        className="heat-map"
        role="application"
        tabIndex={0}
        aria-label={text('mapLabel')}
        aria-describedby="heat-map-help"
        onKeyDown={onKeyDown}
        onFocus={() => setDraft((before) => before ?? { anchor: corner, cursor: corner })}
        onBlur={() => setDraft(null)}
        onPointerDown={(event) => {
          isDragging.current = event.button === 0;
          event.currentTarget.setPointerCapture(event.pointerId);
          moveTo(pointedAt(event), false);
        }}
        onPointerMove={(event) => moveTo(pointedAt(event), isDragging.current)}
        onPointerUp={(event) => {
          if (isDragging.current) {
            onSelect(areaOf(map, draft?.anchor ?? pointedAt(event), pointedAt(event)));
          }
          isDragging.current = false;
        }}
        onPointerCancel={() => {
          isDragging.current = false;
        }}
        onPointerLeave={() => setDraft(null)}
      >
        <svg width="100%" height={TOP + HEIGHT + AXIS} aria-hidden="true">
          {map.durationsUs.map(
            (us, row) =>
              row % every === 0 && (
                <g key={us}>
                  <line x1={LEFT} x2={LEFT + width} y1={y(row)} y2={y(row)} />
                  <text x={LEFT - 8} y={y(row) + 4} textAnchor="end">
                    {formatDuration(us)}
                  </text>
                </g>
              ),
          )}
          {map.counts.flatMap((counts, column) =>
            counts.map(
              (count, row) =>
                count > 0 && (
                  <rect
                    key={`${times[column]} ${map.durationsUs[row]}`}
                    className="heat-cell"
                    x={x(column) + 0.5}
                    y={y(row + 1) + 0.5}
                    width={Math.max(1, width / columns - 1)}
                    height={HEIGHT / rows - 1}
                    // A single outlier must stay visible beside thousands.
                    fillOpacity={0.3 + (0.7 * Math.log(count)) / Math.log(Math.max(2, most))}
                  />
                ),
            ),
          )}
          <TimeLabels from={times[0] ?? 0} to={times.at(-1) ?? 0} width={width} />
          {selected !== null && <rect className="heat-selected" {...rectangle(selected)} />}
          {drafted !== null && <rect className="heat-draft" {...rectangle(drafted)} />}
        </svg>
      </div>
      <div className="heat-foot">
        <output>
          {draft !== null &&
            drafted !== null &&
            text(map.read < map.total ? 'cellsAbout' : 'cells', {
              area: areaWords(drafted),
              number: formatCount(countIn(map, draft.anchor, draft.cursor)),
            })}
        </output>
        <span className="muted">
          {formatCount(1)} <span className="heat-scale" /> {text('perCell', { most: formatCount(most) })}
        </span>
      </div>
      <p id="heat-map-help" className="muted">
        {text('mapHelp')}
      </p>
    </>
  );
}

function TimeLabels({ from, to, width }: { readonly from: number; readonly to: number; readonly width: number }) {
  const step = TIME_STEPS.find((ms) => (ms * width) / (to - from) >= TICK_ROOM) ?? to - from;
  const [start, end] = step >= DAY_MS ? [0, 10] : [to - from > DAY_MS ? 5 : 11, step < 60_000 ? 19 : 16];
  return timeTicks(from, to, step).map((tick) => {
    const at = ((tick - from) * width) / (to - from);
    return (
      <text key={tick} x={LEFT + at} y={TOP + HEIGHT + 17} textAnchor={at > width - 40 ? 'end' : 'middle'}>
        {formatDateTime(isoOf(tick)).slice(start, end)}
      </text>
    );
  });
}
