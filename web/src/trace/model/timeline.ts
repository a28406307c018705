import type { Edge, Trace } from '../../shared/api/types.ts';
import { niceStep } from '../../shared/model/niceStep.ts';
import { type Tone, toneInTrace, toneOfEdge } from '../../shared/model/outcome.ts';
import { formatDuration, microsOf } from '../../shared/model/time.ts';
import { traceTexts } from '../texts.ts';
import { barWords, type LabelSide, Lanes, placeLabel, shareOf } from './barLabels.ts';
import { identitiesOf } from './participants.ts';

/** Rows follow the transaction's life, by the first of these calls that each node received. */
const ROW_ORDER = ['gateway', 'endorse', 'broadcast', 'forward', 'deliver'] as const;

export interface Bar {
  readonly seq: number;
  readonly tone: Tone;
  /** `work` has a duration; `mark` is a point in time. */
  readonly kind: 'work' | 'mark';
  /** Position as a share of the width, 0 to 1. */
  readonly from: number;
  readonly to: number;
  /** Lane within its row, from 0, so that bars do not cover each other. */
  readonly lane: number;
  readonly critical: boolean;
  readonly words: string;
  readonly side: LabelSide;
}
export interface Wait {
  readonly from: number;
  readonly to: number;
  readonly label: string;
  /** The lane of its label; null if the label is longer than the wait. */
  readonly lane: number | null;
}
export interface Row {
  readonly id: string;
  readonly bars: readonly Bar[];
  /** Time in which the participant waited for others. */
  readonly waits: readonly Wait[];
  readonly lanes: number;
  /** Clock correction in microseconds; null if there was none. */
  readonly clockOffsetUs: number | null;
}
export interface Tick {
  readonly at: number;
  readonly label: string;
}
/** A period without events, which is drawn shorter than it was. */
export interface Fold {
  readonly from: number;
  readonly to: number;
  readonly durationUs: number;
}
export interface Timeline {
  readonly rows: readonly Row[];
  readonly ticks: readonly Tick[];
  readonly folds: readonly Fold[];
  readonly durationUs: number;
  /** The period that the axis covers. Earlier and later times are placed at its ends. */
  readonly period: Period;
  /** The time of the tick 0. */
  readonly origin: number;
  /** Position of a time in microseconds since 1970, as a share of the width. */
  readonly place: (us: number) => number;
  /** Edges without a time, which have no bar. */
  readonly untimed: readonly number[];
}

/** A time range in microseconds since 1970. */
export interface Period {
  readonly start: number;
  readonly end: number;
}
interface TimedEdge extends Period {
  readonly edge: Edge;
}

const { text } = traceTexts;
const FOLD_SHARE = 0.8;
const FOLDED_WIDTH = 0.12;
/** How much longer than the transaction the axis may be on each side, so that the steps stay legible. */
const REACH = 2;

/**
 * The trace on one time axis, with one row per participant and one bar per request that it handled. Leaves out redundant copies of the block.
 *
 * @param others periods around the transaction that the axis also covers
 * @param pixels length of the axis, which decides where labels have room
 */
export function timelineOf(trace: Trace, others: readonly Period[] = [], pixels = 700): Timeline {
  const edges = trace.edges.filter((edge) => edge.redundant !== true);
  const spans = edges.flatMap((edge): TimedEdge[] => {
    const start = microsOf(edge.at) ?? microsOf(edge.respondedAt);
    const end = microsOf(edge.respondedAt) ?? start;
    return start === null || end === null ? [] : [{ edge, start: Math.min(start, end), end: Math.max(start, end) }];
  });
  const untimed = edges.filter((edge) => !spans.some((span) => span.edge === edge)).map((edge) => edge.seq);
  const order = microsOf(trace.stages.order.startedAt);
  const ordered = microsOf(trace.stages.order.endedAt);
  const moments = spans.flatMap((span) => [span.start, span.end]);
  const begin = microsOf(trace.startedAt);
  if (begin !== null && moments.length > 0) {
    moments.push(Math.min(begin, ...moments));
  }
  const origin = Math.min(...(moments.length === 0 ? others.map(({ start }) => start) : moments));
  moments.push(...withinReach(others, moments));
  if (moments.length === 0) {
    const period = { start: 0, end: 0 };
    return { rows: [], ticks: [], folds: [], durationUs: 0, period, origin: 0, place: () => 0, untimed };
  }

  const first = Math.min(...moments);
  const durationUs = Math.max(1, Math.max(...moments) - first);
  const calls = spans.filter(({ edge }) => edge.point === 'endorse' || edge.point === 'broadcast');
  const { place, folds } = scaleOf(moments, calls, first, durationUs);
  const critical = criticalPath(trace);

  const identities = identitiesOf(trace);
  const rowOrder = ROW_ORDER.flatMap((point) => trace.edges.flatMap((edge) => (edge.point === point ? edge.to : [])));
  const rows = [...new Set([...rowOrder, ...identities.keys()])]
    .filter((id) => spans.some((span) => span.edge.to === id))
    .map((id): Row => {
      const lanes = new Lanes();
      const bars = spans
        .filter((span) => span.edge.to === id)
        .toSorted((a, b) => a.start - b.start || a.edge.seq - b.edge.seq)
        .map(({ edge, start, end }): Bar => {
          const [from, to] = [place(start), place(end)];
          const words = barWords(edge);
          const { side, extent } = placeLabel([from, to], words, pixels);
          return {
            seq: edge.seq,
            tone: toneInTrace(edge, trace),
            kind: end > start ? 'work' : 'mark',
            from,
            to,
            words,
            side,
            lane: lanes.take(extent),
            critical: critical.has(edge.seq),
          };
        });
      const waits = waitsOf(id).map(({ from, to, label }): Wait => {
        const [middle, half] = [(from + to) / 2, shareOf(label, pixels) / 2];
        return { from, to, label, lane: 2 * half > to - from ? null : lanes.take([middle - half, middle + half]) };
      });
      return {
        id,
        bars,
        waits,
        lanes: Math.max(1, lanes.count),
        clockOffsetUs: trace.clockOffsets[id] ?? null,
      };
    });
  const ticks = ticksOf(place, { origin, first, durationUs }, folds);
  const period = { start: first, end: first + durationUs };
  return { rows, ticks, folds, durationUs, period, origin, place, untimed };

  function waitsOf(id: string): Omit<Wait, 'lane'>[] {
    const broadcast = spans.find(
      ({ edge }) => edge.point === 'broadcast' && edge.to === id && toneOfEdge(edge) !== 'bad',
    );
    const waits: Omit<Wait, 'lane'>[] = [];
    // A BFT orderer has a leader, and still waits for the block after it has forwarded the transaction.
    const forwards = spans.filter(({ edge }) => edge.point === 'forward' && edge.held?.reason !== 'overdue');
    const last = forwards.at(-1);
    // Until its last forward, the orderer that accepted the transaction was waiting for a leader to order it.
    const late = forwards.findLast(({ edge }) => edge.from === id && edge.held !== undefined);
    if (broadcast !== undefined && late !== undefined && late.start > broadcast.end) {
      const label = text('waitingForLeader', { duration: formatDuration(late.start - broadcast.end) });
      waits.push({ from: place(broadcast.end), to: place(late.start), label });
    }
    const since = (last === undefined ? broadcast : last.edge.to === id ? last : undefined)?.end;
    if (since !== undefined && order !== null && ordered !== null && ordered > since) {
      const label = text('waitingForBlock', { duration: formatDuration(ordered - since) });
      waits.push({ from: place(since), to: Math.min(1, place(ordered)), label });
    }
    const commit = spans.find((span) => span.edge.point === 'commit' && span.edge.to === id);
    const arrived = spans
      .filter((span) => (span.edge.point === 'deliver' || span.edge.point === 'gossip') && span.edge.to === id)
      .map((span) => span.end)
      .toSorted((a, b) => a - b)[0];
    if (commit !== undefined && arrived !== undefined && commit.start > arrived) {
      const label = text('validating', { duration: formatDuration(commit.start - arrived) });
      waits.push({ from: place(arrived), to: place(commit.start), label });
    }
    return waits;
  }
}

/** Returns the starts and ends of the periods, except those that are too far from the transaction. */
function withinReach(periods: readonly Period[], moments: readonly number[]): number[] {
  const [begin, end] = [Math.min(...moments), Math.max(...moments)];
  if (end <= begin) {
    return periods.flatMap((period) => [period.start, period.end]);
  }
  const [from, to] = [begin - REACH * (end - begin), end + REACH * (end - begin)];
  return periods.flatMap((period) =>
    period.end < from || period.start > to ? [] : [Math.max(period.start, from), Math.min(period.end, to)],
  );
}

/** A linear scale. A period without events or running calls is folded if it takes over four fifths of the axis, but not all of it. */
function scaleOf(moments: readonly number[], calls: readonly Period[], first: number, durationUs: number) {
  const sorted = [...new Set(moments)].toSorted((a, b) => a - b);
  let gap: { start: number; end: number } | null = null;
  for (let index = 1; index < sorted.length; index++) {
    const [start, end] = [sorted[index - 1] ?? 0, sorted[index] ?? 0];
    const isLong = end - start > FOLD_SHARE * durationUs && end - start < durationUs;
    if (isLong && !calls.some((call) => call.start <= start && call.end >= end)) {
      gap = { start, end };
    }
  }
  if (gap === null) {
    return { place: (us: number) => clamp((us - first) / durationUs), folds: [] as Fold[] };
  }
  const { start, end } = gap;
  const rest = durationUs - (end - start);
  const unit = (1 - FOLDED_WIDTH) / Math.max(1, rest);
  const foldFrom = (start - first) * unit;
  const place = (us: number) => {
    if (us <= start) {
      return clamp((us - first) * unit);
    }
    if (us < end) {
      return foldFrom + (FOLDED_WIDTH * (us - start)) / (end - start);
    }
    return clamp(foldFrom + FOLDED_WIDTH + (us - end) * unit);
  };
  return { place, folds: [{ from: foldFrom, to: foldFrom + FOLDED_WIDTH, durationUs: end - start }] };
}

const startOf = (edge: Edge) => microsOf(edge.at) ?? microsOf(edge.respondedAt);
const answered = (edge: Edge) => microsOf(edge.respondedAt) ?? microsOf(edge.at) ?? -Infinity;

const earliest = (edges: readonly Edge[]) =>
  edges.toSorted((a, b) => (startOf(a) ?? Infinity) - (startOf(b) ?? Infinity) || a.seq - b.seq)[0];

const clamp = (share: number) => Math.min(1, Math.max(0, share));

/** The labels count from the beginning of the transaction, like the other times on the page. */
function ticksOf(
  place: (us: number) => number,
  { origin, first, durationUs }: { readonly origin: number; readonly first: number; readonly durationUs: number },
  folds: readonly Fold[],
): Tick[] {
  const visible = durationUs - folds.reduce((sum, fold) => sum + fold.durationUs, 0);
  const step = niceStep(visible / 5);
  const ticks: Tick[] = [];
  let last = -1;
  const end = first + durationUs - origin;
  for (let us = Math.ceil((first - origin) / step) * step; us <= end && ticks.length < 40; us += step) {
    const at = place(origin + us);
    const fold = folds.find((one) => at > one.from && at < one.to);
    if (fold !== undefined) {
      us = Math.ceil((us + fold.durationUs * ((fold.to - at) / (fold.to - fold.from))) / step) * step - step;
      continue;
    }
    // Skip ticks near a fold, because the fold's own label is shown there.
    const beside = folds.some((one) => at > one.from - 0.07 && at < one.to - 0.01);
    if (at - last > 0.07 && !beside) {
      ticks.push({ at, label: tickLabel(us, step) });
      last = at;
    }
  }
  return ticks;
}

/** A label is as precise as the tick distance: `66.5 s`, because `1 min 7 s` would appear on two ticks. */
function tickLabel(us: number, step: number): string {
  if (us === 0) {
    return '0';
  }
  return us >= 60e6 && us < 3600e6 && step < 1e6 ? `${(us / 1e6).toFixed(step < 1e5 ? 2 : 1)} s` : formatDuration(us);
}

/**
 * The chain of calls that led to the first commit, from its end: the block's deliveries from the orderer, the last forward, the broadcast, and the last
 * endorsement before it. If a call is unknown, the chain has a gap.
 */
export function criticalPath(trace: Trace): Set<number> {
  const path = new Set<number>();
  const timed = trace.edges.filter((edge) => startOf(edge) !== null);
  const commit = earliest(timed.filter((edge) => edge.point === 'commit'));
  let holder = commit?.to ?? null;
  if (commit !== undefined) {
    path.add(commit.seq);
  }
  const visited = new Set<string>();
  while (holder !== null && !visited.has(holder)) {
    visited.add(holder);
    const way = earliest(
      trace.edges.filter(
        (edge) =>
          (edge.point === 'deliver' || edge.point === 'gossip') && edge.to === holder && edge.redundant !== true,
      ),
    );
    if (way === undefined) {
      break;
    }
    path.add(way.seq);
    holder = way.from;
  }
  for (const edge of trace.bft === undefined ? callsToLeader(timed) : callsToProposer(timed, trace.bft.proposer)) {
    if (edge !== undefined) {
      path.add(edge.seq);
    }
  }
  let last = timed
    .filter((edge) => edge.point === 'endorse')
    .toSorted((a, b) => answered(b) - answered(a) || b.seq - a.seq)[0];
  const chain = new Set<number>();
  while (last !== undefined && !chain.has(last.seq)) {
    const link: Edge = last;
    chain.add(link.seq);
    path.add(link.seq);
    last = timed.find((edge) => (edge.point === 'endorse' || edge.point === 'gateway') && edge.to === link.from);
  }
  return path;
}

function callsToLeader(edges: readonly Edge[]): (Edge | undefined)[] {
  const broadcasts = edges.filter((edge) => edge.point === 'broadcast');
  return [
    earliest(broadcasts.filter((edge) => toneOfEdge(edge) !== 'bad')) ?? earliest(broadcasts),
    edges.findLast((edge) => edge.point === 'forward'),
  ];
}

/** All BFT orderers get the transaction, but only the copy that reached the proposer led to the block. */
function callsToProposer(edges: readonly Edge[], proposer: string | null): (Edge | undefined)[] {
  const first = (point: Edge['point'], to: string | null) =>
    earliest(edges.filter((edge) => edge.point === point && edge.to === to && toneOfEdge(edge) !== 'bad'));
  const [direct, forward] = [first('broadcast', proposer), first('forward', proposer)];
  return direct !== undefined || forward === undefined ? [direct] : [first('broadcast', forward.from), forward];
}
