import { LANE_MARGIN_MS } from '#diagnosis/basics/incident.ts';
import type { Incident } from '../shared/api/types.ts';
import { periodWords } from '../shared/incidents/incidentWords.ts';
import { stretchOf } from '../shared/incidents/timeAxis.ts';
import { displayNames } from '../shared/model/names.ts';
import { formatClock } from '../shared/model/time.ts';
import { NodeLink } from '../shared/parts/nodeLink.tsx';
import { incidentsTexts } from './texts.ts';
import { type Axis, leftOf, Track } from './track.tsx';

/** Shows one lane per node with its activity before, during and after an incident, above the blocks of that period. */
export function Lanes({ incident, axis }: { readonly incident: Incident; readonly axis: Axis }) {
  const text = incidentsTexts.useText();
  const { lanes, nodes, blockTimes } = incident;
  const names = displayNames(lanes.map(({ node }) => node));
  const bar = (period: Incident['lanes'][number]['periods'][number]) => {
    const window = { from: Date.parse(period.from), to: Date.parse(period.to) };
    const [state, when] = [text(period.state), periodWords(period, null, window.from)];
    const look = { 'data-state': period.state, style: stretchOf(window, axis), title: `${state} · ${when}` };
    return (
      <span key={`${state} ${period.from}`} className="lane-period" {...look}>
        <span aria-hidden="true">{state}</span>
        <span className="visually-hidden">{look.title}</span>
      </span>
    );
  };
  const name = (node: string) => <NodeLink id={node}>{names.get(node)}</NodeLink>;
  // An empty lane would read as a time without blocks, so the time that an incident does not store is hatched.
  const omitted = [
    { from: axis.from, to: axis.period.from - LANE_MARGIN_MS },
    { from: axis.period.to + LANE_MARGIN_MS, to: axis.to },
  ]
    .filter(({ from, to }) => from < to)
    .map((part) => <i key={part.from} className="lane-omitted" style={stretchOf(part, axis)} />);
  return (
    <>
      {lanes.map(({ node, periods }) => (
        <Track key={node} axis={axis} name={name(node)} kind={nodes.includes(node) ? 'at-fault' : undefined}>
          {omitted}
          {periods.map(bar)}
        </Track>
      ))}
      {blockTimes.length > 0 && (
        <Track axis={axis} name={text('blocks')}>
          {omitted}
          {[...new Set(blockTimes)].map((at) => (
            <i key={at} className="lane-block" style={leftOf(at, axis)} title={formatClock(at)} />
          ))}
        </Track>
      )}
    </>
  );
}
