import type { Statistics } from '../../shared/api/types.ts';
import type { TimeWindow } from '../../shared/model/range.ts';
import { isoOf } from '../../shared/model/time.ts';
import { readTime } from '../../shared/model/timeZone.ts';
import { SPANS, type SpanKey } from '../../shared/range/pageRange.ts';
import { readChoice } from '../../shared/range/rangeAddress.ts';

/** Steps of the slider. Each has a bar in the histogram above it. */
export const STEPS = 60;
/** Number of steps that playback shows at a time if the whole time range was selected. */
const PLAYED = 5;

/** Steps [first, end) of the slider, 0 to `STEPS`. */
export type StepRange = readonly [first: number, end: number];
export const ALL_STEPS: StepRange = [0, STEPS];

export interface NetworkRange {
  readonly reach: SpanKey;
  /** End of the slider's range in milliseconds since 1970; null for now. */
  readonly until: number | null;
  /** The selected part. */
  readonly steps: StepRange;
}

const lengthOf = (key: SpanKey): number => SPANS.find((one) => one.key === key)?.ms ?? SPANS[0].ms;
export const stepOf = (key: SpanKey): number => lengthOf(key) / STEPS;

/** The slider's time range. It ends with a whole step, so that it stays the same for a while. */
export function reachWindow(key: SpanKey, untilMillis: number): TimeWindow {
  const step = stepOf(key);
  const to = Math.ceil(untilMillis / step) * step;
  return { from: to - lengthOf(key), to };
}

export function windowOfSteps({ from, to }: TimeWindow, [first, end]: StepRange): TimeWindow {
  const step = (to - from) / STEPS;
  return { from: from + first * step, to: from + end * step };
}

/** Moves the range by one step; null at the end. */
export function nextSteps([first, end]: StepRange): StepRange | null {
  return end >= STEPS ? null : [first + 1, end + 1];
}

/**
 * Where playback starts: at the slider's position or, if that is already the end, at the first step with transactions. `counts`:
 * transactions of each step.
 */
export function firstPlayed(steps: StepRange, counts: readonly number[]): StepRange {
  const [first, end] = steps;
  if (end < STEPS) {
    return steps;
  }
  const long = first === 0 ? PLAYED : end - first;
  const start = Math.min(
    Math.max(
      0,
      counts.findIndex((count) => count > 0),
    ),
    STEPS - long,
  );
  return [start, start + long];
}

/** Transactions of a step of the slider. */
export interface StepCount {
  readonly all: number;
  /** Number of these that were committed as invalid. */
  readonly invalid: number;
}

/** @param throughput in buckets not wider than a step */
export function stepCounts(throughput: Statistics['throughput'], { from, to }: TimeWindow): StepCount[] {
  const counts = Array.from({ length: STEPS }, () => ({ all: 0, invalid: 0 }));
  for (const { at, outcomes } of throughput) {
    const count = counts[Math.floor(((Date.parse(at) - from) / (to - from)) * STEPS)];
    if (count === undefined) {
      continue;
    }
    for (const [code, transactions] of Object.entries(outcomes)) {
      count.all += transactions;
      if (code !== 'VALID' && code !== 'NONE') {
        count.invalid += transactions;
      }
    }
  }
  return counts;
}

/** Parses the page's URL: `?range=1h&until=2026-11-21T00:24:00.000Z&from=…&to=…`. Invalid values are ignored. */
export function readNetworkRange(params: { get(name: string): string | null }): NetworkRange {
  const reach = SPANS.find((one) => one.key === params.get('range'))?.key ?? SPANS[0].key;
  const until = timeOf(params.get('until'));
  if (until === null) {
    const { own } = readChoice(params);
    return own === null ? { reach, until, steps: ALL_STEPS } : rangeAround(own);
  }
  const [from, to] = [timeOf(params.get('from')), timeOf(params.get('to'))];
  const whole = reachWindow(reach, until);
  const place = (time: number) => Math.max(0, Math.min(STEPS, Math.round((time - whole.from) / stepOf(reach))));
  const [first, end] = [place(from ?? whole.from), place(to ?? whole.to)];
  return { reach, until, steps: first < end ? [first, end] : ALL_STEPS };
}

/** Converts a time picker range to a selection on the shortest slider that contains it. A longer range is cut to its last week. */
function rangeAround({ from, to }: TimeWindow): NetworkRange {
  const { key: reach } = SPANS.find(({ key }) => reachWindow(key, to).from <= from) ?? SPANS.at(-1)!;
  const first = Math.max(0, Math.floor((from - reachWindow(reach, to).from) / stepOf(reach)));
  return { reach, until: to, steps: [first, STEPS] };
}

/** Formats the range as URL parameters; default values are null. */
export function writeNetworkRange({ reach, until, steps }: NetworkRange): Readonly<Record<string, string | null>> {
  const [first, end] = steps;
  const part =
    until === null || (first === 0 && end === STEPS) ? null : windowOfSteps(reachWindow(reach, until), steps);
  return {
    range: reach === SPANS[0].key ? null : reach,
    until: until === null ? null : isoOf(until),
    from: part === null ? null : isoOf(part.from),
    to: part === null ? null : isoOf(part.to),
  };
}

const timeOf = (text: string | null) => readTime(text ?? '');
