/* oxlint-disable jsx-a11y/prefer-tag-over-role -- The marks of the blocks are no image file. */
import { Fragment } from 'react';
import { periodWords } from '../shared/incidents/incidentWords.ts';
import { placeOf, stretchOf } from '../shared/incidents/timeAxis.ts';
import { DAY_MS } from '../../../base/timeUnits.ts';
import { displayNames } from '../shared/model/names.ts';
import { formatClock, formatMinute, isoOf } from '../shared/model/time.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { laneAxis } from './model/laneAxis.ts';
import { incidentsTexts } from './texts.ts';
import type { ShownIncident } from './withIncident.tsx';

/** The part at each end of the axis, in percent, in which a time label would be cut off. */
const EDGE = 4;

/** Shows one lane per node with its activity before, during and after an incident, above the blocks of that period. */
export function Lanes({ incident, openAt }: ShownIncident) {
  const text = incidentsTexts.useText();
  const axis = laneAxis(incident, openAt);
  const names = displayNames(incident.lanes.map(({ node }) => node));
  const blocks = [...new Set(incident.blockTimes)].filter(
    (at) => Date.parse(at) >= axis.from && Date.parse(at) <= axis.to,
  );
  const shade = <i className="lane-shade" style={stretchOf(axis.period, axis)} />;
  const place = (millis: number) => ({ left: `${placeOf(millis, axis)}%` });
  const isLong = axis.to - axis.from > DAY_MS;
  return (
    <>
      <div className="lanes">
        {incident.lanes.map(({ node, periods }) => (
          <Fragment key={node}>
            <span className={incident.nodes.includes(node) ? 'lane-name at-fault' : 'lane-name'}>
              <NodeLink id={node}>{names.get(node) ?? node}</NodeLink>
            </span>
            <div className="lane">
              {shade}
              {periods.map((period) => {
                const window = { from: Date.parse(period.from), to: Date.parse(period.to) };
                const when = periodWords(period, null, window.from);
                return (
                  window.to > axis.from &&
                  window.from < axis.to && (
                    <span
                      key={`${period.state} ${period.from}`}
                      className="lane-period"
                      data-state={period.state}
                      style={stretchOf(window, axis)}
                      title={`${text(period.state)} · ${when}`}
                    >
                      {text(period.state)}
                      <span className="visually-hidden"> {when}</span>
                    </span>
                  )
                );
              })}
            </div>
          </Fragment>
        ))}
        {incident.blockTimes.length > 0 && (
          <>
            <span className="lane-name">{text('blocks')}</span>
            <div className="lane" role="img" aria-label={text('blockCount', { count: blocks.length })}>
              {shade}
              {blocks.map((at) => (
                <i key={at} className="lane-block" style={place(Date.parse(at))} title={formatClock(at)} />
              ))}
            </div>
          </>
        )}
        <div className="lane-times" aria-hidden="true">
          {axis.ticks
            .filter((tick) => placeOf(tick, axis) > EDGE && placeOf(tick, axis) < 100 - EDGE)
            .map((tick) => (
              <span key={tick} style={place(tick)}>
                {isLong ? formatMinute(isoOf(tick)).slice(5) : formatClock(isoOf(tick)).slice(0, 8)}
              </span>
            ))}
        </div>
      </div>
      <p className="muted lanes-hint">{text('lanesHint')}</p>
    </>
  );
}
