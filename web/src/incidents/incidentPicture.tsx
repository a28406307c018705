import { DAY_MS } from '../../../base/timeUnits.ts';
import { useApi } from '../shared/api/useApi.ts';
import { placeOf } from '../shared/incidents/timeAxis.ts';
import { TIME_STEPS, timeTicks } from '../shared/metrics/timeTicks.ts';
import { formatClock, formatMinute, isoOf } from '../shared/model/time.ts';
import { InlineError } from '../shared/parts/inlineError.tsx';
import { loadedLater } from '../shared/parts/loadedLater.tsx';
import { ReportLoading } from '../shared/report/reportLoading.tsx';
import { CallTracks } from './callTracks.tsx';
import { ClueTracks } from './clueTracks.tsx';
import { Lanes } from './lanes.tsx';
import { incidentsTexts } from './texts.ts';
import { type Charted, leftOf } from './track.tsx';

/** The map loads after the chart, so that the graph library does not delay the page. */
const IncidentMap = loadedLater(
  async () => (await import('../shared/map/incidentMap.tsx')).IncidentMap,
  <ReportLoading rows={8} />,
);

/** The part at each end of the axis, in percent, in which a time label would be cut off. */
const EDGE = 8;
const MAX_TICKS = 6;
/** The chart polls while it reaches the present, because live events come with every block, which is too often. */
const [POLL_MS, RECENT_MS] = [10_000, 120_000];

/** The harm, the changes and the first clues on one time axis, beside the map. */
export function IncidentPicture({ incident }: Pick<Charted, 'incident'>) {
  const { id, to } = incident;
  const { data, error, refetch, isFetched } = useApi(
    ['incidentTimeline', id, to],
    'getIncidentTimeline',
    { id },
    {
      refetchInterval: ({ state }) =>
        (to === null || Date.now() - Date.parse(state.data?.to ?? to) < RECENT_MS) && POLL_MS,
    },
  );
  return (
    <div className="incident-picture">
      <div>
        {error !== null && <InlineError error={error} onRetry={() => void refetch()} />}
        {data ? <Chart incident={incident} timeline={data} /> : error === null && <ReportLoading rows={8} />}
      </div>
      {isFetched && <IncidentMap incident={incident} />}
    </div>
  );
}

function Chart({ incident, timeline }: Omit<Charted, 'axis'>) {
  const text = incidentsTexts.useText();
  const [from, to] = [Date.parse(timeline.from), Date.parse(timeline.to)];
  const axis = { from, to, period: { from: Date.parse(incident.from), to: Date.parse(incident.to ?? timeline.to) } };
  const step = TIME_STEPS.find((one) => (to - from) / one <= MAX_TICKS) ?? TIME_STEPS.at(-1)!;
  const ticks = timeTicks(from, to, step).filter((tick) => Math.abs(placeOf(tick, axis) - 50) < 50 - EDGE);
  const hasLanes = incident.lanes.length > 0 || timeline.calls.length === 0;
  return (
    <div className="lanes">
      <div className="lane-times" aria-hidden="true">
        {ticks.map(isoOf).map((at) => (
          <span key={at} style={leftOf(at, axis)}>
            {to - from > DAY_MS ? formatMinute(at).slice(5) : formatClock(at).slice(0, 8)}
          </span>
        ))}
      </div>
      <CallTracks incident={incident} timeline={timeline} axis={axis} />
      <ClueTracks incident={incident} timeline={timeline} axis={axis} />
      {hasLanes && <Lanes incident={incident} axis={axis} />}
      <p className="muted lanes-hint">
        {text('lanesHint')} {hasLanes && text('hatched')} {timeline.isSampled && text('sampled')}
      </p>
    </div>
  );
}
