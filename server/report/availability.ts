import { MINUTE_MS } from '#base/timeUnits.ts';
import { isBlindSpot } from '#diagnosis/incidents/blindness.ts';
import type { Incident } from '#diagnosis/basics/incident.ts';
import { lengthOf, outside, type Period, within } from '#diagnosis/report/period.ts';
import type { Availability, UNSEEN_REASONS } from '#diagnosis/report/periodReport.ts';
import { standstillMs } from '#diagnosis/basics/standstill.ts';

/** A longer time without a logged transaction counts as not observed, because an idle network and a lost log leave the same records. */
export const MAX_PAUSE_MS = 5 * MINUTE_MS;

/** A time in which clients tried to commit on a channel, and none succeeded. */
export type Stall = Period & { readonly channel: string; readonly incident: string };

/** Times in milliseconds. A limit is `-Infinity` if no data is missing. */
export interface AvailabilityEvidence {
  readonly now: number;
  /** The periods in which logs show transactions at most `MAX_PAUSE_MS` apart. */
  readonly logged: readonly Period[];
  /** The periods in which the canary's transactions were committed. */
  readonly ordered?: readonly Period[];
  /** Without stalls, the timeline is that of ordering alone. */
  readonly stalls?: readonly Stall[];
  readonly incidents: readonly Incident[];
  /** Open incidents are known to last until this time. */
  readonly diagnosedUntil: number;
  readonly keptFrom: number;
  readonly readFrom: number;
  readonly firstLogAt: number;
}

type State = 'available' | 'unavailable' | (typeof UNSEEN_REASONS)[number];

/** Each moment of a period is in exactly one state. */
export type Timeline = ReadonlyMap<State, readonly Period[]>;

const spanOf = ({ from, to }: Incident, until: number): Period => ({
  from: Date.parse(from),
  to: to === null ? until : Date.parse(to),
});

/** The time for which an incident stopped ordering, if it did. */
export function outageOf(incident: Incident, diagnosedUntil: number, stalls: readonly Stall[] = []): Period[] {
  const { kind, severity, relapses } = incident;
  if (kind === 'ledgers_diverge' || (severity !== 'critical' && kind !== 'network_stopped')) {
    return [];
  }
  const { from, to } = spanOf(incident, diagnosedUntil);
  // Prefer the measured duration, because a replaced leader may stay down for days. That duration covers only the first halt.
  const stated = relapses === 0 && kind !== 'quorum_lost' ? standstillMs(incident) : null;
  // The start of a standstill is not recorded. A stall that is as long replaces it, so that it is not counted twice.
  if (stated !== null && stalls.some((one) => one.incident === incident.id && one.to - one.from >= stated)) {
    return [];
  }
  return [{ from, to: stated === null ? to : Math.min(to, from + stated) }];
}

/** Logs show the transactions whether or not the probes reach the nodes. */
const lacksLog = (one: Incident) => isBlindSpot(one) && one.subject?.type !== 'probe';

const before = (to: number) => [{ from: -Infinity, to }];

export function timelineOf(period: Period, evidence: AvailabilityEvidence): Timeline {
  const { now, logged, incidents, diagnosedUntil } = evidence;
  // The first state that applies wins, so a moment is available only if no other state applies.
  const claims: readonly (readonly [State, readonly Period[]])[] = [
    ['future', [{ from: now, to: Infinity }]],
    ['unavailable', incidents.flatMap((one) => outageOf(one, diagnosedUntil, evidence.stalls))],
    ['available', within(evidence.ordered ?? [], { from: evidence.keptFrom, to: now })],
    ['unavailable', evidence.stalls ?? []],
    ['deleted', before(evidence.keptFrom)],
    ['unread', before(evidence.readFrom)],
    ['before_logs', before(evidence.firstLogAt)],
    ['blind_spot', incidents.filter(lacksLog).map((one) => spanOf(one, diagnosedUntil))],
    ['nothing_logged', outside(logged, period)],
    ['available', [period]],
  ];
  const timeline = new Map<State, Period[]>();
  for (const [state, claimed] of claims) {
    const own = outside([...timeline.values(), outside(claimed, period)].flat(), period);
    timeline.set(state, own.concat(timeline.get(state) ?? []));
  }
  return timeline;
}

export function timesIn(timeline: Timeline, window: Period) {
  const total = (state: State) => lengthOf(within(timeline.get(state) ?? [], window));
  const [availableMs, unavailableMs] = [total('available'), total('unavailable')];
  return { availableMs, unavailableMs, unseenMs: lengthOf([window]) - availableMs - unavailableMs };
}

/** The target counts as met or missed only if the unobserved time cannot change the result. @param target percent */
export function availabilityOf(timeline: Timeline, period: Period, target: number): Availability {
  const times = timesIn(timeline, period);
  const { availableMs, unavailableMs, unseenMs } = times;
  const allowedMs = Math.round((lengthOf([period]) * (100 - target)) / 100);
  const seenMs = availableMs + unavailableMs;
  const isMet = seenMs > 0 && unavailableMs + unseenMs <= allowedMs;
  return {
    ...times,
    allowedMs,
    percent: seenMs === 0 ? null : Math.floor((100_000 * availableMs) / seenMs) / 1000,
    result: unavailableMs > allowedMs ? 'missed' : isMet ? 'met' : 'unknown',
  };
}
