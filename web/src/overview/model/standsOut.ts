import { weightedMedian } from '#base/quantile.ts';
import { STAGES, type StageName } from '#trace/figures.ts';
import type { Statistics } from '../../shared/api/types.ts';

/** A group with fewer transactions never stands out, because its figures may be chance. */
export const MIN_COUNT = 20;
/** The factors by which a group's failure rate and median must exceed those of the other groups. */
export const FAILS_TIMES = 2;
export const SLOWER_TIMES = 1.5;
/** In microseconds. Logs have times in milliseconds, so smaller differences mean nothing. */
export const MIN_SLOWER_US = 5000;

export interface Failures {
  readonly count: number;
  readonly failed: number;
}

/**
 * Whether a group fails more than twice as often as all others together. The lower bound of the 95 % confidence interval must exceed that,
 * so that a few failures by chance do not count.
 */
export function failsMore(group: Failures, all: Failures): boolean {
  const others = { count: all.count - group.count, failed: all.failed - group.failed };
  // Without failures, the lower bound is a rounding error, which can exceed zero.
  if (group.failed === 0 || group.count < MIN_COUNT || others.count < MIN_COUNT) {
    return false;
  }
  return lowestShare(group) > FAILS_TIMES * (others.failed / others.count);
}

/** Lower bound of the Wilson score interval. */
function lowestShare({ count, failed }: Failures): number {
  const z = 1.96;
  const share = failed / count;
  const middle = share + (z * z) / (2 * count);
  const spread = z * Math.sqrt((share * (1 - share)) / count + (z * z) / (4 * count * count));
  return (middle - spread) / (1 + (z * z) / count);
}

export interface Median {
  readonly count: number;
  /** Microseconds. */
  readonly p50: number | null;
}

/** Whether the group's median is at least 1.5 times the count-weighted median of the other groups, and 5 ms longer. */
export function isSlower(group: Median, groups: readonly Median[]): boolean {
  const others = groups
    .filter((one) => one !== group && one.count > 0)
    .flatMap(({ count, p50 }) => (p50 === null ? [] : { count, value: p50 }));
  const ofOthers = others.reduce((sum, one) => sum + one.count, 0);
  if (group.count < MIN_COUNT || ofOthers < MIN_COUNT || group.p50 === null) {
    return false;
  }
  const usual = weightedMedian(others) ?? Infinity;
  return group.p50 >= SLOWER_TIMES * usual && group.p50 - usual >= MIN_SLOWER_US;
}

export type Latency = Statistics['latency'];

/** How the median duration differs from an earlier time, and the stage that explains most of it. */
export interface Change {
  readonly isSlower: boolean;
  /** Microseconds. */
  readonly from: number;
  readonly to: number;
  readonly stage: StageName | null;
  readonly stageUs: number;
}

/** A smaller relative change is not mentioned. */
const NOTABLE = 0.2;

/** Null if there are too few transactions, or if the median hardly changed. */
export function changeOf(now: Latency, before: Latency): Change | null {
  const [from, to] = [before.total.p50, now.total.p50];
  if (from === null || to === null || before.total.count < MIN_COUNT || now.total.count < MIN_COUNT) {
    return null;
  }
  if (Math.abs(to - from) < NOTABLE * from) {
    return null;
  }
  const changes = STAGES.map((stage) => {
    const [earlier, later] = [before[stage].p50, now[stage].p50];
    return { stage, us: earlier === null || later === null ? 0 : later - earlier };
  });
  const [most] = changes.toSorted((a, b) => (to > from ? b.us - a.us : a.us - b.us));
  const explains = most !== undefined && Math.abs(most.us) >= Math.abs(to - from) / 3 && most.us > 0 === to > from;
  return { isSlower: to > from, from, to, stage: explains ? most.stage : null, stageUs: explains ? most.us : 0 };
}
