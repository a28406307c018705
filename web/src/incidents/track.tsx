import type { ReactNode } from 'react';
import type { IncidentTimeline } from '../../../server/incidents/timelineRoute.ts';
import type { Incident } from '../shared/api/types.ts';
import { placeOf, stretchOf } from '../shared/incidents/timeAxis.ts';
import type { TimeWindow } from '../shared/model/range.ts';

export interface Axis extends TimeWindow {
  /** The incident itself. */
  readonly period: TimeWindow;
}

export type Charted = Readonly<{ incident: Incident; timeline: IncidentTimeline; axis: Axis }>;

export const leftOf = (iso: string, axis: Axis) => ({ left: `${placeOf(Date.parse(iso), axis)}%` });
export const isOn = (axis: Axis, millis: number): boolean => millis >= axis.from && millis <= axis.to;

interface Props {
  readonly axis: Axis;
  readonly name: ReactNode;
  readonly caption?: ReactNode;
  readonly kind?: 'at-fault' | 'durations' | 'series' | undefined;
  readonly children?: ReactNode;
}

/** One row of an incident's chart. Its children place themselves in percent, so that the chart fits any screen and paper. */
export const Track = ({ axis, name, caption, kind, children }: Props) => (
  <>
    <span className={`lane-name ${kind ?? ''}`}>{name}</span>
    <div className="lane">
      <i className="lane-shade" style={stretchOf(axis.period, axis)} />
      {caption && <p>{caption}</p>}
      <div className={`lane-plot ${kind ?? ''}`}>{children}</div>
    </div>
  </>
);
