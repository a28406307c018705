import { type ReactNode, useId, useState } from 'react';
import type { TimeWindow } from '../model/range.ts';
import { formatClock, formatDateTime, isoOf } from '../model/time.ts';
import { modelTexts } from '../model/texts.ts';
import { PALETTES, useDark } from '../theme.ts';
import { LineChart, strokeOf } from './lineChart.tsx';
import { aligned, type ChartPanel, factsOf, formatValue, hasValues, nearest, unitName } from './panel.ts';
import { panelTitle } from './panelTitle.ts';
import { metricsTexts } from './texts.ts';

/** If the last value is older, its time is shown too. */
const OLD_STEPS = 5;

interface Props {
  readonly panels: readonly ChartPanel[];
  readonly window: TimeWindow;
  readonly stepMs: number;
  readonly mark?: TimeWindow;
  readonly markName?: string;
  /** The label on the left of the hovered time. */
  readonly children?: ReactNode;
}

/**
 * Charts with the same time range and one cursor. Hovering over one of them, or moving the slider, shows the values at that time in all of
 * them.
 */
export function MetricPanels({ panels, window, stepMs, mark, markName, children }: Props) {
  const text = metricsTexts.useText();
  const [at, setAt] = useState<number | null>(null);
  const slider = useId();
  const shown = panels.filter(({ lines }) => lines.some(hasValues));
  const silent = panels.filter((panel) => !shown.includes(panel));
  const steps = Math.max(1, Math.round((window.to - window.from) / stepMs));
  // Ignore a hovered time that has left the range as time passed.
  const here = at === null || at < window.from || at > window.to ? null : at;
  const position = here === null ? steps : Math.round((here - window.from) / stepMs);
  return (
    <div className="metric-panels">
      <div className="metric-bar">
        {children}
        <label htmlFor={slider} className="metric-cursor">
          <span>
            {here === null ? text('latestValues') : text('valuesAt', { time: formatClock(isoOf(here)).slice(0, 8) })}
          </span>
          <input
            id={slider}
            type="range"
            min={0}
            max={steps}
            value={position}
            aria-label={text('cursor')}
            aria-valuetext={here === null ? text('cursorLatest') : formatDateTime(isoOf(here))}
            onChange={(event) => {
              const step = Number(event.target.value);
              setAt(step >= steps ? null : window.from + step * stepMs);
            }}
          />
        </label>
        {mark && (
          <span className="mark-key">
            <i aria-hidden="true" /> {markName}
          </span>
        )}
      </div>
      <div className="charts">
        {shown.map((panel) => (
          <Panel key={panel.id} panel={panel} window={window} stepMs={stepMs} mark={mark} at={here} onAt={setAt} />
        ))}
      </div>
      {silent.length > 0 && (
        <p className="muted silent">{metricsTexts.rich('silent', { panels: <SilentPanels panels={silent} /> })}</p>
      )}
    </div>
  );
}

/** The names of charts without values, within a sentence. */
function SilentPanels({ panels }: { readonly panels: readonly ChartPanel[] }) {
  return panels.map((panel, index) => (
    <span key={panel.id}>
      {index > 0 && modelTexts.text('comma')}
      <span title={panel.metric}>{panelTitle(panel).replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())}</span>
    </span>
  ));
}

interface PanelProps {
  readonly panel: ChartPanel;
  readonly window: TimeWindow;
  readonly stepMs: number;
  readonly mark: TimeWindow | undefined;
  readonly at: number | null;
  readonly onAt: (at: number | null) => void;
}

function Panel({ panel, window, stepMs, mark, at, onAt }: PanelProps) {
  const text = metricsTexts.useText();
  const palette = PALETTES[useDark() ? 'dark' : 'light'];
  const unit = unitName(panel.unit);
  // Treat rates separately, because the last block height stays valid after a node has died, but the last rate does not.
  const isRate = panel.unit === 'perSecond' || panel.unit === 'cores';
  const { times, values } = aligned(panel.lines);
  const index = at === null ? null : nearest(times, at);
  return (
    <figure className="metric-panel" data-panel={panel.id}>
      <figcaption title={panel.metric}>
        {panelTitle(panel)}
        {panel.of !== undefined && <span> {panel.of}</span>}
        {unit !== '' && <span className="muted">{text('withUnit', { unit })}</span>}
      </figcaption>
      <LineChart panel={panel} window={window} mark={mark} at={at} onAt={onAt} />
      <ul className="chart-legend">
        {panel.lines.map((line, number) => {
          const { colour, dash } = strokeOf(line.look ?? number, palette);
          const facts = factsOf(line);
          const value = index === null ? (facts?.last ?? null) : (values[number]?.[index] ?? null);
          const old = index === null && facts !== null && facts.lastAt < window.to - OLD_STEPS * stepMs;
          return (
            <li key={line.name}>
              <svg width="18" height="8" aria-hidden="true">
                <line x1="0" x2="18" y1="4" y2="4" stroke={colour} strokeWidth="2.5" strokeDasharray={dash.join(' ')} />
              </svg>
              {line.name !== '' && <span className="line-name">{line.name}</span>}
              <b>{formatValue(old && isRate ? null : value, panel.unit)}</b>
              {old && (
                <span className="muted">
                  {' '}
                  {text(isRate ? 'since' : 'at', { time: formatClock(isoOf(facts.lastAt)).slice(0, 8) })}
                </span>
              )}
            </li>
          );
        })}
        {panel.more > 0 && <li className="muted">{text('moreLines', { number: panel.more })}</li>}
      </ul>
    </figure>
  );
}
