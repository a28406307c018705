import { memoised } from '#base/memoised.ts';
import { SECOND_MS } from '#base/timeUnits.ts';
import { BEFORE_START_MS } from '#trace/topology/consensusLeaders.ts';
import { between, byTime, endOf, isoOf, lastUntil, type Moment, type Period, runsOf } from '../signals/time.ts';
import type { NodeHistory, Timeline } from '../signals/timeline.ts';
import { type Incident, type Lane, LANE_MARGIN_MS } from '../basics/incident.ts';
import type { Outage } from '../outages/outage.ts';
import { consentersOf } from '../signals/consenters.ts';
import { isCrash } from '../signals/reports.ts';
import type { Observation } from '../observations/observation.ts';
import { observedOutage } from '../observations/ofNodes/nodeOutages.ts';

type Lanes = Pick<Incident, 'lanes' | 'blockTimes'>;
type State = Lane['periods'][number]['state'];

const MAX_LANES = 12;
const MAX_BLOCKS = 200;
/** A lane keeps only this many of its latest periods. */
const MAX_PERIODS = 500;

/** What the nodes did from shortly before an incident until shortly after it. */
export function lanesOf(timeline: Timeline, group: Observation, outages: readonly Outage[]): Lanes {
  const from = group.from - LANE_MARGIN_MS;
  const to = Math.max(group.from, Math.min(endOf(group) + LANE_MARGIN_MS, timeline.at));
  const { channel, area } = group;
  const consenters = area === 'ordering' && channel !== null ? consentersOf(timeline, channel).at(from) : [];
  const shown = area === 'ordering' || area === 'peers' ? [...group.nodes, ...consenters] : [];
  const ids = [...new Set(shown)].slice(0, MAX_LANES).toSorted();
  const blocks = channel === null ? [] : between(timeline.blocks(channel), from, to);
  const step = Math.ceil(blocks.length / MAX_BLOCKS);
  return {
    lanes: ids.map((node) => ({ node, periods: periodsOf(timeline, node, channel, { from, to }, outages) })),
    blockTimes: blocks.filter((_, index) => index % step === 0).map(({ at }) => isoOf(at)),
  };
}

/** Combines the lanes of one derivation of an incident, up to a time, with the lanes of another derivation after that time. */
export function joinLanes(earlier: Incident, later: Incident, time: string): Lanes {
  const lanes = later.lanes.map(({ node, periods }) => {
    const before = earlier.lanes.find((one) => one.node === node)?.periods.filter(({ from }) => from < time) ?? [];
    const after = periods.filter(({ to }) => to >= time);
    if (after[0] !== undefined && after[0].from < time && (before.at(-1)?.to ?? '') >= time) {
      after[0] = { ...after[0], from: before.pop()!.from };
    }
    return { node, periods: before.concat(after).slice(-MAX_PERIODS) };
  });
  const times = [...earlier.blockTimes.filter((at) => at < time), ...later.blockTimes.filter((at) => at >= time)];
  if (times.length <= MAX_BLOCKS) {
    return { lanes, blockTimes: times };
  }
  // Sample by time, because the earlier blocks are already a sample. The slot width only ever doubles, so the same blocks are kept.
  const slotMs = 2 ** Math.ceil(Math.log2((Date.parse(times.at(-1)!) - Date.parse(times[0]!)) / (MAX_BLOCKS - 1)));
  return { lanes, blockTimes: [...new Map(times.map((at) => [Math.floor(Date.parse(at) / slotMs), at])).values()] };
}

/** Memoised, because every incident of a node needs the node's absences. */
const absencesOf = memoised((timeline: Timeline) =>
  memoised((outages: readonly Outage[]) => memoised(({ id }: NodeHistory) => findAbsences(timeline, id, outages))),
);

/** The starts and ends of a node's absences, sorted by time. Only a start has a state. */
function findAbsences(timeline: Timeline, id: string, outages: readonly Outage[]) {
  const absences = outages
    .filter(({ node, isIsolated }) => node === id && isIsolated !== true)
    .map((outage) => observedOutage(timeline, outage))
    .filter(({ kind }) => kind !== 'peer_behind' && kind !== 'node_cut_off')
    .flatMap(({ fact: { outage }, kind }) => {
      const crash = outage.own.find(isCrash)?.at;
      const isDown = kind !== 'node_frozen' && kind !== 'node_unreachable';
      const since = crash ?? outage.from;
      const back = isDown
        ? outage.starts.findLast((at) => at > since)
        : timeline.nextLife(id, since + 2 * SECOND_MS)?.at;
      const absence = { state: isDown ? 'down' : 'silent', at: since, to: back ?? endOf(outage) } as const;
      return kind === 'state_database_unavailable' && crash === undefined ? [] : absence;
    });
  // An absence that overlaps an earlier one counts from the end of the earlier one.
  let end = -Infinity;
  return absences.toSorted(byTime).flatMap(({ state, at, to }): (Moment & { state?: State })[] => {
    const from = Math.max(at, end);
    end = Math.max(from, to);
    return [{ at: from, state }, { at: end }];
  });
}

function periodsOf(
  timeline: Timeline,
  id: string,
  channel: string | null,
  window: Period & { readonly to: number },
  outages: readonly Outage[],
): Lane['periods'] {
  const { life, starts } = timeline.node(id);
  const views = timeline.viewsOf(channel, id);
  const bftViews = timeline.viewsOf(channel).filter(({ bftView }) => bftView !== null);
  // A BFT orderer names a leader only when a view begins. It reports the view change before that as a problem.
  const viewChanges = (bftViews.length === 0 ? [] : timeline.reports).filter(
    (one) => one.kind === 'no_leader' && one.source === 'node' && one.node === id && one.channel === channel,
  );
  const lastLife = timeline.isFollowedAt(window.to) && life.length > 0 ? Infinity : (life.at(-1)?.at ?? -Infinity);
  const edges = absencesOf(timeline)(outages)(timeline.node(id));
  const stateAt = (at: number): State | null => {
    const absence = lastUntil(edges, at)?.state;
    if (absence !== undefined) {
      return absence;
    }
    if (at >= lastLife || lastUntil(life, at) === undefined) {
      return null;
    }
    const view = lastUntil(views, at);
    if (view === undefined || view.isRotating || view.at < (lastUntil(starts, at)?.at ?? 0) - BEFORE_START_MS) {
      return 'running';
    }
    const change = lastUntil(viewChanges, at);
    if (change?.isEnd === false && change.at > view.at) {
      return 'no_leader';
    }
    // Show no role for an outdated view. A BFT orderer starts in its old view, and learns only later that the others have left it.
    const { bftView } = view;
    if (bftView !== null && bftViews.some((other) => other.at < view.at && other.bftView! > bftView)) {
      return 'running';
    }
    return view.leader === null ? 'no_leader' : view.leader === id ? 'leader' : 'follower';
  };
  const changes = [views, viewChanges, starts, life.slice(0, 1), edges]
    .flatMap((moments) => between<Moment>(moments, window.from, window.to).map(({ at }) => at))
    .concat(lastLife);
  const times = [window.from, ...changes].filter((at) => at >= window.from && at < window.to).toSorted((a, b) => a - b);
  const states = times.map((at, index) => ({ state: stateAt(at), at, to: times[index + 1] ?? window.to }));
  return runsOf(states, (a, b) => a.state !== b.state)
    .filter(([first]) => first!.state !== null)
    .slice(-MAX_PERIODS)
    .map((run) => ({ state: run[0]!.state!, from: isoOf(run[0]!.at), to: isoOf(run.at(-1)!.to) }));
}
