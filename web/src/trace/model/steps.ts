import type { Edge, Trace } from '../../shared/api/types.ts';
import { niceStep } from '../../shared/model/niceStep.ts';
import { microsOf } from '../../shared/model/time.ts';

/** Milliseconds for which a step is shown while the trace plays. */
const SHORTEST_MS = 400;
const LONGEST_MS = 2000;
/** With many steps, each is shown for a shorter time, so that the whole takes at most this long. */
const WHOLE_MS = 60_000;
const USUAL_SECONDS = 8;
/** A pause longer than this share of the whole trace is ignored when the time scale is chosen. */
const LONG_PAUSE = 0.5;

type Steps = readonly Pick<Edge, 'seq' | 'at' | 'respondedAt'>[];

/** The numbered steps of a trace in order. Redundant copies of the block are not shown, so they are not steps. */
export const stepsOf = (trace: Pick<Trace, 'edges'>): readonly Edge[] =>
  trace.edges.filter((edge) => edge.redundant !== true).toSorted((a, b) => a.seq - b.seq);

/** The number of the step before or after `current`. Null at either end. Without a current step, it is the first. */
export function stepBeside(steps: Steps, current: number | null, direction: 1 | -1): number | null {
  if (current === null) {
    return steps[0]?.seq ?? null;
  }
  const at = steps.findIndex(({ seq }) => seq === current);
  return steps[at + direction]?.seq ?? null;
}

/** How a trace plays: scaled time, but each step stays long enough to be seen, and no pause is longer than needed. */
export interface Pace {
  /** Microseconds of the transaction that one second shows. Null if fewer than two steps have a time. */
  readonly scaleUs: number | null;
  readonly shortestMs: number;
  readonly longestMs: number;
  /** Milliseconds until the next step, by the step's number. */
  readonly delays: ReadonlyMap<number, number>;
}

export function paceOf(steps: Steps): Pace {
  const times = steps.map((step) => microsOf(step.at) ?? microsOf(step.respondedAt));
  const gaps = times.map((time, index) => {
    const next = times[index + 1];
    return time === null || next === null || next === undefined ? null : Math.max(0, next - time);
  });
  const known = gaps.filter((gap) => gap !== null);
  const whole = known.reduce((sum, gap) => sum + gap, 0);
  const usual = known.filter((gap) => gap <= whole * LONG_PAUSE).reduce((sum, gap) => sum + gap, 0);
  const scaleUs = whole === 0 ? null : niceStep((usual === 0 ? whole : usual) / USUAL_SECONDS);
  const shortestMs = Math.round(Math.min(SHORTEST_MS, WHOLE_MS / Math.max(1, steps.length)));
  const delays = new Map(
    steps.map(({ seq }, index) => {
      const gap = gaps[index] ?? 0;
      const scaled = scaleUs === null ? 0 : (gap / scaleUs) * 1000;
      return [seq, Math.min(LONGEST_MS, Math.max(shortestMs, scaled))];
    }),
  );
  return { scaleUs, shortestMs, longestMs: LONGEST_MS, delays };
}

/** Participants that took part in the steps up to and including this one. */
export function reachedNodes(steps: readonly Pick<Edge, 'seq' | 'from' | 'to'>[], until: number): ReadonlySet<string> {
  return new Set(
    steps.filter(({ seq }) => seq <= until).flatMap(({ from, to }) => (from === null ? [to] : [from, to])),
  );
}
